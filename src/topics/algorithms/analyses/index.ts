/*
 * Tests consensus algorithms. This module knows nothing about files, threads or OS processes:
 * `isolation` loads and supervises the user's code.
 *
 * `refute.ts` looks for a counterexample or a proof, `replay.ts` runs one execution, and
 * `failure-after.ts` continues one. To see how `refute` works, read three files in `plan/`:
 *
 *   follow-plan.ts  the loop: run the next stage until there is none, and then give the verdict
 *   policy.ts       the order in which things are tried, with every restart and fallback
 *   verdict.ts      what "proven" needs, and when a proof is conditional
 *
 * The folders here, and those of `../engine/`, import only from those above them:
 *
 *   engine/runtime/         the interface of a language, the simulator, and module state
 *   engine/adversary/       what may fail in each failure model, with forgeries in `byzantine/`
 *   engine/search/          the model checker, and its tables of the algorithm's steps
 *   engine/plain-runs/      compares a search's results with real processes that share nothing
 *   engine/counterexample/  shrinks a failing execution and finds its cause
 *   stages/                 one file per method, such as the chain or the merged search
 *   plan/                   the loop, the policy and the verdict
 *   valence/                which values can still be decided from each configuration
 *   solve/                  finds a chain or an algorithm for a problem, and has it checked
 */

export type {
  Adversary,
  AlgorithmFailures,
  AlgorithmModel,
  Forge,
  Forgery,
} from '../../../model/failures/adversary.js';
export type { MessageSlot, SentMessage } from '../../../model/failures/delivery.js';
export type {
  AlgorithmExecutionFault,
  UncleanCrash,
} from '../../../model/failures/failure-kind.js';
export type {
  Algorithm,
  AnyAlgorithm,
  ForProblem,
  Predicate,
  ProblemParameters,
  Received,
  Summary,
} from '../algorithm/algorithm.js';
export {
  type AlgorithmCheck,
  always,
  type Reachability,
  type RoundSnapshot,
  sometimes,
} from '../algorithm/algorithm.js';
export type { Assumption } from '../algorithm/assumption.js';
export { bundled } from '../algorithm/bundled/bundled.js';
export type { SourcePlace } from '../algorithm/describe.js';
export { diagnose } from '../algorithm/diagnose.js';
export type {
  AlgorithmFault,
  Call,
  ImpossibleForgeryFault,
  MisbehaviourFault,
  NotComparableFault,
  NotDeterministicFault,
  PlainDifference,
  ProgramFault,
  ShapeFault,
  StoppedFault,
  ThrownFault,
  Unjudged,
  UnloadableFault,
  UnreadableMessageFault,
} from '../algorithm/fault.js';
export type { Limits } from '../algorithm/limits.js';
export type { Decision, Outcome } from '../algorithm/outcome.js';
export type {
  Counterexample,
  Demand,
  Demands,
  OwnProperty,
  Problem,
  RoundInvariant,
  Validity,
  Violation,
} from '../algorithm/property.js';
export type { NoModel, Setting } from '../algorithm/setting-model.js';
export type { HexagonRun, HexagonWindow } from '../engine/adversary/byzantine/hexagon.js';
export type { IllFormedMessage } from '../engine/adversary/byzantine/ill-formed.js';
export { canonicalExecutions, countCanonical } from '../engine/adversary/executions/canonical.js';
export type { Shrunk } from '../engine/counterexample/shrink.js';
export type { OptionSuggestion } from '../engine/counterexample/suggestions.js';
export type { UncountedAnswer } from '../engine/counterexample/uncounted-answer.js';
export type { PlainRuns } from '../engine/plain-runs/cross-check.js';
export type { CheckedSteps } from '../engine/plain-runs/local-steps.js';
export type { Recorder } from '../engine/runtime/recorder.js';
export type { SideEffects } from '../engine/runtime/side-effects.js';
export type {
  TracedMessage,
  TracedRound,
  TracedStep,
  TraceMarks,
} from '../engine/runtime/simulator/trace.js';
export type { CodeWarning, TestedCode } from '../engine/runtime/tested-code.js';
export type { SearchExtent, SearchStop } from '../engine/search/extent.js';
export type { EditCoverage, ForgedRound, ForgeryScope } from '../engine/search/forgeries/scope.js';
export { CODES, type ReportedCode as Code } from '../reported-codes.js';
export { explainRefutation, explainUncounted, explainViolation } from './explanation.js';
export type { AttemptRecord } from './plan/attempt-record.js';
export type {
  Judgement,
  NotFound,
  Proven,
  Refutation,
  Refuted,
  SystemSize,
  TooSlow,
} from './plan/refutation.js';
export type { Method, Request } from './plan/request.js';
export { refute } from './refute.js';
export { type Replay, type Replayed, type ReplaySetting, replay } from './replay.js';
export type { ChainTrials, MalformedAttack, Trials } from './stages/follow-up-results.js';
export type { DecisionRounds, ProvenOverview } from './stages/overview.js';
export type { Tipping } from './stages/tipping.js';
export type { RoundConfiguration } from './valence/graph.js';
export type { BivalenceProof } from './valence/proof.js';
export type { ValenceLevel } from './valence/tree.js';
export {
  type ValenceRequest,
  type ValenceResult,
  type Valences,
  valence,
} from './valence/valence.js';
