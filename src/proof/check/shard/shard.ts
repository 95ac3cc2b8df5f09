import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { describeModel } from '../../../model/variant.js';

/**
 * Part `index` (from 1) of a chain that is split into `of` parts. Shards can be checked separately,
 * and `merge` combines their results.
 */
export interface Shard {
  readonly index: bigint;
  readonly of: bigint;
}

/** The whole chain as a single shard. */
export const WHOLE: Shard = { index: 1n, of: 1n };

/**
 * The part of a chain from execution `from` to execution `to` (0 is the start). It has `to` −
 * `from` links.
 */
export interface Stretch {
  readonly from: bigint;
  readonly to: bigint;
}

/** Parses a shard such as `3/8` (the third of eight). Returns undefined if the text is invalid. */
export function parseShard(text: string): Shard | undefined {
  const [, index, of] = /^(\d{1,1000})\/(\d{1,1000})$/.exec(text) ?? [];
  if (index === undefined || of === undefined) return undefined;
  const shard = { index: BigInt(index), of: BigInt(of) };
  return shard.index >= 1n && shard.index <= shard.of ? shard : undefined;
}

export function formatShard({ index, of }: Shard): string {
  return `${index}/${of}`;
}

/**
 * Returns the range of executions that a shard covers. Each shard starts where the previous one
 * ends. Lengths differ by at most one link, so some shards are empty if there are more shards than
 * links.
 */
export function stretchOf({ index, of }: Shard, links: bigint): Stretch {
  return { from: ((index - 1n) * links) / of, to: (index * links) / of };
}

/**
 * The result of checking one shard: its two ends, and the number of valid links between them.
 * Merging needs nothing else.
 */
export interface ShardResult extends Origin {
  readonly outcome: ShardOutcome;
}

/** What was checked, and by which version. */
export interface Origin {
  /** The version of sameview that checked it. */
  readonly tool: string;
  readonly model: Model;
  readonly shard: Shard;
  /** The generated chain that the shard belongs to. Undefined if the shard came from a file. */
  readonly generated: Generated | undefined;
}

/** A part of the chain that `strategy` builds. */
export interface Generated extends Stretch {
  readonly strategy: string;
}

/** `partial` means that the shard has not been fully checked yet. */
export type ShardOutcome = Similar | Refused;

/** The checked part of a shard: `links` valid links lead from `start` to `end`. */
export interface Similar {
  readonly kind: 'complete' | 'partial';
  readonly links: bigint;
  readonly start: Execution;
  readonly end: Execution;
}

/** Why the shard is not a chain. */
interface Refused {
  readonly kind: 'rejected';
  readonly fault: { readonly code: string; readonly message: string };
}

/** What was checked, in words. */
export function titleOf({ model, shard, generated }: Origin): string {
  const chain = generated ? `the ${generated.strategy} chain` : 'a chain from files';
  return `shard ${formatShard(shard)} of ${chain} for ${describeModel(model)}`;
}

/** The numbers from `first` to `last`, both included. */
export interface Range {
  readonly first: bigint;
  readonly last: bigint;
}

/** The ranges of numbers from 1 to `last` that are missing from the sorted list `present`. */
export function rangesWithout(present: readonly bigint[], last: bigint): readonly Range[] {
  const ranges: Range[] = [];
  let next = 1n;
  for (const number of [...present, last + 1n]) {
    if (number > next) ranges.push({ first: next, last: number - 1n });
    next = number + 1n;
  }
  return ranges;
}

/** Formats up to `limit` ranges as job arrays expect them: `3,7-9`. */
export function formatRanges(ranges: readonly Range[], limit = Number.POSITIVE_INFINITY): string {
  const shown = ranges
    .slice(0, limit)
    .map(({ first, last }) => (first === last ? `${first}` : `${first}-${last}`));
  return [...shown, ...(ranges.length > limit ? ['…'] : [])].join(',');
}
