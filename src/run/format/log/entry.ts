import { positionOf } from '../../../input/decode.js';
import type { Position } from '../../../input/diagnostic.js';
import type { Clock, Source } from './clock.js';

/** One event of a log. `start` is the offset of its clock in the text. */
export interface Entry<C = Clock> {
  readonly host: string;
  readonly clock: C;
  readonly text: string;
  readonly start: number;
  /** The next lines of its host, if they have the same clock. They neither send nor receive. */
  followers?: Pick<Entry, 'text' | 'start'>[];
}

/** The events of a host, each line with a clock as one of its own. */
export function withFollowers(entries: readonly Entry[]): readonly Entry[] {
  return entries.flatMap((entry) => {
    const { host, clock, followers } = entry;
    return followers ? [entry, ...followers.map((it) => ({ ...it, host, clock }))] : entry;
  });
}

/** The events of a log by host, in their order. */
export type Hosts<C = Clock> = ReadonlyMap<string, readonly Entry<C>[]>;

/** Which of its host's events an entry is, from 1. */
export function countOf({ host, clock }: Entry): number {
  return clock.get(host) ?? 0;
}

/** An event of a host by its count. */
export function entryOf(hosts: Hosts, { host, count }: Source): Entry | undefined {
  const entries = hosts.get(host) ?? [];
  const entry = entries[indexFrom(entries, count)];
  return entry !== undefined && countOf(entry) === count ? entry : undefined;
}

/** The index of the first event of a host that has at least this count. */
export function indexFrom(entries: readonly Entry[], count: number): number {
  const usual = entries[count - 1];
  if (usual !== undefined && countOf(usual) === count) return count - 1;
  let [low, high] = [0, entries.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (countOf(entries[middle]!) < count) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The place of an offset in the text of a log. */
export function placeIn(whole: string, offset: number): Position {
  return positionOf(whole, offset, { line: 1, column: 1 });
}
