import { expect, test } from 'vitest';
import { list, processNames } from '../../../src/support/text/list.js';

test.each([
  [[], ''],
  [['p1'], 'p1'],
  [['p1', 'p2'], 'p1 and p2'],
  [['p1', 'p2', 'p3'], 'p1, p2 and p3'],
])('the names %j are listed as "%s"', (names, words) => {
  expect(list(names)).toBe(words);
});

test('alternatives are joined with "or"', () => {
  expect(list(['p1', 'p2', 'p3'], 'or')).toBe('p1, p2 or p3');
});

test.each([
  [[], ''],
  [[3], 'p3'],
  [[1, 0], 'p0 and p1'],
  [[7, 0, 1, 2, 3, 5, 6], 'p0–p3 and p5–p7'],
  [[9, 4, 0, 1, 2], 'p0–p2, p4 and p9'],
])('the processes %j are listed as %j', (processes, names) => {
  expect(processNames(processes, {})).toBe(names);
});
