import type { ProofLevel } from '../lower-bound/levels/level.js';
import { type Comparison, compare } from '../lower-bound/link/comparison.js';
import { linkReason } from '../lower-bound/link/link-reason.js';
import { failuresOf } from '../model/failures/failure-kinds.js';
import { faultyIn } from '../model/failures/omissions.js';
import { withAnotherRound } from './views/spread.js';

/*
 * What becomes of a proof for f rounds if the algorithm has f+1. The executions stay the same, and
 * nothing fails in the extra round. A change in round f can now be reported, so the process that
 * notices it would have to be silenced, which takes one more crash.
 */

/** The number of links that are searched in a level whose typical link holds. */
const MAX_SEARCHED = 100n;

/** A link that does not hold with an extra round, and the process that gives its change away. */
export interface BrokenLink {
  readonly link: ProofLevel;
  readonly informer: number;
  /** Whether all f crashes are in use, so that the informer cannot be silenced. */
  readonly isFinal: boolean;
}

/** Compares the ends of a level after one more round. */
export function compareLonger({ chain, first, last }: ProofLevel): Comparison {
  return compare(withAnotherRound(chain.model), first, last);
}

/** A link of a level that the extra round breaks. The typical one at the bottom is tried first. */
export function brokenLinkIn(level: ProofLevel): BrokenLink | undefined {
  if (level.isLink) return asBroken(level);
  const { deepest } = level;
  // A link that also adds a crash would be noticed for two reasons, so another one is clearer.
  const clearer = deepest.parent!.ownLinks.find(
    (it) => it.first.crashes.length === it.last.crashes.length,
  );
  let broken = asBroken(clearer ?? deepest);
  for (let i = 1n; !broken && i <= level.links && i <= MAX_SEARCHED; i++)
    broken = asBroken(level.link(level.from + i));
  return broken;
}

function asBroken(link: ProofLevel): BrokenLink | undefined {
  const comparison = compareLonger(link);
  const informer = linkReason(comparison).news[0]?.from;
  if (comparison.witnesses.length > 0 || informer === undefined) return undefined;
  // A process that omits messages is already faulty, so silencing it costs nothing.
  const needed = [link.first, link.last].map((it) => new Set(faultyIn(it)).add(informer).size);
  return { link, informer, isFinal: Math.max(...needed) > link.chain.model.f };
}

/** The faulty processes of the end that has more. Both ends together can have more than f. */
export function faultyAtOnce({ first, last }: ProofLevel): readonly number[] {
  const [before, after] = [faultyIn(first), faultyIn(last)];
  return [...(after.size > before.size ? after : before)];
}

/** The link nearest to a level at which the proof runs out of crashes, if there is one. */
export function deadEndNear(level: ProofLevel): BrokenLink | undefined {
  const { model } = level.chain;
  if (model.rounds !== model.f || !failuresOf(model).blamesProcesses) return undefined;
  const broken = brokenLinkIn(level);
  return broken?.isFinal ? broken : level.parent && deadEndNear(level.parent);
}
