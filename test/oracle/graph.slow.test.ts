import { expect, test } from 'vitest';
import { IS_THOROUGH } from '../law.js';
import { FIGURES, figuresOf } from './graph.js';

/** Brute force takes seconds for the larger ones. */
test.each(FIGURES.filter(([n, f, rounds]) => IS_THOROUGH || n + f + rounds < 8))(
  'the similarity graph of (%i,%i,%i) has the recorded statistics',
  (n, f, rounds, figures) => {
    expect(figuresOf({ n, f, rounds })).toMatchObject(figures);
  },
);

/**
 * The existence theorem at its edge: rounds ≤ min(f, n−2), or no rounds at all and a second process
 * to see it.
 */
test.each([
  [1, 0, 0, false],
  [1, 1, 1, false],
  [2, 0, 0, true],
  [2, 1, 0, true],
  [2, 1, 1, false],
  [2, 2, 1, false],
  [2, 2, 2, false],
  [3, 1, 0, true],
  [3, 0, 1, false],
  [3, 1, 1, true],
  [3, 3, 1, true],
  [3, 3, 2, false],
  [4, 1, 2, false],
])(
  'with (n, f, rounds) = (%i,%i,%i), a chain from α^0 to α^n exists: %s',
  (n, f, rounds, exists) => {
    expect(figuresOf({ n, f, rounds }).shortest !== undefined).toBe(exists);
  },
);
