import { type SlotValue, sameValue } from '../protocol/command.js';
import { atSlot, lastSlot, type Server } from '../protocol/server.js';

/** What can still be chosen for a slot: one of these values, or any value at all. */
export interface Outcomes {
  readonly slot: number;
  readonly values: readonly SlotValue[] | 'any';
}

/**
 * The values that can still be chosen for each slot up to the last one in use, assuming that no
 * message is in transit. The next leader adopts the highest-ballot value that its quorum reports,
 * so this considers every possible quorum. Slots that all servers know are omitted.
 */
export function outcomesOf(servers: readonly Server[]): readonly Outcomes[] {
  const last = Math.max(...servers.map((it) => Math.max(lastSlot(it.chosen), lastSlot(it.votes))));
  return Array.from({ length: last }, (_, i) => i + 1).flatMap((slot) => {
    const known = servers.flatMap(({ chosen }) => atSlot(chosen, slot) ?? []);
    if (known.length === servers.length) return [];
    return [{ slot, values: known[0] ? [known[0].value] : reported(servers, slot) }];
  });
}

/** A vote can be the highest that a quorum reports if enough servers have no higher vote. */
function reported(servers: readonly Server[], slot: number): Outcomes['values'] {
  const votes = servers.flatMap((it) => atSlot(it.votes, slot) ?? []);
  const isHighest = (ballot: number): boolean =>
    servers.length - votes.filter((it) => it.ballot > ballot).length > servers.length / 2;
  if (isHighest(0)) return 'any';
  const values = votes.filter((it) => isHighest(it.ballot)).map(({ value }) => value);
  return values.filter((it, i) => values.findIndex((other) => sameValue(it, other)) === i);
}
