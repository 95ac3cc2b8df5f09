import fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { stepsFrom, Walk } from '../../../src/similarity/chain/chain.js';
import { children, length, totalLength } from '../../../src/similarity/chain/derivation.js';
import { TextbookLemmas } from '../../../src/similarity/generate/crash-chain.js';
import { onePerRound } from '../../../src/similarity/generate/one-per-round.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { check, expectLinksFrom } from '../../kernel/chain/judged.js';
import { largest, law, slowTest } from '../../law.js';
import { x } from '../../notation.js';
import { provable } from '../chain/sizes.js';

test('raising f above the number of rounds does not change the chain', () => {
  const texts = (model: Model) => JSON.stringify([...stepsFrom(textbook(model))]);
  expect(texts({ n: 4, f: 4, rounds: 2 })).toBe(texts({ n: 4, f: 2, rounds: 2 }));
});

/** Rows of n, rounds and the number of links, n(2·C(1,0) + 1). `formula` below defines C. */
const LENGTHS = [
  [3, 1, 15n],
  [4, 1, 28n],
  [5, 1, 45n],
  [4, 2, 148n],
  [5, 2, 325n],
  [6, 2, 606n],
  [5, 3, 1805n],
  [6, 3, 4506n],
  [6, 4, 26166n],
  [7, 5, 438907n],
  [8, 6, 8353640n],
] as const;

test.each(LENGTHS)('the chain of %i processes and %i rounds has %i links', (n, rounds, links) => {
  expect(lengthOf(n, rounds)).toBe(links);
});

test.each(provable(9))(
  'the chain length for $n processes and $rounds rounds matches the formula',
  ({ n, rounds }) => {
    expect(lengthOf(n, rounds)).toBe(
      rounds === 0 ? BigInt(n) : BigInt(n) * (2n * formula(n, rounds, 1, 0) + 1n),
    );
  },
);

/** C(r,c) = n−1−c; C(k,c) = C(k+1,c) + (n−1−c)(2·C(k+1,c+1) + 1). */
function formula(n: number, rounds: number, round: number, crashed: number): bigint {
  const others = BigInt(n - 1 - crashed);
  if (round === rounds) return others;
  return (
    formula(n, rounds, round + 1, crashed) +
    others * (2n * formula(n, rounds, round + 1, crashed + 1) + 1n)
  );
}

test('for n = 1000 and f = 998, the length of the lemma agrees with those of its parts', () => {
  const silence = new TextbookLemmas(1000, 998).silence(0, 1, [...Array(1000).keys()]);
  expect(totalLength(children(silence))).toBe(silence.length);
});

test('a length is computed without the lengths of all smaller cases', () => {
  const lemmas = new TextbookLemmas(100, 98);
  const silenceLength = vi.spyOn(lemmas.lengths, 'silence');
  lemmas.turn(0);
  expect(silenceLength.mock.calls.length).toBeLessThanOrEqual(100);
});

function lengthOf(n: number, rounds: number): bigint {
  return length(textbook({ n, f: rounds, rounds }).derivation);
}

const wide = { n: 100, f: 98, rounds: 98 };
const wideChain = textbook(wide);
const wideLength = length(wideChain.derivation);

test('for n = 100 and f = 98 the length has 192 digits, or 637 bits, and the end is α^n', () => {
  expect([wideLength.toString().length, wideLength.toString(2).length]).toEqual([192, 637]);
  expect(new Walk(wideChain, wideLength).current.execution).toEqual(x('1'.repeat(100)));
});

law([fc.bigInt(0n, wideLength - 4n)], {
  numRuns: 20,
  examples: [[0n], [123456789012345678901234567890n], [wideLength - 4n]],
})('for n = 100 and f = 98, links at random positions are valid', (from) => {
  expectLinksFrom(wideChain, from, 4);
});

test.each([
  ['0000 p0@2 p1@2', '0000 p0@1- p1@2'],
  ['0000 p0@2 p1@2-p3', '0000 p0@1- p1@2-p3'],
  ['0000 p0@2-p3 p1@2', '0000 p0@2-p3 p1@1-'],
  ['00000 p0@3 p1@3 p2@2', '00000 p0@2- p1@3 p2@1-'],
  ['0000 p0@2-p1 p1@2-p2', '0000 p0@2-p1 p1@2-p2'],
  ['0000 p0@1 p1@1', '0000 p0@1 p1@1'],
  ['0000 p0@2', '0000 p0@2'],
  ['0000 p0@1 p1@2', '0000 p0@1 p1@2'],
])('with one crash per round, %s is rewritten as %s', (written, told) => {
  expect(formatExecution(onePerRound(x(written)))).toBe(told);
});

const SIZES = [
  [3, 1, 1],
  [4, 2, 2],
  [5, 2, 1],
  [5, 3, 3],
  [6, 3, 2],
  ...largest([6, 4, 4]),
] as const;

describe.each(SIZES)('the textbook chain for n=%i, f=%i, %i rounds', (n, f, rounds) => {
  test('is valid in the model in which no two processes crash in the same round', () => {
    const model = { n, f, rounds, failures: 'one-per-round' } as const;
    const chain = textbook(model);
    expect(check(model, stepsFrom(chain), 'bound')).toMatchObject({
      kind: 'accepted',
      claim: 'bound',
      links: Number(length(chain.derivation)),
    });
  });

  test('gives correct processes the same views with one crash per round as with several', () => {
    const model = { n, f, rounds };
    const [plain, told] = [
      new Walk(textbook(model)),
      new Walk(textbook({ ...model, failures: 'one-per-round' })),
    ];
    for (let i = 0; i < 400; i++) {
      const result = similarity(model, plain.current.execution, told.current.execution);
      const faulty = plain.current.execution.crashes.length;
      expect(result.kind === 'compared' && result.witnesses.length).toBe(n - faulty);
      if (!plain.next() || !told.next()) break;
    }
  });
});

slowTest('with one crash per round, sampled links of the chain for n=30, f=28 are valid', () => {
  const model = { n: 30, f: 28, rounds: 28, failures: 'one-per-round' } as const;
  const chain = textbook(model);
  for (let part = 1n; part < 40n; part++) {
    expectLinksFrom(chain, (length(chain.derivation) * part) / 40n, 5);
  }
});
