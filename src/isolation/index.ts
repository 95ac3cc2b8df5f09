/**
 * Algorithms as modules, and the execution in which one that is too fast breaks.
 *
 * @module sameview/refute
 */

export { CODES, type Code } from '../input/codes.js';
export type { MessageSlot } from '../lower-bound/failures/delivery.js';
export type { Algorithm, Predicate, Received, Summary } from '../refute/algorithm/algorithm.js';
export {
  type AlgorithmCheck,
  always,
  type Reachability,
  type RoundSnapshot,
  sometimes,
} from '../refute/algorithm/algorithm.js';
export type {
  AlgorithmFault,
  Call,
  MisbehaviourFault,
  NotDeterministicFault,
  StoppedFault,
  Unjudged,
} from '../refute/algorithm/fault.js';
export type { NoModel, Setting } from '../refute/algorithm/judged-model.js';
export type { Limits } from '../refute/algorithm/limits.js';
export type { Decision, Outcome } from '../refute/algorithm/outcome.js';
export type {
  Counterexample,
  Demand,
  OwnProperty,
  Problem,
  RoundInvariant,
  Validity,
  Violation,
} from '../refute/algorithm/property.js';
export type { Recorder } from '../refute/algorithm/recorder.js';
export type { SideEffects } from '../refute/algorithm/side-effects.js';
export { bundled } from '../refute/bundled/bundled.js';
export type { Shrunk } from '../refute/counterexample/shrink.js';
export type { UncountedAnswer } from '../refute/counterexample/uncounted-answer.js';
export { diagnose } from '../refute/diagnose.js';
export { canonicalExecutions, countCanonical } from '../refute/executions/canonical.js';
export { explainRefutation, explainUncounted, explainViolation } from '../refute/explanation.js';
export type {
  Judgement,
  NotFound,
  Proven,
  Refutation,
  Refuted,
  SearchExtent,
  TooSlow,
} from '../refute/refutation.js';
export { type Method, type Request, refute } from '../refute/refute.js';
export { type Replay, type Replayed, type ReplaySetting, replay } from '../refute/replay.js';
export type { DecisionRounds, ProvenOverview } from '../refute/search/overview.js';
export type { Tipping } from '../refute/search/tipping.js';
export type { ChainTrials, Trials } from '../refute/search/trials.js';
export type { Demands } from '../refute/simulator/problem.js';
export type { TracedMessage, TracedRound, TracedStep } from '../refute/simulator/trace.js';
export { refuteIsolated, replayIsolated } from './isolate.js';
export { type Loaded, loadAlgorithm } from './load/load.js';
