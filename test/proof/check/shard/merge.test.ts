import fc from 'fast-check';
import { expect, test } from 'vitest';
import { normalizeModel } from '../../../../src/model/variant.js';
import { formatResult } from '../../../../src/proof/check/shard/format-result.js';
import { merge } from '../../../../src/proof/check/shard/merge.js';
import { parseShardResult, readShardResult } from '../../../../src/proof/check/shard/read.js';
import type { ShardResult } from '../../../../src/proof/check/shard/shard.js';
import { stepsFrom } from '../../../../src/similarity/chain/chain.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { check } from '../../../kernel/chain/judged.js';
import { draws, law, slowLaw } from '../../../law.js';
import { PROCESS_FAILURES } from '../../../process-failures.js';
import { provable } from '../../../similarity/chain/sizes.js';
import { type Fields, fieldsOf, filed, forged, resultsOf, TOOL } from './results.js';

/** With other failures and more values, too: the textbook's chain is one of all these models. */
const models = fc
  .record({
    size: fc.constantFrom(...provable(5)),
    variant: fc.record({
      failures: fc.constantFrom(...PROCESS_FAILURES),
      values: fc.integer({ min: 2, max: 4 }),
    }),
  })
  .map(({ size, variant }) => normalizeModel({ ...size, ...variant }));

const cuts = fc.record({
  model: models,
  of: fc.integer({ min: 1, max: 12 }),
  isGenerated: fc.boolean(),
});

law([cuts, fc.infiniteStream(fc.nat())], { numRuns: draws(100) })(
  'merging all shard results in any order gives the whole chain’s verdict and link count',
  async ({ model, of, isGenerated }, order) => {
    const texts = resultsOf(model, of, isGenerated).map((result) => ({
      text: formatResult(result),
      key: order.next().value,
    }));
    const shuffled = texts.sort((a, b) => a.key - b.key).map(({ text }) => text);
    const merged = merge(await filed(shuffled));
    expect(merged).toMatchObject({ kind: 'accepted', claim: 'bound' });
    expect({ ...merged, links: merged.kind === 'accepted' && Number(merged.links) }).toEqual({
      ...check(model, stepsFrom(textbook(model)), 'bound'),
      results: of,
    });
  },
);

test('shards from all 1 to all 0 prove the bound, unless only similarity is claimed', async () => {
  const mirrored = (execution: unknown): string =>
    `${execution}`.replace(/^\d+/, (inputs) => inputs.replace(/./g, (it) => `${1 - Number(it)}`));
  const texts = resultsOf({ n: 3, f: 1, rounds: 1 }, 3, false).map((result) => {
    const { start, end } = fieldsOf(result);
    return forged(result, { start: mirrored(start), end: mirrored(end) });
  });
  const shards = await filed(texts);

  expect(merge(shards)).toMatchObject({ kind: 'accepted', claim: 'bound' });
  expect(merge(shards, 'bound')).toMatchObject({ kind: 'accepted', claim: 'bound' });
  expect(merge(shards, 'similar')).toMatchObject({ kind: 'accepted', claim: 'similar' });
});

/** Changes to one result, which then gets the right digest. */
const CHANGES: Record<string, (fields: Fields, result: ShardResult) => Fields> = {
  'its ends swapped': ({ start, end }) => ({ start: end, end: start }),
  'another start': ({ start }) => ({ start: flipped(start) }),
  'another end': ({ end }) => ({ end: flipped(end) }),
  'one link more': ({ links }) => ({ links: `${Number(links) + 1}` }),
  'more crashes allowed': (_, { model }) => ({ model: { ...model, f: model.f + 1 } }),
  'other failures': (_, { model }) => ({ model: { ...model, failures: 'send-omission' } }),
  'more values': (_, { model }) => ({ model: { ...model, values: 9 } }),
  'one shard more': (_, { shard }) => ({ shard: `${shard.index}/${shard.of + 1n}` }),
  'another number': (_, { shard }) => ({ shard: `${shard.index - 1n || 2}/${shard.of}` }),
  'checked in part': () => ({ state: 'partial' }),
  'another strategy': ({ generated }) => ({ generated: { ...generated!, strategy: 'x' } }),
  'from elsewhere': (_, { generated: it }) => ({
    generated: { ...it, from: `${it!.from + 1n}`, to: `${it!.to + 1n}` },
  }),
};

/** The execution in which p0 proposes the other value. */
function flipped(execution: unknown): string {
  return `${execution}`.replace(/^./, (digit) => (digit === '0' ? '1' : '0'));
}

/** Is the set accepted as a proof of the bound? Each is read, then all are merged. */
function isAccepted(texts: readonly string[]): boolean {
  const reads = texts.map((text) => parseShardResult(Buffer.from(text)));
  const shards = reads.flatMap((read, i) =>
    read.kind === 'read' ? [{ ...read, file: `${i}.json` }] : [],
  );
  return shards.length === texts.length && merge(shards, 'bound').kind === 'accepted';
}

slowLaw(
  [
    fc.constantFrom(...provable(5).filter(({ n, f }) => f > 0 && f < n)),
    fc.integer({ min: 2, max: 5 }),
    fc.nat(),
  ],
  { numRuns: draws(100) },
)('merging fails if one result is missing, duplicated or tampered with', (model, of, which) => {
  const results = resultsOf(model, of);
  const [texts, i] = [results.map(formatResult), which % of];
  expect(isAccepted(texts)).toBe(true);
  expect(isAccepted(texts.toSpliced(i, 1))).toBe(false);
  expect(isAccepted([...texts, texts[i]!])).toBe(false);
  for (const [name, change] of Object.entries(CHANGES)) {
    const text = forged(results[i]!, change(fieldsOf(results[i]!), results[i]!));
    expect(isAccepted(texts.with(i, text)), name).toBe(false);
  }
});

law([fc.constantFrom(...provable(4)), fc.nat(), fc.integer({ min: 32, max: 126 })], {
  numRuns: draws(300),
})(
  'a shard result with one character changed is rejected, or its meaning is unchanged',
  async (model, where, code) => {
    const [result] = resultsOf(model, 1);
    const text = formatResult(result!);
    const at = where % text.length;
    const changed = text.slice(0, at) + String.fromCharCode(code) + text.slice(at + 1);
    const read = await readShardResult([Buffer.from(changed)], TOOL);
    // Compared as written: a minus before 0 changes no number, but toEqual tells -0 from 0.
    if (read.kind === 'read') expect(formatResult(read.result)).toBe(text);
  },
);

slowLaw([fc.constantFrom(...provable(4)), fc.nat()])(
  'a truncated shard result is rejected',
  async (model, where) => {
    const text = formatResult(resultsOf(model, 1)[0]!).trimEnd();
    const cut = Buffer.from(text.slice(0, where % text.length));
    expect((await readShardResult([cut], TOOL)).kind).toBe('invalid');
  },
);

test('merging adds up link counts exactly, even with 200 digits', async () => {
  const [first, second] = resultsOf({ n: 3, f: 1, rounds: 1 }, 2, false).map((result, i) =>
    forged(result, { shard: `${i + 1}/2`, links: `${10n ** 200n + BigInt(i)}` }),
  );
  expect(merge(await filed([first!, second!]))).toMatchObject({
    kind: 'accepted',
    links: 2n * 10n ** 200n + 1n,
  });
});

test('missing shards are reported as ranges, even out of 10^180 shards', async () => {
  const of = 10n ** 180n;
  const shard = forged(resultsOf({ n: 3, f: 1, rounds: 1 }, 1, false)[0]!, { shard: `7/${of}` });
  expect(merge(await filed([shard]))).toMatchObject({
    kind: 'incomplete',
    missing: [
      { first: 1n, last: 6n },
      { first: 8n, last: of },
    ],
  });
});
