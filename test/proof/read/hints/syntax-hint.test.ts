import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { OMISSION_SIGNS } from '../../../../src/model/failures/omissions.js';
import { formatExecution, parseExecution } from '../../../../src/model/notation/notation.js';
import { unexpected } from '../../../../src/proof/read/hints/syntax-hint.js';
import { sameview } from '../../../app/cli/sameview.js';
import { anExecution } from '../../../arbitraries.js';
import { draws, law } from '../../../law.js';

/** A line that follows the execution 000, the column of its error, and the message. */
const SLIPS: readonly (readonly [line: string, column: number, message: string])[] = [
  ['∼p1 000 p0@1-p2', 1, '∼ is a tilde operator (U+223C); replace it with ~'],
  ['˜p1 000 p0@1-p2', 1, '˜ is a small tilde (U+02DC); replace it with ~'],
  ['～p1 000 p0@1-p2', 1, '～ is a full-width character (U+FF5E); replace it with ~'],
  ['~p1 000 p0@1–p2', 13, '– is an en dash (U+2013); replace it with -'],
  ['~p1 000 p0@1−p2', 13, '− is a minus sign (U+2212); replace it with -'],
  ['~p1 000\u00a0p0@1-p2', 8, 'found a non-breaking space (U+00A0); replace it with a space'],
  ['~p1 000\u200b p0@1-p2', 8, 'found a zero-width space (U+200B); delete it'],
  ['~p₁ 000 p0@1-p2', 3, '₁ is a subscript (U+2081); replace it with 1'],
  ['~p1 000 p₀@1-p2', 10, '₀ is a subscript (U+2080); replace it with 0'],
  ['~р1 000 p0@1-p2', 2, 'р is a Cyrillic letter (U+0440); replace it with p'],
  ['~P12 000 p0@1-p2', 2, 'P12 must be lower case: p12'],
  ['~p1 000 P0@1-p2', 9, 'P0 must be lower case: p0'],
  ['~p_{12} 000 p0@1-p2', 2, 'p_{12} must be written without the underscore: p12'],
  ['~p1 000 p_0@1-p2', 9, 'p_0 must be written without the underscore: p0'],
  [
    '~p1 000 p0@1->p2',
    14,
    'arrows are not supported; write p0@1:p2 to reach only p2, or p0@1-p2 to reach all but p2',
  ],
  [
    '~p1 000 p0@1->',
    14,
    'arrows are not supported; write p0@1:p2 to reach only p2, or p0@1-p2 to reach all but p2',
  ],
  [
    '~p1 000 p10@11-->  p12',
    16,
    'arrows are not supported; write p10@11:p12 to reach only p12, ' +
      'or p10@11-p12 to reach all but p12',
  ],
  [
    '~p1 000 p0@1:p10,p11:p12',
    21,
    'separate the processes in :p10,p11:p12 with commas: :p10,p11,p12',
  ],
  ['~p1 000 p0@1-p1-p2', 16, 'separate the processes in -p1-p2 with commas: -p1,p2'],
  ['~p1 000 p0@1-p1,  p12', 17, 'unexpected space between the comma and p12'],
  ['~p1 000 p0@1, p10@1', 13, 'expected a space and a crash, as in "p0@1-p2", found ", p10@1"'],
  ['~p1 000, p0 crashes', 8, 'expected a space and a crash, as in "p0@1-p2", found ", p0 crashes"'],
  ['~ p0@1', 3, 'expected the inputs, one digit per process, as in "011", found "p0@1"'],
  ['~p1 0 0 0', 7, 'the inputs "0 0 0" must be written without separators'],
  ['~p1  0, 0, 0', 7, 'the inputs "0, 0, 0" must be written without separators'],
  ['~p1 0 00', 7, 'expected a crash, as in "p0@1-p2", found "00"'],
  ['~p1 0 0@1', 7, 'expected a crash, as in "p0@1-p2", found "0@1"'],
  ['~p1 0,0,0', 6, 'the inputs "0,0,0" must be written without separators'],
  ['~p1 0O0', 6, '0O0 contains the letter O instead of the digit 0'],
  ['~p1 O0', 5, 'O0 contains the letter O instead of the digit 0'],
  ['~p1 00o', 7, '00o contains the letter O instead of the digit 0'],
  ['0O0', 1, '0O0 contains the letter O instead of the digit 0'],
  ['~p1O0', 4, 'expected the inputs, one digit per process, as in "011", found "O0"'],
  ['~p1 000 p0@O', 12, 'expected a round number, found "O"'],
  ['~p1 000 p0@?', 12, 'expected a round number, found "?"'],
  ['~p1 000 x P0@1-p2', 9, 'expected a crash, as in "p0@1-p2", found "x P0@1-p2"'],
  ['~p1 000 x p0@1–p2', 9, 'expected a crash, as in "p0@1-p2", found "x p0@1–p2"'],
  ['~p1 β 000', 5, 'write either the name β or the execution; a label goes in a # comment'],
  ['~p1  ?', 6, 'the execution is missing; replace the ? with it'],
  ['  ?', 3, 'the execution is missing; replace the ? with it'],
  ['~p1 α^0 000', 5, 'write either the name α^0 or the execution; a label goes in a # comment'],
  ['α_1^0', 1, 'expected "~" before "α_1^0"'],
  ['~p? 000 p0@1-p2', 2, 'the witness is missing; replace the ? with a process number'],
  ['~p1 ?', 5, 'the execution is missing; replace the ? with it'],
  ['~  p12 000 p0@1-p2', 4, 'unexpected space between ~ and p12'],
  ['~p1 000 // the same', 9, 'comments start with #, not //'],
  ['~p1 000 p0@X', 12, 'expected a round number, found "X"'],
  ['000 p0@1-p2', 1, 'expected "~" before "000 p0@1-p2"'],
];

test.each(SLIPS)(
  'the syntax error in the line %s is reported at column %i',
  async (line, column, message) => {
    const stdin = `sameview/chain 1\nn=3 f=1 rounds=1\n000\n${line}\n`;
    const { exit, stdout } = await sameview('check - --strict', { stdin });
    expect([exit, stdout.split('\n')[0]]).toEqual([
      2,
      `<stdin>:4:${column}: format.syntax: ${message}`,
    ]);
  },
);

test.each([
  ['0 0 0', 3, 'the inputs "0 0 0" must be written without separators'],
  [
    '000 p0@1->p2',
    10,
    'arrows are not supported; write p0@1:p2 to reach only p2, or p0@1-p2 to reach all but p2',
  ],
])(
  'the malformed execution %s gets a syntax error with its column on the command line too',
  async (execution, column, message) => {
    const { exit, stderr } = await sameview(['view', execution, '-f', '1']);
    expect([exit, stderr.split('\n')[0]]).toEqual([
      2,
      `the execution:1:${column}: format.syntax: ${message}`,
    ]);
  },
);

test.each(['~ p1', '~\tp_1', '≈  P1'])('%j names the witness p1 without --strict', async (sign) => {
  const check = (line: string) =>
    sameview('check - --claim similar', { stdin: `n=3 f=1\n000\n${line}\n` });
  const valid = await check(`${sign} 000 p0@1-p2`);
  expect(valid.exit).toBe(0);
  expect(valid.stderr).toContain('ignored the space before a witness');
  expect((await check(`${sign} 000 p0@1-p1`)).stdout).toContain('p1 can distinguish');
});

test('too few inputs give an error about the input count, not an unknown process', async () => {
  const stdin = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p1 00 p0@1-p2\n';
  const { stdout } = await sameview('check - --strict', { stdin });
  expect(stdout).toContain(
    '<stdin>:4:5: execution.inputs-length: the second execution is invalid: ' +
      '2 inputs for n=3 processes',
  );
});

test('a non-breaking space in the first line is named in the error message', async () => {
  const { stdout } = await sameview('check - --strict', { stdin: 'sameview/chain\u00a01\n' });
  expect(stdout).toContain('<stdin>:1:15: format.syntax: found a non-breaking space (U+00A0)');
});

/** Ways in which people write an execution that the notation does not know. */
const HABITS: Readonly<Record<string, (text: string) => string>> = {
  'process numbers without their p': (text) => text.replaceAll('p', ''),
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
  return unexpected(notation.fault, line, { line: 1, column }, 'no idea').diagnostic.hint;
}

describe('the correction hint for an execution with a syntax error', () => {
  const models = fc.integer({ min: 2, max: 6 }).map((n) => {
    return { n, f: n, rounds: 3, failures: 'general-omission' } as const;
  });
  for (const [habit, write] of Object.entries(HABITS))
    law([models.chain(anExecution)], { numRuns: draws(100) })(
      `never suggests a wrong execution if the user writes ${habit}`,
      (meant) => {
        const right = formatExecution(meant);
        expect([undefined, `write "${right}"`]).toContain(hintFor(write(right)));
      },
    );

  test.each([
    ['~1 000 0@1-2', '000 p0@1-p2'],
    ['000, p0@1-p2', '000 p0@1-p2'],
    ['α^0 = 000', '000'],
    ['000 p0@1-p1 and p2', '000 p0@1-p1,p2'],
    ['000 p0@1-p1p2', '000 p0@1-p1,p2'],
    ['000 p0@1-p1/p2', '000 p0@1-p1,p2'],
    ['[0 0 0] p0@1', '000 p0@1'],
  ])('turns %s into %s', (written, meant) => {
    expect(hintFor(written)).toBe(`write "${meant}"`);
  });

  test.each([
    ['1 000 0@1-2', '~1 000 0@1-2', '~p1 000 p0@1-p2'],
    [': 000 p0@1', '~p1: 000 p0@1', '~p1 000 p0@1'],
  ])('keeps the witness in a line of a chain: %s', (execution, line, meant) => {
    expect(hintFor(execution, line)).toBe(`write "${meant}"`);
  });

  test.each(['p0@1-p2', '000 p0', '000 crash'])(
    'is omitted if the intended execution is ambiguous: %s',
    (text) => expect(hintFor(text)).toBe('no idea'),
  );

  test.each([
    ['0000 p0@2-p2 p3', 'p0@2-p2,p3', 'p0@2-p2 p3@2'],
    ['00000 p0@1:p1 p2 p3 p4@2', 'p0@1:p1,p2,p3', 'p0@1:p1 p2@1 p3@1'],
  ])('gives both readings of a process after the list in %s', (text, ...readings) => {
    expect(hintFor(text)?.match(/(?<=")p[^"]*/g)).toEqual(readings);
  });

  test.each(Object.values(OMISSION_SIGNS))('also works for the failure operator %s', (sign) => {
    expect(hintFor(`000 p0 ${sign} 1 - 1`)).toBe(`write "000 p0${sign}1-p1"`);
    expect(hintFor(`000 p0${sign}1-p1, p1${sign}1`)).toBe(`write "000 p0${sign}1-p1 p1${sign}1"`);
  });

  test('is skipped for a very long line', () => {
    expect(hintFor(`000 p0 @1${' '.repeat(1e6)}x`)).toBe('no idea');
  });
});
