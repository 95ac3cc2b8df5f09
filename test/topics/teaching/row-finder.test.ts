import { expect, test } from 'vitest';
import { mayBeSameName } from '../../../src/topics/teaching/gradebook/regrade/row-finder.js';

test.each([
  ['Иван Петров', 'Ольга Смирнова'],
  ['张伟', '李娜'],
])('%s and %s are different students, although neither has an ASCII letter', (first, second) => {
  expect(mayBeSameName(first, second)).toBe(false);
});

test.each([
  ['Иван', 'Иван Петров'],
  ['张 伟', '张伟'],
  ['??', '张伟'],
  ['Ð›ÐµÐ²', 'Лев'],
  ['MГјller', 'Müller'],
])('%s may be a short or garbled form of %s', (first, second) => {
  expect(mayBeSameName(first, second)).toBe(true);
});
