import type { PositionalClock } from './clock.js';

/** One host's events, reduced to their positional clocks, which name no hosts: `[1, 0, 2]`. */
type Events = readonly { readonly clock: PositionalClock }[];
type EventsByHost = ReadonlyMap<string, Events>;

/** The host whose events are counted at a position in the clocks. Positions count from 0. */
export type HostAt = (place: number) => string;

/**
 * Finds out whose events each position counts, or returns the hosts whose position is unclear. A
 * host's position is the number in its name unless the log contradicts that, and otherwise the one
 * that counts its events.
 */
export function hostsByPosition(logged: EventsByHost): HostAt | readonly string[] {
  // An initial clock of zeros says nothing about positions.
  const hosts: EventsByHost = new Map(
    [...logged]
      .map(([host, events]) => [host, events.filter(({ clock }) => clock.some(Boolean))] as const)
      .filter(([, events]) => events.length > 0),
  );
  const numbered = byNumber(hosts);
  if (numbered) return numbered;
  const places = candidatePositions(hosts);
  const all = [...places.values()].flat();
  const isClear = (found: readonly number[]) =>
    found.length === 1 && all.indexOf(found[0]!) === all.lastIndexOf(found[0]!);
  const unclear = [...places].filter(([, found]) => !isClear(found)).map(([host]) => host);
  if (unclear.length > 0) return unclear;
  const names = new Map([...places].map(([host, [place]]) => [place, host]));
  return (place) => names.get(place) ?? `host ${place + 1}`;
}

/**
 * Orders hosts such as 0, 1, 2 or P1, P2, P3 by their numbers, provided that exactly one of the
 * numberings from 0 and from 1 fits the log.
 */
function byNumber(hosts: EventsByHost): HostAt | undefined {
  const [someHost = ''] = hosts.keys();
  const prefix = someHost.replace(/\d{1,9}$/, '');
  const numberings = [0, 1].filter((first) =>
    [...hosts].every(([host, entries]) => {
      const number = Number(host.slice(prefix.length));
      return host === `${prefix}${number}` && mayCount(entries, number - first);
    }),
  );
  const [first, other] = numberings;
  if (first === undefined || other !== undefined) return undefined;
  return (place) => `${prefix}${place + first}`;
}

/** Whether a position can count these events, if some events may be missing. */
function mayCount(entries: Events, place: number): boolean {
  const counts = new Set(entries.map(({ clock }) => clock[place] ?? 0));
  return counts.size === entries.length && !counts.has(0);
}

/** The candidate positions for each host, excluding those that belong to another host. */
function candidatePositions(hosts: EventsByHost): ReadonlyMap<string, readonly number[]> {
  let places = new Map([...hosts].map(([host, entries]) => [host, countingPositions(entries)]));
  for (let i = 0; i < hosts.size; i++) {
    const taken = new Set([...places.values()].filter((found) => found.length === 1).flat());
    const free = (found: readonly number[]) => found.filter((place) => !taken.has(place));
    places = new Map(
      [...places].map(([host, found]) => [host, found.length > 1 ? free(found) : found]),
    );
  }
  return places;
}

/** The clock positions whose values count these events: 1, 2, 3 … */
function countingPositions(entries: Events): readonly number[] {
  return [...entries[0]!.clock.keys()].filter((place) => {
    const counts = new Set(entries.map(({ clock }) => clock[place]));
    return counts.size === entries.length && entries.every((_, i) => counts.has(i + 1));
  });
}
