import type { AnnotatedRun, RunStep } from '../../../explorer/subject/subject.js';
import type { SlotStep } from '../report/figures/slot-history.js';
import type { SlotWords } from '../report/figures/slot-tables.js';

/** A replicated log on a page. Each step also says what the servers have `learned` about slots. */
export interface LogSubject extends AnnotatedRun {
  readonly steps: readonly (RunStep & SlotStep)[];
  /** The labels for the table. Defaults to Multi-Paxos terms. */
  readonly slotWords?: SlotWords | undefined;
}

export function isLog({ steps: [first] }: AnnotatedRun): boolean {
  return first !== undefined && 'learned' in first;
}
