import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isBlank, isSpace } from '../../../src/support/input/bytes.js';
import { law } from '../../law.js';

function isJson(text: string): boolean {
  try {
    return JSON.parse(text) === 1;
  } catch {
    return false;
  }
}

test('isSpace accepts exactly the whitespace characters of JSON', () => {
  for (let byte = 0; byte < 128; byte++)
    expect(isSpace(byte)).toBe(isJson(`${String.fromCharCode(byte)}1`));
});

law([fc.string({ unit: fc.constantFrom(' ', '\t', '\n', '\r', 'a'), maxLength: 4 })])(
  'isBlank is true exactly for text that contains only whitespace',
  (text) => {
    expect(isBlank(Buffer.from(text))).toBe(text.trim() === '');
  },
);
