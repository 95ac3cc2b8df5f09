import fc from 'fast-check';
import { expect, test } from 'vitest';
import { SplitStretchCheck } from '../../../../src/proof/check/parallel/split-stretch-check.js';
import type { StretchTask } from '../../../../src/proof/check/parallel/task.js';
import { StretchCheck } from '../../../../src/proof/check/shard/stretch-check.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { draws, law } from '../../../law.js';
import { localPool } from './pool.js';

const model = { n: 4, f: 2, rounds: 2 };
const chain = textbook(model);
const WHOLE: StretchTask = { kind: 'stretch', strategy: 'textbook', model, from: 0n, to: 148n };

law([fc.bigInt(0n, 70n), fc.bigInt(80n, 148n), fc.nat(9), fc.integer({ min: 1, max: 60 })], {
  numRuns: draws(100),
})(
  'after each task, a parallel check has the same state as a sequential check at that link',
  async (from, to, first, size) => {
    const plain = new StretchCheck(chain, { from, to });
    plain.advance(first);
    const task = { ...WHOLE, from, to };
    const split = new SplitStretchCheck(task, plain.known, localPool(), BigInt(size));
    while (plain.left > 0n) {
      expect(await split.advance()).toBe(plain.advance(size));
      expect([split.known, split.left]).toEqual([plain.known, plain.left]);
    }
  },
);

/** Changes the results of all tasks but the first. */
async function advanceTwice(change: object) {
  const pool = localPool();
  const { run } = pool;
  pool.run = async (task) => {
    const isFirst = pool.results.length === 0;
    return { ...(await run(task))!, ...(!isFirst && change) };
  };
  const known = new StretchCheck(chain, WHOLE).known;
  const split = new SplitStretchCheck(WHOLE, known, pool, 10n);
  return (await split.advance()) ?? split.advance();
}

test('a parallel check numbers a rejected link within the whole range, not its task', async () => {
  expect(await advanceTwice({ kind: 'rejected', index: 3 })).toMatchObject({ index: 13 });
});

test('joining two ranges throws if the second does not start where the first ends', async () => {
  const start = { inputs: [1, 1, 1, 1], crashes: [] };
  await expect(advanceTwice({ start })).rejects.toThrow('does not begin where');
});
