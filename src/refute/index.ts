/*
 * Tests consensus algorithms. This module knows nothing about files, threads or OS processes:
 * `isolation` loads and supervises the user's code. Start at `refute.ts`, which follows the plan
 * of `plan.ts`, or at `replay.ts`, which runs one execution. The folders:
 *
 *   algorithm/       the interface that users implement, its properties, and its faults
 *   bundled/         the algorithms that ship with sameview
 *   adversary/       what may fail in each failure model, in one table
 *   executions/      enumerates, counts and randomly draws executions
 *   byzantine/       forged messages, random attacks, and the proof for n ≤ 3f
 *   messages/        takes messages apart: their forms, mixtures, damage and signatures
 *   merging/         decides which states are equal, and stores each step's result in tables
 *   simulator/       runs an algorithm in one execution, and traces it
 *   counterexample/  shrinks a failing execution and finds its cause
 *   search/          tries executions one by one: along the lower bound's chain, or from a list
 *   products/        the model checker: round by round, with a set of states for each process
 *   exhaustive/      chooses the tables and limits for that search, and confirms its results
 *   valence/         which values can still be decided from each configuration
 *   module-state/    detects state outside the processes, which would make merging unsound
 */

export { CODES, type Code } from '../input/codes.js';
export type {
  Adversary,
  AlgorithmFailures,
  AlgorithmModel,
  Forge,
  Forgery,
} from '../lower-bound/failures/adversary.js';
export type { MessageSlot, SentMessage } from '../lower-bound/failures/delivery.js';
export type {
  AlgorithmExecutionFault,
  UncleanCrash,
} from '../lower-bound/failures/failure-kind.js';
export type { HexagonRun, HexagonWindow } from './adversary/byzantine/hexagon.js';
export type { IllFormedMessage } from './adversary/byzantine/ill-formed.js';
export { canonicalExecutions, countCanonical } from './adversary/executions/canonical.js';
export type {
  Algorithm,
  AnyAlgorithm,
  ForProblem,
  Predicate,
  ProblemParameters,
  Received,
  Summary,
} from './algorithm/algorithm.js';
export {
  type AlgorithmCheck,
  always,
  type Reachability,
  type RoundSnapshot,
  sometimes,
} from './algorithm/algorithm.js';
export type { Assumption } from './algorithm/assumption.js';
export { diagnose } from './algorithm/diagnose.js';
export type {
  AlgorithmFault,
  Call,
  ImpossibleForgeryFault,
  MisbehaviourFault,
  NotDeterministicFault,
  PlainDifference,
  ProgramFault,
  StoppedFault,
  ThrownFault,
  Unjudged,
  UnreadableMessageFault,
} from './algorithm/fault.js';
export type { NoModel, Setting } from './algorithm/judged-model.js';
export type { Limits } from './algorithm/limits.js';
export type { Decision, Outcome } from './algorithm/outcome.js';
export type {
  Counterexample,
  Demand,
  Demands,
  OwnProperty,
  Problem,
  RoundInvariant,
  Validity,
  Violation,
} from './algorithm/property.js';
export { bundled } from './bundled/bundled.js';
export type { MalformedAttack } from './counterexample/malformed.js';
export type { Shrunk } from './counterexample/shrink.js';
export type { OptionSuggestion } from './counterexample/suggestions.js';
export type { UncountedAnswer } from './counterexample/uncounted-answer.js';
export { explainRefutation, explainUncounted, explainViolation } from './explanation.js';
export type { PlainRuns } from './plain-runs/cross-check.js';
export type {
  Judgement,
  NotFound,
  Proven,
  Refutation,
  Refuted,
  SearchExtent,
  SystemSize,
  TooSlow,
} from './plan/refutation.js';
export type { Method, Request } from './plan/request.js';
export { refute } from './refute.js';
export { type Replay, type Replayed, type ReplaySetting, replay } from './replay.js';
export type { Recorder } from './runtime/recorder.js';
export type { SideEffects } from './runtime/side-effects.js';
export type {
  TracedMessage,
  TracedRound,
  TracedStep,
  TraceMarks,
} from './runtime/simulator/trace.js';
export type { TestedCode } from './runtime/tested-code.js';
export type { SearchStop } from './search/extent.js';
export type { ForgedRound, ForgeryScope } from './search/forgeries/scope.js';
export type { DecisionRounds, ProvenOverview } from './stages/overview.js';
export type { Tipping } from './stages/tipping.js';
export type { ChainTrials, Trials } from './stages/trials.js';
export type { RoundConfiguration } from './valence/graph.js';
export type { BivalenceProof } from './valence/proof.js';
export type { ValenceLevel } from './valence/tree.js';
export {
  type ValenceRequest,
  type ValenceResult,
  type Valences,
  valence,
} from './valence/valence.js';
