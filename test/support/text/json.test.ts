import { expect, test } from 'vitest';
import { exactNumber, jsonChunks, jsonDocument } from '../../../src/support/text/json.js';

test('an integer is written as a string if a JSON parser could round it', () => {
  const most = Number.MAX_SAFE_INTEGER;
  expect([exactNumber(7), exactNumber(7n), exactNumber(BigInt(most))]).toEqual([7, 7, most]);
  expect(exactNumber(BigInt(most) + 1n)).toBe('9007199254740992');
  expect(jsonDocument({ links: 7n })).toBe('{\n  "links": "7"\n}\n');
});

test('a streamed JSON document equals the one written all at once', () => {
  const items = [{ a: 'x\ny' }, { b: [1, { c: 2n }] }];
  const chunks = [...jsonChunks({ n: 3, model: { f: 1 } }, 'items', items)];
  expect(chunks.join('')).toBe(jsonDocument({ n: 3, model: { f: 1 }, items }));
});

test('invisible characters are escaped, and parse back to the same text', () => {
  const data = { text: 'a\u202e\u2028\u009b\u{e0001}é' };
  expect(jsonDocument(data)).toBe('{\n  "text": "a\\u202e\\u2028\\u009b\\udb40\\udc01é"\n}\n');
  expect(JSON.parse(jsonDocument(data))).toEqual(data);
});
