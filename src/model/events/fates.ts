import type { Run } from './run.js';

/**
 * A message's outcome. An `unseen` message was sent to a process that takes no further step, or is
 * still in transit.
 */
export type Fate = 'received' | 'lost' | 'unseen';

/** The outcome of each message. */
export function fates(run: Run): readonly Fate[] {
  const crashes = crashRounds(run);
  const fates = run.messages.map(
    ({ to, lost, round = 0 }): Fate => (lost ? fateIfLost(crashes[to]!, round) : 'unseen'),
  );
  for (const log of run.events)
    for (const event of log) if (event.kind === 'receive') fates[event.message] = 'received';
  return fates;
}

/** A lost message could not have been received if its receiver had crashed by then. */
export function fateIfLost(receiverCrash: number, round: number): Fate {
  return round < receiverCrash ? 'lost' : 'unseen';
}

/**
 * The round in which each process (p0 first) crashes and stops receiving. Infinite for a process
 * that does not crash, or whose crash round is unknown.
 */
export function crashRounds({ events }: Run): readonly number[] {
  return events.map(
    (log) => log.find((event) => event.kind === 'crash')?.round ?? Number.POSITIVE_INFINITY,
  );
}
