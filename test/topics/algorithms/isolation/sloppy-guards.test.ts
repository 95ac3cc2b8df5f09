import { expect, test } from 'vitest';
import { withSloppyGuards } from '../../../../src/topics/algorithms/isolation/load/sloppy-guards.js';

const WRITES = [
  'm.x = 2',
  'm["y"] ??= 2',
  'm.x++',
  'delete m.x',
  'delete m?.x',
  '[m.x] = [2]',
  '[m.x = 2] = []',
  '[...m.x] = [2]',
  '({ a: m.x } = { a: 2 })',
  '({ ...m.x } = { a: 2 })',
  'for (m.x of [2]);',
  'for (m.x in { a: 2 });',
  'with (m) x = 2',
  '(0, m).x = 2',
  '({ m }.m.x = 2)',
  'const first = 0\nm.x = 2',
  '({ write() { this.x = 2; } }).write.call(m)',
];

function after(code: string, message: object): object {
  new Function('m', code)(message);
  return message;
}

test.each(WRITES)('%s changes an ordinary object as it does without guards', (code) => {
  const expected = after(code, { x: 1 });
  expect(expected).not.toEqual({ x: 1 });
  expect(after(withSloppyGuards(code), { x: 1 })).toEqual(expected);
});

test.each(WRITES)('%s throws for a frozen message', (code) => {
  expect(() => after(withSloppyGuards(code), Object.freeze({ x: 1 }))).toThrow(
    /read only|not extensible|Cannot delete/,
  );
});

test('the fields of a sealed object can still be written', () => {
  expect(after(withSloppyGuards('m.x += 1'), Object.seal({ x: 1 }))).toEqual({ x: 2 });
});

test('a function that is called without an object cannot write to the global object', () => {
  const code = withSloppyGuards('function note() { this.board = 1; }\nnote();');
  expect(() => after(code, {})).toThrow('"this" is the global object');
});

test('strict code is left as it is', () => {
  const code = 'class A { set() { this.x = 1; } }\nfunction f(m) { "use strict"; m.x = 1; }';
  expect(withSloppyGuards(code)).toBe(code);
});
