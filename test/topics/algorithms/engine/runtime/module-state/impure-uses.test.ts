import { expect, test } from 'vitest';
import { impureUses } from '../../../../../../src/topics/algorithms/engine/runtime/module-state/impure-uses.js';

test.each([
  ['Math.min(a, b) + Math.PI', []],
  ['const { min, max: most } = Math', []],
  ["Math['floor'](a); typeof Math", []],
  ['({ Math: 1 }).other', []],
  ['Math.random()', ['Math.random']],
  ["Math?.['random']()", ['Math.random']],
  ['const { floor, random: draw } = Math', ['Math.random']],
  ['globalThis.Math.random()', ['Math.random']],
  ['const { min, ...others } = Math', ['Math']],
  ['const { [name]: draw } = Math', ['Math']],
  ['Math[name]()', ['Math']],
  ['const M = Math', ['Math']],
  ['pick(Math)', ['Math']],
  ['return { Math }', ['Math']],
])('the impure uses of Math in `%s` are %j', (code, uses) => {
  expect(impureUses(`() => { ${code} }`, 'Math', Math)).toEqual(uses);
});

test.each([
  ['new Date(a); Date.UTC(2000); a instanceof Date', []],
  ['const { parse } = Date', []],
  ['const { now } = Date', ['Date.now']],
  ['new Date()', ['new Date']],
  ['new Date(...parts)', ['new Date']],
  ['Date()', ['Date']],
  ['Reflect.construct(Date, [])', ['Date']],
])('the impure uses of Date in `%s` are %j', (code, uses) => {
  expect(impureUses(`() => { ${code} }`, 'Date', Date)).toEqual(uses);
});
