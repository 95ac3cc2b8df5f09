import { expect, test } from 'vitest';
import { brokenLinkIn, compareLonger, deadEndNear } from '../../src/explorer/extra-round.js';
import { textbook } from '../../src/lower-bound/chain/generators/textbook.js';
import { ProofLevel } from '../../src/lower-bound/levels/level.js';

const partsOf = (level: ProofLevel) => Array.from({ length: level.size }, (_, i) => level.part(i));
const levelsIn = (level: ProofLevel): ProofLevel[] => [level, ...partsOf(level).flatMap(levelsIn)];

test.each([
  [3, 1],
  [4, 2],
  [5, 2],
  [5, 3],
])('for n=%d, f=%d, a level fails with an extra round exactly if a link in it does', (n, f) => {
  const turn = new ProofLevel(textbook({ n, f, rounds: f })).part(1);
  for (const level of levelsIn(turn)) {
    const broken = levelsIn(level).filter(
      (it) => it.isLink && compareLonger(it).witnesses.length === 0,
    );
    expect(brokenLinkIn(level)?.isFinal).toBe(
      broken.length === 0 ? undefined : broken.some((it) => it.faulty.length === f),
    );
    const { link, informer } = deadEndNear(level)!;
    expect(new Set([...link.faulty, informer]).size).toBe(f + 1);
  }
});

test('a proof with crashes to spare has no dead end', () => {
  expect(deadEndNear(new ProofLevel(textbook({ n: 5, f: 3, rounds: 2 })))).toBeUndefined();
});
