import type { BreakableRule } from './rule.js';

/** What all servers have in common. Servers count from 0, slots from 1. */
export interface Cluster {
  readonly servers: number;
  /** How many servers may lead: those with the lowest numbers. */
  readonly leaders: number;
  /** The last slot for which anything is proposed; undefined: there is no last one. */
  readonly slots: number | undefined;
  /**
   * How a new leader fills gaps: with no-ops at once, or with the next commands of clients
   * (slides).
   */
  readonly fill: 'no-op' | 'commands';
  /** The rule that these servers break, if any. */
  readonly broken: BreakableRule | undefined;
}

/** The size of a quorum: more than half of the servers, so any two quorums have one in common. */
export function quorum({ servers, broken }: Cluster): number {
  if (broken === 'small-quorums') return Math.max(1, Math.floor(servers / 2));
  if (broken === 'half-is-majority') return Math.ceil(servers / 2);
  return Math.floor(servers / 2) + 1;
}

/**
 * The number of an attempt to lead, from 1; 0 means no ballot. Every ballot belongs to one server:
 * with k servers that may lead, server i has the ballots i+1, i+1+k, i+1+2k …
 */
export type Ballot = number;

/** The server to which a ballot belongs. */
export function ownerOf(ballot: Ballot, leaders: number): number {
  return (ballot - 1) % leaders;
}

/** The lowest ballot of server `id` that is higher than `above`. */
export function nextBallot(id: number, leaders: number, above: Ballot): Ballot {
  return above < id + 1 ? id + 1 : id + 1 + leaders * Math.ceil((above - id) / leaders);
}
