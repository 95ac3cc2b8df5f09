import fc from 'fast-check';
import stringWidth from 'fast-string-width';
import { expect, test } from 'vitest';
import { renderExcerpt } from '../../src/report/excerpt.js';
import { PLAIN } from '../../src/report/style.js';
import { slowLaw } from '../law.js';

function excerpt(lines: readonly string[], column: number): string[] {
  const at = { line: lines.length, column };
  return renderExcerpt(at, (line) => lines[line - 1], PLAIN)!.split('\n');
}

test('a source excerpt underlines the offending token and right-aligns its line numbers', () => {
  const lines = [...Array<string>(9).fill('000'), '~p1 100'];
  expect(excerpt(lines, 2)).toEqual(['   9 │ 000', '  10 │ ~p1 100', '     │  ^^']);
});

test('a source excerpt underlines the whole JSON string that an error points at', () => {
  expect(excerpt(['{"a b":1}'], 2)).toEqual(['  1 │ {"a b":1}', '    │  ^^^^^']);
});

test('a source excerpt points just past the end of an incomplete line', () => {
  expect(excerpt(['p0@'], 4)).toEqual(['  1 │ p0@', '    │    ^']);
});

test('a source excerpt makes control characters visible', () => {
  expect(excerpt(['\x1b[2J x'], 6)).toEqual(['  1 │ ␛[2J x', '    │      ^']);
});

const filler = fc
  .array(fc.constantFrom('a', ' ', '\t', '漢', '😀', 'e\u0301', '\x07'), { size: 'large' })
  .map((characters) => characters.join(''));

slowLaw([filler, filler])(
  'an excerpt’s caret is aligned and within 100 columns',
  (before, after) => {
    const [line = '', carets = ''] = excerpt([`${before}X${after}`], before.length + 1);
    expect(stringWidth(line.slice(0, line.indexOf('X')))).toBe(carets.indexOf('^'));
    expect(Math.max(stringWidth(line), carets.length)).toBeLessThanOrEqual(100);
  },
);
