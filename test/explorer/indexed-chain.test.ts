import { expect, test } from 'vitest';
import { indexChain } from '../../src/explorer/indexed-chain.js';
import { stepsFrom, Walk } from '../../src/similarity/chain/chain.js';
import { textbook } from '../../src/similarity/generate/textbook.js';

const chain = textbook({ n: 4, f: 2, rounds: 2 });
const MILESTONES = [0n, 37n, 74n, 111n, 148n].map((index, i) => ({ index, name: `α^${i}` }));

test('a generated chain’s executions can be accessed in any order', () => {
  const { at, milestones } = indexChain(chain);
  for (const index of [0n, 1n, 2n, 148n, 147n, 2n, 3n, 74n, 0n]) {
    const walk = new Walk(chain, index);
    expect(at(index)).toMatchObject({ index, ...walk.current });
  }
  expect(milestones).toEqual(MILESTONES);
});

test('an excerpt of a chain keeps its execution numbers, and names such as α^1', () => {
  const steps = [...stepsFrom(chain)];
  const { at, first, last, milestones } = indexChain(chain, 1000n);
  expect([first, last]).toEqual([1000n, 1148n]);
  expect(at(1001n)).toEqual({ index: 1001n, ...steps[1], name: undefined });
  expect(milestones).toEqual(MILESTONES.map(({ index, name }) => ({ index: index + 1000n, name })));
});
