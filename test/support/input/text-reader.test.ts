import { expect, test } from 'vitest';
import type { Position } from '../../../src/support/input/diagnostic.js';
import type { ModelGrammar, ModelLine } from '../../../src/support/input/header.js';
import type { TextLine } from '../../../src/support/input/lines.js';
import { Reading } from '../../../src/support/input/reading.js';
import { type TextGrammar, TextReader } from '../../../src/support/input/text-reader.js';
import { found, type RejectionCase, testRejections } from '../../refusals.js';

const MODEL: ModelGrammar = {
  needed: ['n', 'f'],
  optional: ['kind'],
  later: ['speed'],
  words: ['kind'],
  example: 'n=3 f=1',
};

/** What a grammar was told: the model, the lines, and where the text ends. */
interface Told {
  readonly kind: 'told';
  readonly model: ModelLine | undefined;
  readonly lines: readonly TextLine[];
  readonly end: Position;
}

/** How the model is written in a version. */
const modelLine = (version: number) => (version === 1 ? MODEL : { ...MODEL, needed: ['n'] });

/** Parses chains strictly, with the overrides in `different`. Only chains have a model. */
function read(text: string | Buffer, different: Partial<TextGrammar<Told>> = {}) {
  let model: ModelLine | undefined;
  const lines: TextLine[] = [];
  const grammar: TextGrammar<Told> = {
    format: 'chain',
    ...(different.format === undefined ? { modelLine } : {}),
    model: (it) => {
      model = it;
      return it.number('n') === 0
        ? { code: 'model.processes', at: it.at('n'), message: 'n is 0' }
        : undefined;
    },
    line: (line) => {
      lines.push(line);
      return undefined;
    },
    end: (end) => ({ kind: 'told', model, lines, end }),
    ...different,
  };
  const reader = new TextReader(grammar, undefined, new Reading(true));
  return reader.write(Buffer.from(text)) ?? reader.end();
}

/** The same, where nothing is wrong. */
function told(text: string | Buffer, different?: Partial<TextGrammar<Told>>): Told {
  const result = read(text, different);
  if (result.kind === 'invalid') throw new Error(result.diagnostic.message);
  return result;
}

const judge = async (text: string | Buffer) => {
  const result = read(text);
  return result.kind === 'invalid' ? found(result.diagnostic) : undefined;
};

const FIRST = 'sameview/chain 1\n';

const ROWS: readonly RejectionCase<string | Buffer>[] = [
  ['nothing', '', 'format.syntax', '1:1'],
  ['nothing but blanks', '\n  \n', 'format.syntax', '1:1'],
  ['nothing but a comment', '\n  # a   \n\n', 'format.syntax', '2:6'],
  ['no first line', '\n  n=3 f=1\n', 'format.syntax', '2:3'],
  ['a first line in other words', 'this is sameview/chain 1\n', 'format.syntax', '1:1'],
  ['more on the first line', '  sameview/chain 1 n=3\n', 'format.syntax', '1:3'],
  ['an unknown format', 'sameview/novel 1\n', 'format.syntax', '1:1'],
  ['no version', 'sameview/chain\n', 'format.syntax', '1:1'],
  ['a later version', '  sameview/chain 12\n', 'format.version', '1:3'],
  ['a version that begins with 0', 'sameview/chain 01\n', 'format.version', '1:1'],
  ['a version with a point', 'sameview/chain 1.\n', 'format.version', '1:1'],
  ['a version that is no number', 'sameview/chain x\n', 'format.version', '1:1'],
  ['another format', ' sameview/run 1\n', 'format.other', '1:2'],
  ['another format in a later version', 'sameview/run 9\n', 'format.other', '1:1'],
  ['JSON', ' {"format":"sameview/chain"}\n', 'format.schema', '1:2'],
  ['a space that is not one', ' sameview/chain\u00a01\n', 'format.syntax', '1:16'],
  ['no model', `${FIRST}# soon\n\n`, 'format.syntax', '2:7'],
  ['a line in the place of the model', `${FIRST}  000\n`, 'format.syntax', '2:3'],
  ['no value', `${FIRST}n=3 f=\n`, 'format.syntax', '2:5'],
  ['no key', `${FIRST}n=3 =1\n`, 'format.syntax', '2:5'],
  ['a sign before a key', `${FIRST}n=3 =f=1\n`, 'format.syntax', '2:5'],
  ['a word for a number', `${FIRST}n=three f=1\n`, 'format.syntax', '2:1'],
  ['a number and more', `${FIRST}n=3 f=1;\n`, 'format.syntax', '2:5'],
  ['more and a number', `${FIRST}n=3 f=+1\n`, 'format.syntax', '2:5'],
  ['an unknown key', `${FIRST}n=3 m=1\n`, 'format.schema', '2:5'],
  ['a key of a later version', `${FIRST}n=3 f=1 speed=2\n`, 'format.schema', '2:9'],
  ['a key that comes twice', `${FIRST}n=3 f=1 n=3\n`, 'format.duplicate-key', '2:9'],
  ['a key that is missing', `${FIRST}  f=1\n`, 'format.schema', '2:1'],
  ['two keys that are missing', `${FIRST}kind=a\n`, 'format.schema', '2:1'],
  ['a model that makes no sense', `${FIRST}f=1 n=0\n`, 'model.processes', '2:5'],
  ['a NUL byte', `${FIRST}n=3 \0f=1\n`, 'format.encoding', '2:5'],
  ['Latin-1', Buffer.from(`${FIRST}für\n`, 'latin1'), 'format.encoding', '2:2'],
];

testRejections('a text is rejected for', ROWS, judge);

test('a text is parsed into its model and its non-empty lines, with comments split off', () => {
  const text = '# mine\nsameview/chain \t 1 # first\n\n  f=1 kind=a n=30\n \n  000  # a\nb#\n\n';
  const { model, lines, end } = told(text);
  expect(['n', 'f', 'kind', 'speed'].map((key) => model?.word(key))).toEqual([
    '30',
    '1',
    'a',
    undefined,
  ]);
  expect([model?.number('n'), model?.number('speed')]).toEqual([30, undefined]);
  expect([model?.at('n'), model?.at('speed')]).toEqual([
    { line: 4, column: 14 },
    { line: 4, column: 1 },
  ]);
  expect(lines).toEqual([
    { text: '  000', indent: 2, number: 6, comment: ' a' },
    { text: 'b', indent: 0, number: 7, comment: '' },
  ]);
  expect(end).toEqual({ line: 7, column: 3 });
});

test('the format version determines which model keys are required', () => {
  expect(told('sameview/chain 2\nn=3\n').model?.number('n')).toBe(3);
});

test('in a format without a model line, the content starts right after the header', () => {
  const { model, lines } = told('sameview/run 1\nn=3\n', { format: 'run' });
  expect([model, lines[0]?.text]).toEqual([undefined, 'n=3']);
});

test.each([
  ['is there', '  kind=a n=3 f=1\na=b\n', 3, ['a=b']],
  ['is left out', '  a b=1\nn=3 f=1\n', undefined, ['  a b=1', 'n=3 f=1']],
  ['is missing because the text is empty', '', undefined, []],
])('a text is parsed if its optional model line %s', (_, text, n, lines) => {
  const result = told(FIRST + text, { modelLine: () => ({ ...MODEL, mayBeMissing: true }) });
  expect([result.model?.number('n'), result.lines.map((line) => line.text)]).toEqual([n, lines]);
});

test.each([
  ['is there', ' sameview/run 1\na\n', ['a']],
  ['is left out', 'a sameview/run 1\nb\n', ['a sameview/run 1', 'b']],
  ['is missing because the text is empty', '', []],
])('a text is parsed if its optional header line %s', (_, text, lines) => {
  const result = told(text, { format: 'run', isFirstLineOptional: true });
  expect(result.lines.map((line) => line.text)).toEqual(lines);
});

test('an invalid byte is an error at its position, even in a comment', () => {
  const latin = (text: string) => Buffer.from(`${FIRST}n=3 f=1\n${text}\n`, 'latin1');
  for (const text of ['fü', 'für', 'für # für', '#ü'])
    expect(read(latin(text))).toMatchObject({
      diagnostic: { code: 'format.encoding', at: { line: 3, column: 2 } },
    });
});
