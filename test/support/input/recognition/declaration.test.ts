import fc from 'fast-check';
import { expect, test } from 'vitest';
import { bytesOf } from '../../../../src/support/input/bytes.js';
import { formatNamed } from '../../../../src/support/input/format.js';
import { findDeclaration } from '../../../../src/support/input/recognition/declaration.js';
import { slowLaw } from '../../../law.js';

function inChunks(text: string, size: number): Uint8Array[] {
  const bytes = bytesOf(text);
  const length = Math.ceil(bytes.length / size);
  return Array.from({ length }, (_, i) => bytes.subarray(i * size, (i + 1) * size));
}

const word = fc.constantFrom('format', 'sameview/chain', 'sameview/proof', '"format":', '\\', '}');
const { object } = fc.letrec((tie) => ({
  value: fc.oneof({ maxDepth: 3 }, word, fc.nat(), fc.array(tie('value')), tie('object')),
  object: fc.dictionary(fc.oneof(word, fc.string()), tie('value'), { maxKeys: 5 }),
}));

slowLaw([object, fc.integer({ min: 1, max: 40 }), fc.boolean()], { numRuns: 300 })(
  'the declaration of JSON is the field "format" that a parser finds',
  async (document, size, isEscaped) => {
    const plain = JSON.stringify(document, null, size % 3);
    const text = isEscaped ? plain.replaceAll('/', '\\/').replaceAll('mat', 'm\\u0061t') : plain;
    const declaration = await findDeclaration(inChunks(text, size));
    expect(declaration?.name).toBe(formatNamed(JSON.parse(text).format));
  },
);

test.each([
  ['sameview/chain 1', false],
  ['sameview/chain', false],
  ['# mine\n% mine\n\n  SameView/Chain 1', false],
  ['\x1b[1msame\u200bview\uff0fchain\u00a01', false],
  ['P1: the lower bound\nsameview/chain 1', true],
  ['host {"host": 1}\nsameview/chain 1', true],
  ['> sameview/chain 1', true],
  ['```\nsameview/chain 1', true],
  ['```json\n{"format": "sameview/chain"}', true],
])('%j declares a chain, and whether it is quoted is %s', async (text, isQuoted) => {
  expect(await findDeclaration(inChunks(text, 7))).toMatchObject({ name: 'chain', isQuoted });
});

test.each([
  'n=3 f=1\n000 ~ 111',
  '# sameview/chain 1',
  'Start with sameview/chain 1',
  'Notes\nsameview/chain is the format',
  'sameview/chian 1',
  '\0\0\0\0\nsameview/chain 1',
])('%j declares nothing', async (text) => {
  expect(await findDeclaration(inChunks(text, 7))).toBeUndefined();
});

test('only the start of endless binary data is read', async () => {
  function* zeros() {
    for (let chunks = 0; chunks < 100; chunks++) yield new Uint8Array(1 << 16);
    throw new Error('read too far');
  }
  expect(await findDeclaration(zeros())).toBeUndefined();
});
