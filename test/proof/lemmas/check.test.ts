import { expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import { explainVerdict } from '../../../src/proof/lemmas/check.js';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { check, proofOf } from './read.js';

const TEXTBOOK = textbookProof({ n: 4, f: 2, rounds: 2 });

async function hintFor(text: string, model: Model): Promise<string | undefined> {
  const read = await proofOf(text);
  const verdict = check(read.proof, model);
  if (verdict.kind === 'accepted') throw new Error('the proof was accepted');
  return explainVerdict(read, model, verdict).hint;
}

test.each([
  [{ n: 4, f: 3, rounds: 3 }, '3 rounds because n < f+2; use at least 5 processes'],
  [{ n: 2, f: 1, rounds: 1 }, '1 round because n < f+2; use at least 3 processes'],
  [{ n: 4, f: 3, rounds: 4 }, '4 rounds because n < f+2; use at most 2 rounds'],
])('the hint says that %j has too few processes', async (model, rest) => {
  expect(await hintFor(TEXTBOOK, model)).toBe(`there are too few processes for ${rest}`);
});

test('a wrong proof keeps its hint if there are enough processes for its rounds', async () => {
  const text =
    'sameview/proof 1\n\ntheorem:\n  for each other p, lowest first:\n    p proposes 1\n';
  expect(await hintFor(text, { n: 4, f: 3, rounds: 2 })).toMatch(/^silence the receiver/);
});
