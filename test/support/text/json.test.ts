import { expect, test } from 'vitest';
import { exactNumber, jsonDocument } from '../../../src/support/text/json.js';

test('an integer is written as a string if a JSON parser could round it', () => {
  const most = Number.MAX_SAFE_INTEGER;
  expect([exactNumber(7), exactNumber(7n), exactNumber(BigInt(most))]).toEqual([7, 7, most]);
  expect(exactNumber(BigInt(most) + 1n)).toBe('9007199254740992');
  expect(jsonDocument({ links: 7n })).toBe('{\n  "links": "7"\n}\n');
});

test('invisible characters are escaped, and parse back to the same text', () => {
  const data = { text: 'a\u202e\u2028\u009b\u{e0001}é' };
  expect(jsonDocument(data)).toBe('{\n  "text": "a\\u202e\\u2028\\u009b\\udb40\\udc01é"\n}\n');
  expect(JSON.parse(jsonDocument(data))).toEqual(data);
});
