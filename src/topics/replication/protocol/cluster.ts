import type { BreakableRule } from './rule.js';

/** The settings shared by all servers. Servers are numbered from 0 and slots from 1. */
export interface Cluster {
  readonly servers: number;
  /** The number of servers that can become leader, starting with server 0. */
  readonly leaders: number;
  /** The last slot in which a value may be proposed, or undefined for no limit. */
  readonly slots: number | undefined;
  /** Whether a new leader fills gaps with no-ops or with the next client commands. */
  readonly fill: 'no-op' | 'commands';
  /** The rule that these servers break, if any. */
  readonly broken: BreakableRule | undefined;
}

/** The quorum size: a majority, so that any two quorums intersect. */
export function quorum({ servers, broken }: Cluster): number {
  if (broken === 'small-quorums') return Math.max(1, Math.floor(servers / 2));
  if (broken === 'half-is-majority') return Math.ceil(servers / 2);
  return Math.floor(servers / 2) + 1;
}

/**
 * A ballot number, from 1; 0 means no ballot. Each ballot has one owner: with k leaders, server i
 * owns i+1, i+1+k, i+1+2k …
 */
export type Ballot = number;

/** The server to which a ballot belongs. */
export function ownerOf(ballot: Ballot, leaders: number): number {
  return (ballot - 1) % leaders;
}

/** The lowest ballot above `above` that server `id` owns. */
export function nextBallot(id: number, leaders: number, above: Ballot): Ballot {
  return above < id + 1 ? id + 1 : id + 1 + leaders * Math.ceil((above - id) / leaders);
}
