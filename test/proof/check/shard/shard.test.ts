import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatShard, parseShard, stretchOf } from '../../../../src/proof/check/shard/shard.js';
import { StretchCheck } from '../../../../src/proof/check/shard/stretch-check.js';
import type { Chain } from '../../../../src/similarity/chain/chain.js';
import { children, length } from '../../../../src/similarity/chain/derivation.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { law } from '../../../law.js';
import { provable } from '../../../similarity/chain/sizes.js';

const shards = (of: bigint) =>
  Array.from({ length: Number(of) }, (_, i) => ({ index: BigInt(i + 1), of }));

describe('the shard notation i/k', () => {
  test.each(['1/1', '3/8', '8/8', `1/1${'0'.repeat(180)}`])('accepts %s', (text) => {
    expect(formatShard(parseShard(text)!)).toBe(text);
  });

  test.each([
    '',
    '3',
    '0/8',
    '9/8',
    '1/0',
    '-1/8',
    '3/8/2',
    '1.5/8',
    ' 3/8',
    '3/8 ',
    'a/b',
    '3/',
    '/8',
  ])('rejects "%s"', (text) => {
    expect(parseShard(text)).toBeUndefined();
  });
});

law([fc.bigInt({ min: 0n, max: 10n ** 30n }), fc.bigInt({ min: 1n, max: 50n })])(
  'the shards’ ranges cover the chain without gaps or overlaps, and their lengths differ ' +
    'by at most one link',
  (links, of) => {
    const stretches = shards(of).map((shard) => stretchOf(shard, links));
    const lengths = stretches.map(({ from, to }) => to - from);
    expect([stretches[0]?.from, stretches.at(-1)?.to]).toEqual([0n, links]);
    expect(stretches.slice(1).map(({ from }) => from)).toEqual(
      stretches.slice(0, -1).map(({ to }) => to),
    );
    expect(lengths.every((it) => it === links / of || it === links / of + 1n)).toBe(true);
  },
);

const aStretch = fc.constantFrom(...provable(4)).chain((model) => {
  const chain = textbook(model);
  const to = fc.bigInt({ min: 0n, max: length(chain.derivation) });
  return to.chain((to) => fc.bigInt({ min: 0n, max: to }).map((from) => ({ chain, from, to })));
});

law([aStretch, fc.array(fc.integer({ min: 0, max: 60 }), { maxLength: 6 })])(
  'a check that is paused and resumed any number of times ends in the same state as an ' +
    'uninterrupted check',
  ({ chain, from, to }, pauses) => {
    const once = new StretchCheck(chain, { from, to });
    once.advance(Number(to - from));
    let known = new StretchCheck(chain, { from, to }).known;
    for (const links of [...pauses, Number(to - from)]) {
      const check = new StretchCheck(chain, { from, to }, known);
      expect(check.advance(links)).toBeUndefined();
      known = check.known;
    }
    expect(known).toEqual(once.known);
    expect(known).toMatchObject({ kind: 'complete', links: to - from });
  },
);

test('a range check reports its progress and is partial until its last link', () => {
  const check = new StretchCheck(textbook({ n: 4, f: 2, rounds: 2 }), { from: 10n, to: 30n });
  check.advance(7);
  expect([check.checked, check.left, check.known.kind]).toEqual([7, 13n, 'partial']);
  check.advance(100);
  expect([check.checked, check.left, check.known.kind]).toEqual([20, 0n, 'complete']);
});

test('a range check stops at an invalid link and reports its index', () => {
  const chain = withoutWitness(textbook({ n: 3, f: 1, rounds: 1 }));
  const check = new StretchCheck(chain, { from: 0n, to: 3n });
  expect(check.advance(3)).toMatchObject({
    kind: 'rejected',
    index: 3,
    fault: { code: 'link.witness-faulty', witness: 0 },
  });
  expect(() => check.known).toThrow('rejected');
});

test('resuming a range check with more checked links than the range has throws', () => {
  const chain = textbook({ n: 3, f: 1, rounds: 1 });
  const known = new StretchCheck(chain, { from: 0n, to: 2n }).known;
  expect(() => new StretchCheck(chain, { from: 0n, to: 2n }, { ...known, links: 3n })).toThrow(
    RangeError,
  );
});

/** The chain in which every flip of an input is witnessed by p0, which is faulty in the first. */
function withoutWitness(chain: Chain): Chain {
  const { derivation } = chain;
  if (derivation.kind !== 'lemma') throw new Error('a chain is a lemma');
  const [turn] = children(derivation);
  if (turn?.kind !== 'lemma') throw new Error('its turns are lemmas');
  const parts = children(turn).map((part) =>
    part.kind === 'link' ? { ...part, witness: 0 } : part,
  );
  return { ...chain, derivation: { ...turn, parts: () => parts } };
}
