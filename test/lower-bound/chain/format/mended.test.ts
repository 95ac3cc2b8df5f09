import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { unexpected } from '../../../../src/lower-bound/chain/format/syntax-hint.js';
import { formatExecution, parseExecution } from '../../../../src/lower-bound/chain/notation.js';
import { OMISSION_SIGNS } from '../../../../src/lower-bound/failures/omissions.js';
import { anExecution } from '../../../arbitraries.js';
import { law } from '../../../law.js';

/** Ways in which people write an execution that the notation does not know. */
const HABITS: Readonly<Record<string, (text: string) => string>> = {
  'processes without p': (text) => text.replaceAll('p', ''),
  'capital letters': (text) => text.toUpperCase(),
  'an index': (text) => text.replace(/p(\d)/g, 'p_$1'),
  'a comma before each crash': (text) => text.replaceAll(' ', ', '),
  'a semicolon before each crash': (text) => text.replaceAll(' ', ';'),
  'nothing after the inputs': (text) => text.replace(' ', ''),
  'spaces around signs': (text) => text.replace(/([@!?]|[:-](?=p))/g, ' $1 '),
  'spaces after commas': (text) => text.replaceAll(',', ', '),
  'a sign before each receiver': (text) => text.replace(/,/g, '-'),
  'and between receivers': (text) => text.replaceAll(',', ' and '),
  braces: (text) => text.replace(/([:-])([p\d,]+)/g, '$1{$2}'),
  'inputs as a tuple': (text) => text.replace(/^\d+/, (inputs) => `(${[...inputs].join(',')})`),
  'a name': (text) => `α^0 = ${text}`,
  'a name in letters': (text) => `E1: ${text}`,
  'a number': (text) => `1. ${text}`,
  'a full stop': (text) => `${text}.`,
  'long dashes': (text) => text.replaceAll('-', '–'),
  'the word round': (text) => text.replace(/([@!?])/g, '$1round '),
};

/** The hint for an execution that cannot be read; undefined if it can. */
function hintFor(text: string, line = text): string | undefined {
  const notation = parseExecution(text, line.length - text.length);
  if (notation.kind === 'parsed' || notation.fault.kind === 'execution') return undefined;
  const { column } = notation.fault;
  return unexpected(notation.fault, line, { line: 1, column }, 'no idea').hint;
}

describe('what to write instead of an execution that cannot be read', () => {
  const models = fc.integer({ min: 2, max: 6 }).map((n) => {
    return { n, f: n, rounds: 3, failures: 'general-omission' } as const;
  });
  for (const [habit, write] of Object.entries(HABITS))
    law([models.chain(anExecution)])(`is the execution that was meant, with ${habit}`, (meant) => {
      const right = formatExecution(meant);
      expect([undefined, `write "${right}"`]).toContain(hintFor(write(right)));
    });

  test.each([
    ['~1 000 0@1-2', '000 p0@1-p2'],
    ['000, p0@1-p2', '000 p0@1-p2'],
    ['α^0 = 000', '000'],
    ['000 p0@1-p1 and p2', '000 p0@1-p1,p2'],
    ['000 p0@1-p1p2', '000 p0@1-p1,p2'],
    ['000 p0@1-p1/p2', '000 p0@1-p1,p2'],
    ['[0 0 0] p0@1', '000 p0@1'],
  ])('%s: %s', (written, meant) => {
    expect(hintFor(written)).toBe(`write "${meant}"`);
  });

  test.each([
    ['1 000 0@1-2', '~1 000 0@1-2', '~p1 000 p0@1-p2'],
    [': 000 p0@1', '~p1: 000 p0@1', '~p1 000 p0@1'],
  ])('in a line of a chain with its witness: %s', (execution, line, meant) => {
    expect(hintFor(execution, line)).toBe(`write "${meant}"`);
  });

  test.each(['p0@1-p2', '000 p0', '000 crash', '000 p0@1-p2 p1'])(
    'is left to the writer where it can only be guessed: %s',
    (text) => expect(hintFor(text)).toBe('no idea'),
  );

  test.each(Object.values(OMISSION_SIGNS))('is found with the sign %s', (sign) => {
    expect(hintFor(`000 p0 ${sign} 1 - 1`)).toBe(`write "000 p0${sign}1-p1"`);
    expect(hintFor(`000 p0${sign}1-p1, p1${sign}1`)).toBe(`write "000 p0${sign}1-p1 p1${sign}1"`);
  });

  test('is not looked for in a very long line', () => {
    expect(hintFor(`000 p0 @1${' '.repeat(1e6)}x`)).toBe('no idea');
  });
});
