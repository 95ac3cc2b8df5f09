import { expect, test } from 'vitest';
import { count, groupedCount, ordinal, plural, range } from '../../../src/support/text/count.js';

test.each([
  [0, '0 links'],
  [1, '1 link'],
  [1n, '1 link'],
  [1234, '1234 links'],
])('a count of %s is written as "%s"', (n, words) => {
  expect(count(n, 'link')).toBe(words);
});

test('nouns get the right plural, including irregular ones', () => {
  expect(count(2, 'process')).toBe('2 processes');
  expect(count(2, 'simplex', 'simplices')).toBe('2 simplices');
  expect(plural(2, 'is', 'are')).toBe('are');
});

test('large numbers get thousands separators, and huge ones use scientific notation', () => {
  expect(groupedCount(26166, 'link')).toBe('26,166 links');
  expect(groupedCount(436n * 10n ** 189n, 'link')).toBe('4.36 · 10^191 links');
});

test('ordinals are written as first, second, third, 4th, 21st and so on', () => {
  const places = [1, 2, 3, 4, 10, 11, 12, 13, 20, 21, 22, 23, 24, 101, 111, 112, 1003];
  expect(places.map(ordinal).join(' ')).toBe(
    'first second third 4th 10th 11th 12th 13th 20th 21st 22nd 23rd 24th 101st 111th 112th 1003rd',
  );
});

test.each([
  [0, 3, 'the processes are p0 to p3'],
  [0, 1, 'the processes are p0 and p1'],
  [0, 0, 'the only process is p0'],
  [0, -1, 'there are no processes'],
])('the process range from %i to %i is described as "%s"', (first, last, words) => {
  expect(range('process', first, last)).toBe(words);
});

test('a range of rounds is written as "the rounds are 2 to 5", with no prefix as in "p2"', () => {
  expect(range('round', 2, 5)).toBe('the rounds are 2 to 5');
});
