import { expect, test } from 'vitest';
import { losesAnything, type Tally } from '../../../src/proof/fix/tally.js';

/** The tally of a text with one true statement per line, given their numbers of instances. */
function tally(...counts: readonly number[]): Tally {
  const statements = counts.map((instances, i) => ({
    line: i + 1,
    variables: 'i',
    clauses: '',
    instances,
  }));
  return { falseSigns: 0, idleSigns: 0, emptyStatements: 0, hasVariables: true, statements };
}

test('a statement below an inserted line is compared with its own earlier version', () => {
  const edited = ['first\ninserted', 'second'];
  expect(losesAnything(tally(4, 4), tally(4, 3, 4), edited)).toBe(false);
  expect(losesAnything(tally(4, 4), tally(4, 4, 3), edited)).toBe(true);
});
