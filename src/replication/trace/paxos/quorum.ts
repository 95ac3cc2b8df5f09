import type { TraceVoting } from '../event.js';

/** Who votes, with which weight, and how much weight a quorum of each phase has. */
export interface Voters {
  /** For each server, in the order of the header; 0 where it does not vote. */
  readonly weights: readonly number[];
  readonly promises: number;
  readonly accepts: number;
}

/** The voters of a header or of a new configuration. A quorum is a majority unless it says more. */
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
 * Whether every quorum of promises has a server in common with every quorum of acceptances. Two
 * quorums of phase 1 need not (Flexible Paxos). They do not meet if the servers can be divided into
 * one of each, so this looks for the weights that some of the servers have together.
 */
export function doMeet({ weights, promises, accepts }: Voters): boolean {
  const total = weightOf(weights);
  if (promises + accepts > total) return true;
  const possible = weights.reduce((sums, weight) => sums | (sums << BigInt(weight)), 1n);
  const divided =
    (possible >> BigInt(promises)) & ((1n << BigInt(total - accepts - promises + 1)) - 1n);
  return divided === 0n;
}

/** How large a quorum is, for a message. */
export function quorumWords({ weights }: Voters, size: number): string {
  return weights.some((weight) => weight > 1)
    ? `a quorum needs weight ${size}`
    : `a quorum needs ${size}`;
}
