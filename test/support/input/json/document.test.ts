import { expect, test } from 'vitest';
import { documentReader } from '../../../../src/support/input/json/document.js';
import { found, type RejectionCase, testRejections } from '../../../refusals.js';

const ofType = (type: string) => ({ type });

/** A schema that has each demand once. */
const read = documentReader('chain', {
  type: 'object',
  properties: {
    format: { const: 'sameview/chain' },
    version: { enum: [1, 2, 3] },
    colour: { enum: ['red', 'green'] },
    whole: ofType('integer'),
    number: ofType('number'),
    text: ofType('string'),
    yes: ofType('boolean'),
    nothing: ofType('null'),
    '1/b~c': ofType('string'),
    from2to4: { type: 'integer', minimum: 2, maximum: 4 },
    list: { type: 'array', items: { type: 'array', items: ofType('integer') }, maxItems: 3 },
    full: { type: 'array', minItems: 1 },
    pair: { type: 'array', minItems: 2 },
    word: { type: 'string', minLength: 1, pattern: '^[a-z]*$' },
    different: { type: 'array', uniqueItems: true },
    object: { type: 'object', minProperties: 1, propertyNames: { pattern: '^[a-z]*$' } },
  },
  required: ['format', 'version'],
  additionalProperties: false,
});

const judge = async (text: string) => {
  const result = read(Buffer.from(text));
  return result.kind === 'invalid' ? found(result.diagnostic) : undefined;
};

const HEAD = '{"format":"sameview/chain","version":1';

/** The schema violation of a field that starts at column 1 of the second line. */
const FIELDS: readonly (readonly [title: string, field: string, at: string])[] = [
  ['an unknown field', '"new":1', '2:7 #/new'],
  ['an unknown word', '"colour":"blue"', '2:10 #/colour'],
  ['a fraction', '"whole":1.5', '2:9 #/whole'],
  ['a number in quotes', '"number":"1"', '2:10 #/number'],
  ['a text without quotes', '"text":1', '2:8 #/text'],
  ['a number for a yes', '"yes":1', '2:7 #/yes'],
  ['something for nothing', '"nothing":0', '2:11 #/nothing'],
  ['a key with a digit and a slash', '"1/b~c":1', '2:9 #/1~1b~0c'],
  ['too small a number', '"from2to4":1', '2:12 #/from2to4'],
  ['too large a number', '"from2to4":5', '2:12 #/from2to4'],
  ['an object for a list', '"list":{}', '2:8 #/list'],
  ['a wrong item of a list of lists', '"list":[[],[0,1,2,3,4,5,6,7,8,9,""]]', '2:33 #/list/1/10'],
  ['too long a list', '"list":[[],[],[],[]]', '2:8 #/list'],
  ['an empty list', '"full":[]', '2:8 #/full'],
  ['too short a list', '"pair":[1]', '2:8 #/pair'],
  ['an empty text', '"word":""', '2:8 #/word'],
  ['a text in another form', '"word":"A"', '2:8 #/word'],
  ['an item that comes twice', '"different":[1,1]', '2:13 #/different'],
  ['a list for an object', '"object":[]', '2:10 #/object'],
  ['an empty object', '"object":{}', '2:10 #/object'],
  ['a field with a name in another form', '"object":{"A":1}', '2:10 #/object'],
];

const ROWS: readonly RejectionCase<string>[] = [
  ['broken JSON', `${HEAD}`, 'format.syntax', '1:39'],
  ['bytes that are not text', `${HEAD}\0}`, 'format.encoding', '1:39'],
  ['a text over two lines', '["a\nb"]', 'format.syntax', '1:4'],
  ['a tab in a text', '["a\tb"]', 'format.syntax', '1:4'],
  ['no object', 'null', 'format.schema', '1:1 #'],
  ['a list', '[]', 'format.schema', '1:1 #'],
  ['no format', '{"version":1}', 'format.schema', '1:1 #'],
  ['no version', '{"format":"sameview/chain"}', 'format.schema', '1:1 #'],
  ['an unknown format', '{"format":"other","version":9}', 'format.schema', '1:11 #/format'],
  [
    'a format in a list',
    '{"format":["sameview/run"],"version":1}',
    'format.schema',
    '1:11 #/format',
  ],
  ['another format', '{"format":"sameview/run","version":9}', 'format.other', '1:11 #/format'],
  [
    'a later version',
    '{"format":"sameview/chain","version":4}',
    'format.version',
    '1:38 #/version',
  ],
  ['version 0', '{"format":"sameview/chain","version":0}', 'format.version', '1:38 #/version'],
  [
    'a version in quotes',
    '{"format":"sameview/chain","version":"1"}',
    'format.schema',
    '1:38 #/version',
  ],
  ...FIELDS.map(
    ([title, field, at]): RejectionCase<string> => [
      title,
      `${HEAD},\n${field}}`,
      'format.schema',
      at,
    ],
  ),
];

testRejections('a document is rejected for', ROWS, judge);

test('a valid document yields its value and the location of each part', () => {
  const result = read(Buffer.from(`${HEAD},"list":[[1]]}`));
  if (result.kind === 'invalid') throw new Error(result.diagnostic.message);
  expect(result.value).toEqual({ format: 'sameview/chain', version: 1, list: [[1]] });
  expect(result.at(['list', 0, 0])).toEqual({ line: 1, column: 49, pointer: '/list/0/0' });
});

test.each([
  ['which command prints the schema', '[]', 'run "sameview schema run" to see the schema'],
  [
    'which version there is',
    '{"format":"sameview/run","version":2}',
    'use version 1, or upgrade sameview',
  ],
])('the hint for an invalid document says %s', (_, text, hint) => {
  const readRun = documentReader('run', { type: 'object' });
  expect(readRun(Buffer.from(text))).toMatchObject({ diagnostic: { hint } });
});

test('a schema without a type throws, because that is a programming error', () => {
  const readRun = documentReader('run', { required: ['events'] });
  expect(() => readRun(Buffer.from('{}'))).toThrow('missing type "object"');
});

test('a deeply nested document is rejected for its depth only if it is also invalid', async () => {
  const nested = '['.repeat(70) + ']'.repeat(70);
  expect(await judge(`${HEAD},"full":${nested}}`)).toBeUndefined();
  expect(read(Buffer.from(`${HEAD},"text":${nested}}`))).toMatchObject({
    diagnostic: { code: 'format.too-deep' },
  });
});
