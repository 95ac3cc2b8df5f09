import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ChainPart } from '../../src/explorer/chain-part.js';
import { length } from '../../src/lower-bound/chain/derivation.js';
import { textbook } from '../../src/lower-bound/chain/textbook.js';
import { law } from '../law.js';

describe('the lemmas that contain a link', () => {
  const { derivation } = textbook({ n: 5, f: 3, rounds: 3 });
  const root = new ChainPart(derivation);
  law([fc.bigInt({ min: 1n, max: length(derivation) })])(
    'form a path from the whole chain to the link, and each is as long as its parts together',
    (link) => {
      const path = root.pathTo(link);
      expect(path.at(-1)).toMatchObject({ first: link, length: 1n });
      for (const [i, lemma] of path.slice(0, -1).entries()) {
        const parts = lemma.firsts.map((_, k) => lemma.part(k));
        expect(parts.reduce((sum, part) => sum + part.length, 0n)).toBe(lemma.length);
        expect(parts).toContain(path[i + 1]);
      }
    },
  );

  test('number fewer than 300, even if the chain’s length has 192 digits', () => {
    const long = textbook({ n: 100, f: 98, rounds: 98 }).derivation;
    const levels = new ChainPart(long).pathTo(length(long) / 3n);
    expect(levels.length).toBeLessThan(300);
    expect(Math.max(...levels.map(({ firsts }) => firsts.length))).toBeLessThanOrEqual(100);
  });
});
