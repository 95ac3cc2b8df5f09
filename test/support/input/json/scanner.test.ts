import fc from 'fast-check';
import { expect } from 'vitest';
import { JsonScanner } from '../../../../src/support/input/json/scanner.js';
import { law } from '../../../law.js';

/** The tokens that the scanner should stop at, where a string is its closing quote. */
function tokensOf(value: unknown, depth: number, maxDepth: number): string {
  if (typeof value !== 'object' || value === null) {
    return typeof value === 'string' && depth <= maxDepth ? '"' : '';
  }
  if (depth >= maxDepth) {
    return '';
  }
  const items = Object.values(value).map((item) => tokensOf(item, depth + 1, maxDepth));
  return Array.isArray(value)
    ? `[${items.join(',')}]`
    : `{${items.map((item) => `":${item}`).join(',')}}`;
}

function scanned(json: string, chunkSize: number, scanner: JsonScanner): string {
  const bytes = Buffer.from(json);
  let tokens = '';
  for (let start = 0; start < bytes.length; start += chunkSize) {
    const chunk = bytes.subarray(start, start + chunkSize);
    for (let at = scanner.next(chunk, 0); at < chunk.length; at = scanner.next(chunk, at + 1)) {
      tokens += chunk.toString('latin1', at, at + 1);
    }
  }
  return tokens;
}

const stringUnit = fc.constantFrom(...'a"\\[]{},:\n');
const chunkSize = fc.integer({ min: 1, max: 9 });

law([fc.jsonValue({ stringUnit }), chunkSize, fc.integer({ min: 1, max: 4 })])(
  'the scanner finds the same tokens as a walk over the value, wherever the chunks end',
  (value, size, maxDepth) => {
    const tokens = scanned(JSON.stringify(value), size, new JsonScanner(maxDepth));
    expect(tokens).toBe(tokensOf(value, 0, maxDepth));
  },
);

law([fc.string({ unit: stringUnit }), chunkSize])(
  'the scanner remembers the last key of the outermost object',
  (key, size) => {
    const scanner = new JsonScanner(1);
    scanned(`{"first":1,${JSON.stringify(key)}:["inner"]}`, size, scanner);
    expect(scanner.lastString).toBe(key);
  },
);
