import { expect, test } from 'vitest';
import {
  mayBeSameName,
  RowFinder,
} from '../../../src/topics/teaching/gradebook/regrade/row-finder.js';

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

test("a row with one student's name and another's identifier matches neither", () => {
  const ada = { identifier: '1', name: 'Ada Stone' };
  const bob = { identifier: '2', name: 'Bob Stone' };
  const students = new RowFinder([ada, bob], (student) => student);
  expect(students.find({ identifier: '2', name: 'Robert Stone' })).toBe(bob);
  expect(students.find({ identifier: '2', name: 'Ada Stone' })).toBeUndefined();
});
