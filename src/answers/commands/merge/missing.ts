import type { Incomplete } from '../../../lower-bound/chain/shard/merge.js';
import { formatRanges, type Range } from '../../../lower-bound/chain/shard/ranges.js';
import type { Pieces } from '../../../present/answer.js';
import { modelArguments } from '../../options/model.js';

/** The numbers of the missing shards, one a line. */
export function missingList({ missing }: Incomplete): Pieces {
  return { task: { doing: 'listed', unit: 'shards' }, pieces: linesOf(missing) };
}

function* linesOf(ranges: readonly Range[]): Generator<string> {
  for (const { first, last } of ranges)
    for (let number = first; number <= last; number++) yield `${number}\n`;
}

/** More ranges than this make the hint too long. */
const MOST_RANGES = 20;

/** How to check the missing shards: one by one, or as a job array. */
export function missingHint({ missing, like }: Incomplete, paths: readonly string[]): string {
  const [path, ...others] = paths;
  const list = `sameview merge --missing ${others.length === 0 ? path : '…'}`;
  return (
    `${checkWords(like)}; "${list}" lists them, and a job array takes ` +
    `--array=${formatRanges(missing, MOST_RANGES)}`
  );
}

/** The command that checks one of them, if the shards are of a generated chain. */
function checkWords({ model, shard, generated }: Incomplete['like']): string {
  if (generated === undefined) return 'check them';
  const { strategy } = generated;
  const built = strategy === 'textbook' ? '' : ` --strategy ${strategy}`;
  const command = `check ${modelArguments(model)}${built} --shard I/${shard.of}`;
  return `for each I: sameview ${command} --resume --result …`;
}
