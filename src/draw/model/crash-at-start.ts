import type { Fate } from '../../model/events/fates.js';
import type { Spot } from './grid.js';

/**
 * Whether a crash is drawn at the start of its round, given the fates of all the messages that the
 * process sends in that round. It is if none of them reaches a running process, so a cross without
 * arrows needs no explanation. Any other crash is drawn after its arrows have left.
 */
export function isCrashAtStart(fates: readonly Fate[]): boolean {
  return !fates.includes('received');
}

/** The part of a diagram that says where its processes crash. */
interface Crashes {
  readonly rows: readonly {
    readonly crash: Spot | 'before' | undefined;
    readonly crashesAtStart?: boolean | undefined;
  }[];
}

/** Whether a crash is drawn at the start of this spot's round, on this spot's line. */
export function hasCrashAtStart({ rows }: Crashes, { row, column }: Omit<Spot, 'side'>): boolean {
  const { crash, crashesAtStart = false } = rows[row] ?? {};
  return crashesAtStart && typeof crash === 'object' && crash.column === column;
}
