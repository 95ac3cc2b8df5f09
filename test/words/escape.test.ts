import { execFileSync } from 'node:child_process';
import { parse } from 'csv-parse/sync';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { csvRow, shellWord, visibleLines } from '../../src/words/escape.js';
import { unicodeText } from '../any-text.js';
import { law } from '../law.js';

law([fc.array(unicodeText(), { minLength: 2 })])(
  'a reader of CSV finds the cells again, and a terminal neither a formula nor a command',
  (cells) => {
    const row = csvRow(cells);
    const [found] = parse(row, { relax_column_count: true });
    const shown = cells.map(visibleLines);
    expect(found).toEqual(shown.map((it) => (/^\s*[=+\-@]/.test(it) ? `'${it}` : it)));
    expect(row).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f]/);
  },
);

test('numbers stay numbers', () => {
  expect(csvRow([-1, 2.5])).toBe('-1,2.5\n');
});

test.each([
  ['./mine.ts', './mine.ts'],
  ['0000 p0@1-p3', "'0000 p0@1-p3'"],
  ["it's", "'it'\\''s'"],
  ['a\nb', "$'a\\012b'"],
])('%j is written %s', (text, word) => {
  expect(shellWord(text)).toBe(word);
});

test('a shell reads every text back, and it stays on one line', () => {
  const character = fc.constantFrom(...'a"\'\\$`*~#! \n\t\r\u001b\u202e\u2028é😀');
  const texts = fc.sample(fc.string({ unit: character, minLength: 1 }), { numRuns: 200, seed: 1 });
  const line = texts.map(shellWord).join(' ');
  expect(line).not.toMatch(/[\n\r\u001b\u202e\u2028]/);
  const read = execFileSync('bash', ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8' });
  expect(read.split('\0').slice(0, -1)).toEqual(texts);
});
