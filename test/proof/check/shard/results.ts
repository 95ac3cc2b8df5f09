import type { Model } from '../../../../src/kernel/model/model.js';
import { digestOf, formatResult } from '../../../../src/proof/check/shard/format-result.js';
import type { FiledShard } from '../../../../src/proof/check/shard/inconsistent-shard.js';
import { readShardResult } from '../../../../src/proof/check/shard/read.js';
import { type ShardResult, stretchOf } from '../../../../src/proof/check/shard/shard.js';
import { StretchCheck } from '../../../../src/proof/check/shard/stretch-check.js';
import { length } from '../../../../src/similarity/chain/derivation.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';

export const TOOL = '1.2.3';

/** The fields of a result's file. */
export type Fields = Record<string, unknown>;

/**
 * The results of all shards of the textbook chain, each checked on its own; `isGenerated` false: as
 * if they came from files.
 */
export function resultsOf(model: Model, of: number, isGenerated = true): ShardResult[] {
  const chain = textbook(model);
  return Array.from({ length: of }, (_, i) => {
    const shard = { index: BigInt(i + 1), of: BigInt(of) };
    const stretch = stretchOf(shard, length(chain.derivation));
    const check = new StretchCheck(chain, stretch);
    check.advance(Number(stretch.to - stretch.from));
    return {
      tool: TOOL,
      model,
      shard,
      generated: isGenerated ? { strategy: 'textbook', ...stretch } : undefined,
      outcome: check.known,
    };
  });
}

export function fieldsOf(result: ShardResult): Fields {
  return JSON.parse(formatResult(result));
}

/**
 * A result with changed fields and a digest that fits them. Fields that become undefined are left
 * out.
 */
export function forged(result: ShardResult, changes: Fields): string {
  const { digest: _, ...data } = { ...fieldsOf(result), ...changes };
  const kept = JSON.parse(JSON.stringify(data));
  return JSON.stringify({ ...kept, digest: digestOf(kept) }, undefined, 2);
}

/**
 * Reads results that are each in order by themselves; they are called 1.json, 2.json, … as they
 * come.
 */
export function filed(texts: readonly string[]): Promise<FiledShard[]> {
  return Promise.all(
    texts.map(async (text, i) => {
      const read = await readShardResult([Buffer.from(text)], TOOL);
      if (read.kind === 'invalid') throw new Error(JSON.stringify(read.diagnostic));
      return { file: `${i + 1}.json`, result: read.result, at: read.at };
    }),
  );
}
