import { expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import { explainVerdict } from '../../../src/proof/lemmas/errors/explain.js';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { runToEnd } from '../../../src/support/work.js';
import { check, proofOf } from './read.js';

const TEXTBOOK = textbookProof({ n: 4, f: 2, rounds: 2 });

async function hintFor(text: string, model: Model): Promise<string | undefined> {
  const read = await proofOf(text);
  const verdict = check(read.proof, model);
  if (verdict.kind === 'accepted') throw new Error('the proof was accepted');
  return runToEnd(explainVerdict(read, model, verdict)).diagnostic.hint;
}

test.each([
  [{ n: 4, f: 3, rounds: 3 }, 'n−1 = 3 rounds are enough'],
  [{ n: 2, f: 1, rounds: 1 }, 'n−1 = 1 round is enough'],
  [{ n: 4, f: 3, rounds: 4 }, 'FloodSet does it in f+1'],
])('the hint says why %j has no proof', async (model, reason) => {
  expect(await hintFor(TEXTBOOK, model)).toContain(reason);
});

test('a wrong proof keeps its hint if there are enough processes for its rounds', async () => {
  const text =
    'sameview/proof 1\n\ntheorem:\n  for each other p, lowest first:\n    p proposes 1\n';
  expect(await hintFor(text, { n: 4, f: 3, rounds: 2 })).toMatch(/^silence a process from round 1/);
});
