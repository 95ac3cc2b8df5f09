import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { levelsTo } from '../../../src/explorer/views/nested-lengths.js';
import { length } from '../../../src/lower-bound/chain/derivation.js';
import { textbook } from '../../../src/lower-bound/chain/textbook.js';
import { law } from '../../law.js';

describe('the lemmas around a link', () => {
  const { derivation } = textbook({ n: 5, f: 3, rounds: 3 });
  law([fc.bigInt({ min: 1n, max: length(derivation) })])(
    'lead from the whole chain down to this link, each as long as its parts',
    (link) => {
      const levels = levelsTo(derivation, link);
      expect(levels[0]!.length).toBe(length(derivation));
      for (const [i, { length: whole, parts, opened }] of levels.entries()) {
        expect(parts.reduce((sum, part) => sum + part.length, 0n)).toBe(whole);
        const part = parts[opened]!;
        expect(link >= part.first && link < part.first + part.length).toBe(true);
        expect(part.length).toBe(levels[i + 1]?.length ?? 1n);
      }
    },
  );

  test('are few, even where the chain has 192 digits', () => {
    const long = textbook({ n: 100, f: 98, rounds: 98 }).derivation;
    const levels = levelsTo(long, length(long) / 3n);
    expect(levels.length).toBeLessThan(300);
    expect(Math.max(...levels.map(({ parts }) => parts.length))).toBeLessThanOrEqual(100);
  });
});
