import { list } from '../../../../support/text/list.js';
import type { RaftVoters } from '../event.js';

/** One set of voters, or two during joint consensus. A quorum is a majority of each. */
export type VoterSets = readonly (readonly string[])[];

export function voterSets(voters: RaftVoters): VoterSets {
  const lists = (typeof voters[0] === 'string' ? [voters] : voters) as VoterSets;
  return lists.map((names) => [...new Set(names)]);
}

/** Returns a voter set in which no majority agrees, or undefined if a quorum agrees. */
export function setWithoutMajority(
  voters: VoterSets,
  agrees: (server: string) => boolean,
): readonly string[] | undefined {
  return voters.find((set) => set.filter(agrees).length < majority(set));
}

/** The highest index that a quorum has reached. */
export function quorumIndex(voters: VoterSets, reached: ReadonlyMap<string, number>): number {
  let lowest = Number.POSITIVE_INFINITY;
  for (const set of voters) {
    const descending = set.map((name) => reached.get(name) ?? 0).sort((a, b) => b - a);
    lowest = Math.min(lowest, descending[majority(set) - 1]!);
  }
  return lowest;
}

/** True if every quorum before a change shares a server with every quorum after it. */
export function quorumsIntersect(before: VoterSets, after: VoterSets): boolean {
  return before.some((a) =>
    after.some((b) => majority(a) + majority(b) > new Set([...a, ...b]).size),
  );
}

/** True if both have the same sets, in any order. */
export function sameVoters(a: VoterSets, b: VoterSets): boolean {
  const key = (voters: VoterSets): string =>
    [...new Set(voters.map((set) => JSON.stringify(set.toSorted())))].sort().join();
  return key(a) === key(b);
}

export function showVoters(voters: VoterSets): string {
  return list(voters.map((set) => `{${set.join(', ')}}`));
}

function majority(set: readonly string[]): number {
  return Math.floor(set.length / 2) + 1;
}
