/**
 * Runs with checkpoints, recovery lines and checkpointing policies.
 *
 * @module sameview/recovery
 */

export type { Event, EventPosition, Message, Omitter, Run } from '../../model/events/run.js';
export { unfold } from '../../model/events/unfold.js';
export { view } from '../../model/events/view.js';
export {
  type ComparisonOptions,
  type CrashCost as CrashOutcome,
  compare,
  crashedAt,
  type PolicyResult,
} from './compare.js';
export {
  type Consistency,
  type Crossing,
  type Cut,
  consistencyOf,
  crossing,
  presentCut,
} from './cut.js';
export type { LogOptions } from './format/log/read-log.js';
export { readRun } from './format/read.js';
export type { ParserAdvice, ParserSuggestion, ReadRun, RunResult } from './format/result.js';
export { runSchema } from './format/schema.js';
export { formatRun } from './format/write.js';
export { type Garbage, garbage, uselessCheckpoints } from './garbage.js';
export type { Graph } from './graph.js';
export {
  type Checkpoint,
  type CheckpointPattern,
  patternOf,
  type RestorableState,
  type UnknownReceipt,
  withCrashes,
} from './pattern.js';
export type { Host, Policy } from './policy/policy.js';
export {
  type InTransit,
  type Loss,
  type Propagation,
  propagate,
  type Recovery,
  type Rollback,
  type RollbackExtent,
  type RollbackReason,
  recover,
} from './recovery.js';
export {
  type NodeNumbers,
  type RollbackGraph,
  rollbackGraph,
} from './rollback-graph.js';
export { type RunFault, runFault } from './run-fault.js';
export {
  POLICIES,
  type PolicyName,
  type Simulation,
  simulate,
} from './simulate.js';
export {
  type Workload,
  type WorkloadEvent,
  type WorkloadOptions,
  workload,
} from './workload.js';
