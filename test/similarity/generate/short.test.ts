import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import { Walk } from '../../../src/similarity/chain/chain.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { short } from '../../../src/similarity/generate/short/short.js';
import { bestSplit } from '../../../src/similarity/generate/short/split.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { expectLinksFrom } from '../../kernel/chain/judged.js';
import { draws, law, slowTest } from '../../law.js';
import { x } from '../../notation.js';
import { sizes } from '../chain/sizes.js';

const lengthOf = (n: number, f: number, rounds: number): bigint =>
  length(short({ n, f, rounds }).derivation);

test.each(sizes(8))(
  'the chain of $n processes, $f failures and $rounds rounds is shorter than the textbook’s',
  (model) => {
    const longest = length(textbook(model).derivation);
    expect(lengthOf(model.n, model.f, model.rounds)).toBeLessThanOrEqual(longest);
    if (model.n > 2) expect(lengthOf(model.n, model.f, model.rounds)).toBeLessThan(longest);
  },
);

test.each(sizes(9).filter(({ n, f, rounds }) => f < n && rounds > 0))(
  'raising f from $f by one never lengthens the chain for $n processes and $rounds rounds',
  ({ n, f, rounds }) => {
    expect(lengthOf(n, f + 1, rounds)).toBeLessThanOrEqual(lengthOf(n, f, rounds));
  },
);

/** Found by searching the whole similarity graph, breadth first. */
test.each([
  [1, 1, 3, [8n, 9n, 11n, 13n, 15n, 17n]],
  [2, 1, 3, [8n, 6n, 7n, 7n, 9n, 9n]],
  [3, 1, 4, [6n, 6n, 6n, 7n]],
  [4, 1, 5, [6n, 6n]],
  [2, 2, 5, [63n, 99n]],
])('the chain for f=%i and %i rounds has minimum length from n=%i', (f, rounds, n, lengths) => {
  expect(lengths.map((_, i) => lengthOf(n + i, f, rounds))).toEqual(lengths);
});

test.each([
  [4, 2, 2, 50n],
  [5, 3, 2, 41n],
  [5, 3, 3, 374n],
  [6, 3, 3, 591n],
  [7, 4, 2, 35n],
  [8, 4, 4, 15539n],
] as const)(
  'the chain of %i processes, %i failures and %i rounds has %i links',
  (n, f, rounds, links) => {
    expect(lengthOf(n, f, rounds)).toBe(links);
  },
);

test.each(sizes(9).filter(({ f, rounds }) => rounds > 0 && f > 0))(
  'for $n processes, $f failures and $rounds rounds, the group sizes are valid and the ' +
    'chain length matches the formula',
  ({ n, f, rounds }) => {
    const { sizes: groups, length: links } = bestSplit(n, f, rounds);
    const silent = groups.reduce((sum, size) => sum + size, 0);
    expect([groups.length, groups.every((size) => size > 0), silent <= Math.min(f, n - 2)]).toEqual(
      [rounds, true, true],
    );
    expect([links, lengthOf(n, f, rounds)]).toEqual([formula(n, groups), formula(n, groups)]);
  },
);

/** The formula in src/similarity/generate/short/README.md, spelled out naively. */
function formula(n: number, sizes: readonly number[]): bigint {
  const rounds = sizes.length;
  const F = (k: number): number => sizes.slice(0, k).reduce((sum, size) => sum + size, 0);
  const a = F(rounds) === n - 2 ? 2 : 1;
  const s = (k: number): number => Math.ceil((n - F(k)) / sizes[k]!);
  const T = (k: number, coming: number): number => {
    if (k === rounds) return F(k) + coming < n ? 1 : 2;
    const acts = coming <= sizes[k]! ? 2 * s(k) - 3 : 2 * s(k) - 2;
    return (acts + 1) * T(k + 1, sizes[k]!) + acts * a;
  };
  const E = (k: number): number =>
    k === rounds ? 1 : E(k + 1) + (s(k) - 1) * (T(k + 1, sizes[k]!) + a);
  const m = Math.ceil(n / sizes[0]!);
  const steps = (m - 2) * T(1, sizes[0]!) + T(1, n - (m - 1) * sizes[0]!);
  return BigInt(2 * E(1) + steps + m * a - 2 * (a - 1));
}

describe('for n = 100 and f = 98', () => {
  const model: Model = { n: 100, f: 98, rounds: 98 };
  const chain = short(model);
  const links = length(chain.derivation);

  slowTest('the length has 186 digits, and the end is α^n', () => {
    expect(links.toString()).toHaveLength(186);
    const walk = new Walk(chain, links);
    expect([walk.current.execution, walk.name]).toEqual([x('1'.repeat(100)), 'α^n']);
  });

  law([fc.bigInt(1n, links)], { numRuns: draws(2), examples: [[1n], [links]] })(
    'links at random positions are valid',
    (i) => expectLinksFrom(chain, i - 1n, 1),
  );
});

test('an execution’s name lists the nested lemmas that lead to it', () => {
  const names = Array.from(
    { length: 64 },
    (_, i) => new Walk(short({ n: 5, f: 2, rounds: 2 }), BigInt(i)).name,
  );
  expect(names.slice(0, 4)).toEqual([
    'α^0',
    'p0 crashes in round 1 · p0,p1 crash in round 2',
    'p0 crashes in round 1 · lose p0→p1 in round 1',
    'p0 crashes in round 1 · p2 crashes instead of p1 in round 2',
  ]);
  expect(names.at(-1)).toBe('α^n');
});

test('short() throws for a model that has no chain', () => {
  expect(() => short({ n: 3, f: 2, rounds: 2 })).toThrow(RangeError);
});

test('the docs table gives the correct chain lengths, none below the known minimum', () => {
  const page = readFileSync(new URL('../../../docs/theory.md', import.meta.url), 'utf8');
  const rows = [
    ...page.matchAll(
      /^\| +(\d+) +\| +(\d+) +\| +(\d+) +\| +(\d[^|]*?) +\| +(\d[^|]*?) +\| +([\d,]*) *\|$/gm,
    ),
  ];
  const told = (links: bigint) =>
    links < 10n ** 15n ? links.toLocaleString('en') : `${String(links).length} digits`;
  expect(rows).toHaveLength(9);
  const data = readFileSync(new URL('../../../tools/data/shortest.csv', import.meta.url), 'utf8');
  for (const [, n, f, rounds, one, other, exact] of rows) {
    const model = { n: Number(n), f: Number(f), rounds: Number(rounds) };
    const lengths = [textbook(model), short(model)].map(({ derivation }) => length(derivation));
    expect([n, f, rounds, ...lengths.map(told)]).toEqual([n, f, rounds, one, other]);
    const [, searched = ''] = new RegExp(`^${n},${f},${rounds},(\\d+),`, 'm').exec(data) ?? [];
    expect(exact?.replace(',', '')).toBe(searched);
    if (exact) expect(Number(exact.replace(',', ''))).toBeLessThanOrEqual(Number(lengths[1]));
  }
});
