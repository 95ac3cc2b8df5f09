import fc from 'fast-check';
import { expect, test } from 'vitest';
import { literal } from '../../../src/proof/read/literals.js';
import { ByteWriter } from '../../../src/proof/write/byte-writer.js';
import { unicodeText } from '../../any-text.js';
import { slowLaw } from '../../law.js';

/** Few texts are long: they take much more time than all others together. */
const anyText = fc.oneof(
  { weight: 20, arbitrary: unicodeText() },
  { weight: 20, arbitrary: unicodeText({ minLength: 60, maxLength: 90 }) },
  { weight: 1, arbitrary: fc.constant('x'.repeat(40_000)) },
);

type Operation =
  | { readonly kind: 'text' | 'literal'; readonly text: string }
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'again'; readonly from: number; readonly to: number }
  | { readonly kind: 'take' };

const operation: fc.Arbitrary<Operation> = fc.oneof(
  fc.record({ kind: fc.constant('text' as const), text: anyText }),
  fc.record({ kind: fc.constant('literal' as const), text: fc.string({ unit: 'grapheme-ascii' }) }),
  fc.record({
    kind: fc.constant('number' as const),
    value: fc.oneof(fc.integer({ min: -3, max: 120 }), fc.integer(), fc.double({ noNaN: true })),
  }),
  fc.record({ kind: fc.constant('again' as const), from: fc.nat(), to: fc.nat() }),
  fc.constant({ kind: 'take' as const }),
);

slowLaw([fc.array(operation, { maxLength: 40 })], { numRuns: 500 })(
  'take() returns exactly the bytes written, and the next take() does not overwrite them',
  (operations) => {
    const draft = new ByteWriter();
    let expected = Buffer.alloc(0);
    let taken: { readonly bytes: Uint8Array; readonly expected: Buffer } = {
      bytes: new Uint8Array(),
      expected,
    };
    for (const it of operations) {
      if (it.kind === 'take') {
        const latest = { bytes: draft.take(), expected };
        for (const one of [latest, taken])
          expect(Buffer.from(one.bytes).equals(one.expected)).toBe(true);
        taken = latest;
        expected = Buffer.alloc(0);
        continue;
      }
      expected = Buffer.concat([expected, write(draft, it, expected)]);
      expect(draft.length).toBe(expected.length);
    }
    expect(Buffer.from(draft.take()).equals(expected)).toBe(true);
  },
);

/** Writes a operation; gives what that is to add to what was there before. */
function write(
  draft: ByteWriter,
  it: Exclude<Operation, { kind: 'take' }>,
  before: Buffer,
): Buffer {
  if (it.kind === 'again') {
    const [low, high] = [it.from, it.to]
      .map((at) => at % (before.length + 1))
      .sort((a, b) => a - b) as [number, number];
    draft.repeat(low, high);
    return before.subarray(low, high);
  }
  if (it.kind === 'number') draft.number(it.value);
  else if (it.kind === 'text') draft.text(it.text);
  else draft.literal(literal(it.text));
  return Buffer.from(it.kind === 'number' ? String(it.value) : it.text);
}

test('numbers are written as JSON.stringify writes them', () => {
  for (const value of [0, 9, 10, 42, 99, 100, 1000, -1, 0.5]) {
    const draft = new ByteWriter();
    draft.number(value);
    expect(Buffer.from(draft.take()).toString()).toBe(JSON.stringify(value));
  }
});

test('text is encoded as UTF-8', () => {
  const text = '\u007f\u0080\u07ff\u0800\uffff😀';
  for (const character of [...text, text]) {
    const draft = new ByteWriter();
    draft.text(character);
    expect(Buffer.from(draft.take()).equals(Buffer.from(character))).toBe(true);
  }
});
