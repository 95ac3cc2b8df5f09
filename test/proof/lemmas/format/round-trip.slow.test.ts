import { Ajv2020 } from 'ajv/dist/2020.js';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ProofChecker } from '../../../../src/kernel/proof/checker.js';
import type { Proof } from '../../../../src/kernel/proof/proof.js';
import { readProof } from '../../../../src/proof/lemmas/format/kernel-proof.js';
import { proofSchema } from '../../../../src/proof/lemmas/format/schema.js';
import { writeProof, writeProofJson } from '../../../../src/proof/lemmas/format/write.js';
import { textbookProof } from '../../../../src/proof/lemmas/textbook.js';
import { CODES } from '../../../../src/support/input/codes.js';
import { draws, law, premise, sampled } from '../../../law.js';
import { mutants } from '../mutants.js';
import { everything, proofOf, resolvedOf, shipped } from '../read.js';

const proofs = await shipped();
const MODEL = { n: 5, f: 3, rounds: 3 };

/** Proofs of all shapes: the bundled ones and their mutants. */
const sane: readonly Proof<string>[] = proofs
  .flatMap(({ read }) => [read.written, ...mutants(read.written)])
  .filter(
    (it) =>
      resolvedOf(it) !== undefined && !JSON.stringify(it).includes('"kind":"named","processes":[]'),
  )
  .concat((await proofOf(everything)).written);

test('a proof round-trips through both the text format and JSON', async () => {
  const isProof = new Ajv2020({ strict: true }).compile(proofSchema);
  for (const proof of [...sampled(sane), sane.at(-1)!]) {
    const [text, json] = [writeProof(proof, MODEL), writeProofJson(proof, MODEL)];
    expect(isProof(JSON.parse(json))).toBe(true);
    for (const file of [text, json])
      expect(await proofOf(file)).toMatchObject({ kind: 'proof', written: proof, model: MODEL });
  }
});

test('writing a parsed proof reproduces its original spelling, order and spacing', () => {
  for (const { text, read } of proofs) {
    const plain = text.replace(/^\s*#.*\n/gm, '').replace(/\n\n+/g, '\n');
    expect(writeProof(read.written, read.model).replace(/\n\n+/g, '\n')).toBe(plain);
  }
});

test('the Unicode minus sign is accepted in place of a hyphen', async () => {
  const typeset = everything.replaceAll('-', '−');
  expect(typeset).not.toBe(everything);
  expect((await proofOf(typeset)).written).toEqual((await proofOf(everything)).written);
});

test('ASCII operators and Windows line endings are accepted', async () => {
  for (const text of [everything, ...proofs.map((it) => it.text)]) {
    const plain = text
      .replaceAll('→', '->')
      .replaceAll('≤', '<=')
      .replaceAll('≥', '>=')
      .replaceAll('≠', '!=')
      .replaceAll('\n', '\r\n');
    expect((await proofOf(plain)).written).toEqual((await proofOf(text)).written);
  }
});

test('every kind of statement round-trips through the text format', async () => {
  expect(writeProof((await proofOf(everything)).written)).toBe(everything);
});

test.each([
  ['in lemmas and statements', everything],
  ['a list of lemmas', 'sameview/proof 1\ntheorem:\n  do nothing\n'],
])('in JSON, fields with default values may be omitted: %s', async (_, text) => {
  const { written } = await proofOf(text);
  const short = JSON.stringify(JSON.parse(writeProofJson(written)), (key, value) =>
    isUsual(key, value) ? undefined : value,
  );
  expect(short).not.toMatch(/"count":"1"|"but":false|"(?:lemmas|numbers|otherwise|reaches)":\[\]/);
  expect((await proofOf(short)).written).toEqual(written);
});

function isUsual(key: string, value: unknown): boolean {
  const isEmpty = Array.isArray(value) && value.length === 0;
  return (
    (key === 'count' && value === '1') ||
    (key === 'but' && value === false) ||
    (isEmpty && ['lemmas', 'numbers', 'otherwise', 'reaches'].includes(key))
  );
}

test('in JSON, whitespace in a sum is ignored', async () => {
  const { written } = await proofOf(everything);
  const json = writeProofJson(written);
  const spaced = json.replaceAll('"k+1"', String.raw`" k +\t1\n"`);
  expect(spaced).not.toBe(json);
  expect((await proofOf(spaced)).written).toEqual(written);
});

test('in JSON, a value of the wrong type or an unknown field is a schema error', async () => {
  const json = JSON.parse(writeProofJson((await proofOf(everything)).written, MODEL));
  for (const [slip, pointer] of sampled([...slipsIn(json)])) {
    const read = await readProof([Buffer.from(JSON.stringify(slip))]);
    expect(read).toMatchObject({ diagnostic: { code: 'format.schema', at: { pointer } } });
  }
});

/**
 * A value with one part replaced by null, or with a field that is not known in one of its records,
 * and where that is.
 */
function* slipsIn(part: object, pointer = ''): Generator<readonly [slip: object, at: string]> {
  if (!Array.isArray(part)) yield [{ ...part, colour: 1 }, `${pointer}/colour`];
  for (const [key, value] of Object.entries(part)) {
    const within = (slip: unknown) =>
      Array.isArray(part) ? part.with(Number(key), slip) : { ...part, [key]: slip };
    const here = `${pointer}/${key}`;
    yield [within(null), here];
    if (typeof value === 'object')
      for (const [slip, at] of slipsIn(value, here)) yield [within(slip), at];
  }
}

describe('the proof reader never throws', () => {
  const texts = proofs.flatMap(({ read }) => [
    writeProof(read.written, MODEL),
    writeProofJson(read.written, MODEL),
  ]);
  const words = [...new Set(texts.join(' ').split(/\b/))];
  const edit = fc.record({
    at: fc.nat(),
    cut: fc.nat({ max: 12 }),
    insert: fc.oneof(fc.constantFrom(...words), fc.string({ maxLength: 4 })),
  });
  const damaged = fc
    .tuple(fc.constantFrom(...texts), fc.array(edit, { minLength: 1, maxLength: 4 }))
    .map(([text, edits]) => edits.reduce(change, text));

  law([fc.oneof(damaged, fc.string())], { numRuns: draws(3000) })(
    'damaged text gives a diagnostic inside the file, or a proof that can be checked',
    async (text) => {
      const read = await readProof([Buffer.from(text)]);
      premise(read.kind !== 'invalid');
      if (read.kind === 'invalid') {
        expect(Object.keys(CODES)).toContain(read.diagnostic.code);
        expect(read.diagnostic.at?.line).toBeLessThanOrEqual(text.split(/\r\n?|\n/).length);
        return;
      }
      const checker = new ProofChecker(read.proof, { n: 4, f: 2, rounds: 2 });
      for (let i = 0, verdict = checker.advance(); verdict === undefined && i < 200; i++)
        verdict = checker.advance();
    },
  );

  law([fc.uint8Array({ maxLength: 50 })])('on arbitrary random bytes', async (bytes) => {
    expect(['proof', 'invalid']).toContain((await readProof([bytes])).kind);
  });
});

test('deeply nested blocks are rejected, in text and in JSON', async () => {
  const blocks = Array.from({ length: 300 }, (_, i) => `${'  '.repeat(i + 1)}undo:\n`).join('');
  expect(await readProof([Buffer.from(`sameview/proof 1\ntheorem:\n${blocks}`)])).toMatchObject({
    diagnostic: { code: 'format.too-deep', at: { line: 23 } },
  });
  const names = Array.from({ length: 30000 }, (_, i) => `  let a${i} be the lowest other\n`).join(
    '',
  );
  expect(await readProof([Buffer.from(`sameview/proof 1\ntheorem:\n${names}`)])).toMatchObject({
    diagnostic: { code: 'format.too-deep', at: { line: 23 } },
  });
  const theorem = `${'[{"kind":"undo","body":'.repeat(3000)}[]${'}]'.repeat(3000)}`;
  const json = `{"format":"sameview/proof","version":1,"theorem":${theorem}}`;
  expect(await readProof([Buffer.from(json)])).toMatchObject({
    diagnostic: { code: 'format.too-deep' },
  });
});

test('names such as __proto__ and toString work like any other name', async () => {
  const page = textbookProof(MODEL)
    .replaceAll('silence(', 'toString(')
    .replaceAll(/\bp\b/g, '__proto__')
    .replaceAll(/\bk\b/g, 'constructor');
  const { written } = await proofOf(page);
  expect(written.lemmas).toMatchObject([
    { name: 'toString', processes: ['__proto__'], round: 'constructor' },
  ]);
  expect(writeProof(written, MODEL)).toBe(
    writeProof((await proofOf(writeProofJson(written, MODEL))).written, MODEL),
  );
});

function change(
  text: string,
  { at, cut, insert }: { at: number; cut: number; insert: string },
): string {
  const place = at % (text.length + 1);
  return text.slice(0, place) + insert + text.slice(place + cut);
}
