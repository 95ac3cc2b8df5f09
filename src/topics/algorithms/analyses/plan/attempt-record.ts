import type { Stage, StageAttempt, StageResult } from '../stages/stage.js';
import { forgedMessages } from './progress.js';

/** One step on the way to a verdict. Later releases may add methods. */
export interface AttemptRecord {
  /** What was tried, such as `chain`, `random`, `symmetric`, `states`, `each` or `plain-runs`. */
  readonly method: string;
  /** The `sometimes` check that the next attempts look for, or the messages that were forged. */
  readonly detail?: string;
  /** `unfit` means that the method did not apply, and `discarded` that all work started again. */
  readonly result: 'passed' | 'limit' | 'violated' | 'unfit' | 'faulty' | 'discarded';
  /** Why it was unfit or discarded. */
  readonly reason?: string;
}

/** The record of an attempt, or none if it only prepares or describes the others. */
export function recordOf({ stage, result }: StageAttempt): readonly AttemptRecord[] {
  const isRoutine =
    stage.kind === 'summary' ||
    stage.kind === 'trials' ||
    (stage.kind === 'load' && stage.mode === 'watched' && !stage.known.changes);
  if (isRoutine && result.kind === 'passed') return [];
  const [detail, reason] = [detailOf(stage), reasonIn(result)];
  const method =
    stage.kind === 'merged' ? stage.tables : stage.kind === 'load' ? stage.mode : stage.kind;
  return [{ method, ...(detail && { detail }), result: result.kind, ...(reason && { reason }) }];
}

function detailOf(stage: Stage): string | undefined {
  if (stage.kind === 'sometimes') return stage.name;
  if (stage.kind === 'random' && stage.isEdited) return 'edited';
  if (stage.kind !== 'merged' || !stage.forgeries) return undefined;
  const isSample = stage.forgeries.batch?.sampleWork !== undefined;
  return `${forgedMessages(stage.forgeries)}${isSample ? '-sampled' : ''}`;
}

function reasonIn(result: StageResult): string | undefined {
  if (result.kind === 'unfit') return result.reason;
  if (result.kind !== 'discarded') return undefined;
  if (result.cause === 'changed') return `it changes ${result.variable}`;
  return result.cause === 'differs' ? result.fault.reason : 'the module cannot be loaded again';
}
