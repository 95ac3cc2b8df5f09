import type { TraceVoting } from '../event.js';

/** The voting weights, and the weight that a quorum needs in each phase. */
export interface Voters {
  /** Each server's weight, in header order, or 0 if it does not vote. */
  readonly weights: readonly number[];
  readonly promises: number;
  readonly accepts: number;
}

/** The voters given by a header or a reconfiguration. The quorum defaults to a majority. */
export function votersOf(
  servers: readonly string[],
  { roles, weights, quorum }: TraceVoting,
): Voters {
  const acceptors = new Set(roles?.acceptors ?? servers);
  const counts = new Map(Object.entries(weights ?? {}));
  const own = servers.map((name) => (acceptors.has(name) ? (counts.get(name) ?? 1) : 0));
  const majority = Math.floor(weightOf(own) / 2) + 1;
  const size = quorum ?? majority;
  return typeof size === 'number'
    ? { weights: own, promises: size, accepts: size }
    : { weights: own, ...size };
}

export function weightOf(weights: readonly number[]): number {
  return weights.reduce((sum, weight) => sum + weight, 0);
}

/**
 * Whether every phase-1 quorum intersects every phase-2 quorum. Two phase-1 quorums need not
 * intersect (Flexible Paxos). The check fails if the servers can be partitioned into one quorum of
 * each kind, so it computes the subset sums of the weights.
 */
export function quorumsIntersect({ weights, promises, accepts }: Voters): boolean {
  const total = weightOf(weights);
  if (promises + accepts > total) return true;
  const possible = weights.reduce((sums, weight) => sums | (sums << BigInt(weight)), 1n);
  const divided =
    (possible >> BigInt(promises)) & ((1n << BigInt(total - accepts - promises + 1)) - 1n);
  return divided === 0n;
}

/** Describes the quorum size for a diagnostic. */
export function quorumText({ weights }: Voters, size: number): string {
  return weights.some((weight) => weight > 1)
    ? `a quorum needs weight ${size}`
    : `a quorum needs ${size}`;
}
