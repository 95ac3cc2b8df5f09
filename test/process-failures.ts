import type { Failures } from '../src/kernel/model/model.js';
import { FAILURES, failuresOf } from '../src/model/failures/failure-kinds.js';

export type ProcessFailures = Exclude<Failures, 'message-loss'>;

/** The kinds in which f counts faulty processes. Message loss has tests of its own. */
export const PROCESS_FAILURES = FAILURES.filter(
  (failures): failures is ProcessFailures => failuresOf({ failures }).blamesProcesses,
);
