import type { ProofLevel } from '../lower-bound/levels/level.js';
import { type Comparison, compare } from '../lower-bound/link/comparison.js';
import { linkReason } from '../lower-bound/link/link-reason.js';
import { failuresOf } from '../model/failures/failure-kinds.js';
import { withAnotherRound } from './views/spread.js';

/*
 * What becomes of a proof for f rounds if the algorithm has f+1. The executions stay the same, and
 * nothing fails in the extra round. A change in round f can now be reported, so the process that
 * notices it would have to be silenced, which takes one more crash.
 */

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

/** The link at the bottom of a level, if the extra round breaks it. */
export function brokenLinkIn(level: ProofLevel): BrokenLink | undefined {
  const { deepest } = level;
  // A link that also adds a crash would be noticed for two reasons, so another one is clearer.
  const neighbours = level.isLink ? [] : deepest.parent!.ownLinks;
  const link =
    neighbours.find((it) => it.first.crashes.length === it.last.crashes.length) ?? deepest;
  const comparison = compareLonger(link);
  const informer = linkReason(comparison).news[0]?.from;
  if (comparison.witnesses.length > 0 || informer === undefined) return undefined;
  return { link, informer, isFinal: link.faulty.length >= link.chain.model.f };
}

/** The link nearest to a level at which the proof runs out of crashes, if there is one. */
export function deadEndNear(level: ProofLevel): BrokenLink | undefined {
  const { model } = level.chain;
  if (model.rounds !== model.f || !failuresOf(model).blamesProcesses) return undefined;
  const broken = brokenLinkIn(level);
  return broken?.isFinal ? broken : level.parent && deadEndNear(level.parent);
}
