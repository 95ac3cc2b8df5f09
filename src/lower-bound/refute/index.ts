/**
 * Algorithms as modules, and the execution in which one that is too fast breaks.
 *
 * @module sameview/refute
 */

export { CODES, type Code } from '../../input/codes.js';
export type { MessageSlot } from '../failures/delivery.js';
export type { Algorithm, Predicate, Received, Summary } from './algorithm.js';
export {
  type AlgorithmCheck,
  always,
  type Reachability,
  type RoundSnapshot,
  sometimes,
} from './algorithm.js';
export { bundled } from './bundled.js';
export { canonicalExecutions, countCanonical } from './canonical.js';
export { diagnose } from './diagnose.js';
export { explainRefutation, explainUncounted, explainViolation } from './explanation.js';
export type {
  AlgorithmFault,
  Call,
  MisbehaviourFault,
  NotDeterministicFault,
  StoppedFault,
  Unjudged,
} from './fault.js';
export { refuteIsolated, replayIsolated } from './isolate.js';
export type { NoModel, Setting } from './judged-model.js';
export type { Limits } from './limits.js';
export { type Loaded, loadAlgorithm } from './load.js';
export type { Decision, Outcome } from './outcome.js';
export type { DecisionRounds, ProvenOverview } from './overview.js';
export type { Demands } from './problem.js';
export type {
  Counterexample,
  Demand,
  OwnProperty,
  Problem,
  RoundInvariant,
  Validity,
  Violation,
} from './property.js';
export type { Recorder } from './recorder.js';
export type {
  Judgement,
  NotFound,
  Proven,
  Refutation,
  Refuted,
  SearchExtent,
  TooSlow,
} from './refutation.js';
export { type Method, type Request, refute } from './refute.js';
export { type Replay, type Replayed, type ReplaySetting, replay } from './replay.js';
export type { Shrunk } from './shrink.js';
export type { Tipping } from './tipping.js';
export type { TracedMessage, TracedRound, TracedStep } from './trace.js';
export type { ChainTrials, Trials } from './trials.js';
export type { UncountedAnswer } from './uncounted-answer.js';
