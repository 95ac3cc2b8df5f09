import nodeAssert from 'node:assert';
import { inspect, isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { expect } from 'vitest';
import { assertModule } from '../../../../src/topics/algorithms/isolation/load/assert.js';
import { draws, law, premise, slowTest } from '../../../law.js';

const ASSERTIONS = [
  'equal',
  'notEqual',
  'strictEqual',
  'notStrictEqual',
  'deepEqual',
  'notDeepEqual',
  'deepStrictEqual',
  'notDeepStrictEqual',
];
const FAILURE = new Error('the assertion failed');

function passedBy(module: object, a: unknown, b: unknown): readonly string[] {
  return ASSERTIONS.filter((name) => {
    try {
      Reflect.get(module, name)(a, b, FAILURE);
      return true;
    } catch (error) {
      if (error !== FAILURE) throw error;
      return false;
    }
  });
}

function expectAgreement(a: unknown, b: unknown): void {
  const ours = ['node:assert', 'node:assert/strict'].map((it) => passedBy(assertModule(it)!, a, b));
  expect(ours, inspect([a, b])).toEqual(
    [nodeAssert, nodeAssert.strict].map((it) => passedBy(it, a, b)),
  );
}

class Vote {
  value = 1;
}

function cycle(value: number): object {
  const node = { value };
  return Object.assign(node, { next: node });
}

// Node 20, 22 and 24 disagree about what is loosely equal to `[null]`, so it is left out.
const examples = (): readonly unknown[] => [
  ...[0, -0, 1, 1n, '1', '', true, null, undefined, Number.NaN, cycle],
  ...[[], new Array(1), [undefined], [0], [-0], [1], ['1'], [Number.NaN], { 0: 1 }],
  ...[{}, { value: undefined }, { value: 1 }, new Vote(), { [Symbol.for('key')]: 1 }],
  ...[new Set([1]), new Set(['1']), new Set([[1, 1]]), new Map([[1, 1]]), new Map([[1, '1']])],
  ...[new Set([[0], [0], [1]]), new Set([[0], [1], [1]]), cycle(0), cycle(1)],
  ...[new Date(0), new Date(1), /a/, /a/g, new Error('a'), new Error('b'), Object(0), Object(1)],
  ...[Uint8Array.of(1), Int8Array.of(1), Uint8Array.of(0).buffer, Uint8Array.of(1).buffer],
];

slowTest('a page’s equality assertions agree with Node’s on pairs of values of every kind', () => {
  for (const a of examples()) for (const b of examples()) expectAgreement(a, b);
});

type Pair = readonly [unknown, unknown];
type Build = (parts: readonly unknown[]) => unknown;

const CONTAINERS: readonly Build[] = [
  (parts) => parts,
  (parts) => ({ ...parts }),
  (parts) => new Set(parts),
  (parts) => new Map(parts.map((it) => [it, 1])),
  (parts) => new Map(parts.map((it) => [['key'], it])),
];
// No two leaves are loosely equal: in a set, Node pairs such members differently in each version.
const leaf = fc.constantFrom(0, 1, 'a');

/** Two values of the same shape, which may differ in their leaves and the order of their parts. */
function nearCopies(depth: number): fc.Arbitrary<Pair> {
  const leaves = fc.oneof(fc.clone(leaf, 2), fc.tuple(leaf, leaf));
  if (depth === 0) return leaves;
  const parts = fc.array(fc.oneof(leaves, nearCopies(depth - 1)), { maxLength: 3 });
  return fc
    .tuple(fc.constantFrom(...CONTAINERS), parts, fc.boolean())
    .map(([build, pairs, isReversed]) => [
      build(pairs.map(([a]) => a)),
      build((isReversed ? pairs.toReversed() : pairs).map(([, b]) => b)),
    ]);
}

law([nearCopies(3)], { numRuns: draws(1000) })(
  'a page’s equality assertions agree with Node’s on nested arrays, objects, sets and maps',
  ([a, b]) => {
    premise(a instanceof Set && [...a].some(Array.isArray) && isDeepStrictEqual(a, b));
    expectAgreement(a, b);
  },
);
