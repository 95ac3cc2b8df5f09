import type { CheckpointPattern } from './pattern.js';

/**
 * A global checkpoint or candidate recovery line: one index into `CheckpointPattern.states` per
 * process, starting with p0.
 */
export type Cut = readonly number[];

/**
 * The messages that cross a cut. Orphans are received before it and sent after it; messages in
 * transit are sent before it, and received after it or never.
 */
export interface Crossing {
  readonly orphans: readonly number[];
  readonly inTransit: readonly number[];
}

/**
 * Finds the messages that cross a cut. Control messages do not count, since no state depends on
 * them. Lost messages are not in transit.
 */
export function crossing(pattern: CheckpointPattern, cut: Cut): Crossing {
  const kept = keptBy(pattern, cut);
  const isBefore = (at: number, process: number) => at >= 0 && at < kept[process]!;
  const [orphans, inTransit]: [number[], number[]] = [[], []];
  for (const [m, message] of pattern.run.messages.entries()) {
    if (message.control) continue;
    const isSent = isBefore(pattern.sentAt[m]!, message.from);
    const isReceived = isBefore(pattern.receivedAt[m]!, message.to);
    if (isReceived && !isSent) orphans.push(m);
    else if (isSent && !isReceived && !message.lost) inTransit.push(m);
  }
  return { orphans, inTransit };
}

/** The number of events before a cut, per process. */
export function keptBy({ states }: CheckpointPattern, cut: Cut): readonly number[] {
  return cut.map((state, p) => states[p]![state]!.kept);
}

/**
 * A cut is consistent if it has no orphans, and strongly consistent if no message is in transit
 * either (Helary, Netzer, Raynal).
 */
export type Consistency = 'inconsistent' | 'consistent' | 'strongly consistent';

export function consistencyOf({ orphans, inTransit }: Crossing): Consistency {
  if (orphans.length > 0) return 'inconsistent';
  return inTransit.length > 0 ? 'consistent' : 'strongly consistent';
}

/** The cut through every process's current state. */
export function presentCut({ states }: CheckpointPattern): Cut {
  return states.map((it) => it.length - 1);
}
