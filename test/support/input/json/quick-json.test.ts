import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseQuickly } from '../../../../src/support/input/json/quick-json.js';
import {
  firstFault,
  parseWithEscapedKeys,
} from '../../../../src/support/input/json/strict-json.js';
import { draws, law, premise } from '../../../law.js';

const LIMIT = 1 << 16;
const quickly = (text: string) => parseQuickly(Buffer.from(text), LIMIT);

/** The value of a text; undefined if it is not JSON, or gives a key twice. */
const located = (text: string) =>
  firstFault(text, LIMIT) === undefined ? parseWithEscapedKeys(text) : undefined;

/** JSON, with a few characters put in the place of others. */
const damaged = fc
  .tuple(
    fc.json({ maxDepth: 3 }),
    fc.array(fc.tuple(fc.nat(), fc.constantFrom(...'{}[]:,"\\ 0a')), { maxLength: 2 }),
  )
  .map(([json, changes]) =>
    changes.reduce(
      (text, [place, put]) =>
        text.slice(0, place % text.length) + put + text.slice((place % text.length) + 1),
      json,
    ),
  );

law([damaged], { numRuns: draws(3000) })('the fast parser agrees with the full parser', (text) => {
  const value = quickly(text);
  if (premise(value !== undefined)) expect(value).toEqual(located(text));
});

const keys = fc.constantFrom('a', 'b', 'a:b', '\\u0061', '\\"', '\\\\');
const json: fc.Arbitrary<string> = fc.letrec<{ value: string }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom('1', 'null', '"a:b"', '"\\""', '"\\\\"', '":\\":"', '""'),
    fc.array(tie('value'), { maxLength: 3 }).map((items) => `[${items.join(', ')}]`),
    fc
      .array(fc.tuple(keys, tie('value')), { maxLength: 3 })
      .map((members) => `{${members.map(([key, value]) => `"${key}" : ${value}`).join(',')}}`),
  ),
})).value;

law([json], { numRuns: draws(2000) })(
  'the fast parser gives up only on duplicate or escaped keys',
  (text) => {
    const value = quickly(text);
    const hasEscapedKey = /"\\(?:["\\]|u0061)" :/.test(text);
    if (value !== undefined || !hasEscapedKey) expect(value).toEqual(located(text));
  },
);

test.each([
  ['a key is given twice', '{"a":1,"a":1}'],
  ['a key is given twice in two spellings', '{"a":1,"\\u0061":1}'],
  ['a nested key is given twice', '{"a":[{"b":1,"b":2}]}'],
  ['a key has a backslash', '{"a":{"\\\\":1}}'],
  ['it is cut off', '{'],
  ['it is empty', ''],
  ['it starts with a byte-order mark', '\ufeff{}'],
  ['it has too many values', JSON.stringify(Array(LIMIT + 1).fill(0))],
])('the fast parser returns undefined for a text if %s', (_, text) => {
  expect(quickly(text)).toBeUndefined();
});

test('the fast parser accepts a text with exactly the maximum number of values', () => {
  expect(quickly(JSON.stringify(Array(LIMIT).fill(0)))).toHaveLength(LIMIT);
});

test('the fast parser returns undefined for invalid UTF-8', () => {
  expect(parseQuickly(Buffer.from('22ff22', 'hex'), LIMIT)).toBeUndefined();
});

test('deep nesting does not overflow the stack', () => {
  expect(quickly('['.repeat(30_000) + ']'.repeat(30_000))).toBeInstanceOf(Array);
});
