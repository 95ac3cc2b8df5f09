import fc from 'fast-check';
import { expect, test } from 'vitest';
import { at, stepsFrom, Walk } from '../../../src/similarity/chain/chain.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { draws, law } from '../../law.js';
import { provable } from './sizes.js';

const long = textbook({ n: 7, f: 5, rounds: 5 });

law([fc.bigInt(0n, length(long.derivation) - 50n)], { numRuns: draws(100) })(
  'a walk started at any index matches a walk that reaches that index step by step',
  (i) => {
    const walk = new Walk(long, i);
    for (let j = i; j < i + 50n; j++) {
      const fresh = new Walk(long, j);
      expect(walk.current).toEqual(fresh.current);
      expect(walk.name).toBe(fresh.name);
      walk.next();
    }
  },
);

test.each(provable(4))(
  'with $n processes and $rounds rounds, iterating from any index gives the rest of the chain',
  (model) => {
    const chain = textbook(model);
    const names = [...namesFrom(chain, 0n)];
    const steps = [...stepsFrom(chain)];
    for (const i of [...steps.keys()]) {
      expect([...stepsFrom(chain, BigInt(i))]).toEqual(steps.slice(i));
      expect([...namesFrom(chain, BigInt(i))]).toEqual(names.slice(i));
    }
  },
);

test('next() at the end of the chain returns undefined and does not move the walk', () => {
  const walk = new Walk(textbook({ n: 3, f: 1, rounds: 1 }), 15n);
  const { current, name } = walk;
  expect([walk.next(), walk.next()]).toEqual([undefined, undefined]);
  expect(walk.current).toBe(current);
  expect(walk.name).toBe(name);
});

test('consecutive executions share their unchanged inputs and crash objects', () => {
  const walk = new Walk(textbook({ n: 4, f: 2, rounds: 2 }), 20n);
  const before = walk.current.execution;
  const after = walk.next()!.execution;
  expect(after.inputs).toBe(before.inputs);
  expect(
    after.crashes.filter((crash) => before.crashes.includes(crash)).length,
  ).toBeGreaterThanOrEqual(before.crashes.length - 1);
});

test('an index before the start or after the end of the chain throws', () => {
  const chain = textbook({ n: 3, f: 1, rounds: 1 });
  expect(() => at(chain, -1n)).toThrow(RangeError);
  expect(() => at(chain, 16n)).toThrow('execution 16 of a chain of 15 links');
});

function* namesFrom(chain: typeof long, from: bigint): Generator<string> {
  const walk = new Walk(chain, from);
  do yield walk.name;
  while (walk.next() !== undefined);
}
