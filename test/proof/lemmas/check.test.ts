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

test.each([
  ['drop(p, q)', 'here p0 reaches all but p1 in round 1, but "from" says that p0 does not fail'],
  [
    'idle(q)',
    'here p0 reaches all but p1 in round 1, but it is not an argument, and any other process ' +
      'must be correct, or silent from round 1',
  ],
])('if %s cannot start, the hint names the failure that differs', async (use, hint) => {
  const text = `sameview/proof 1
lemma drop(p, q) from round k:
  from: nobody fails
  to: p reaches all but q in round k
  remove p->q in round k
lemma idle(p) from round k:
  from: nobody fails
  to: nobody fails
  do nothing
theorem:
  let p be the lowest other
  let q be the lowest other
  drop(p, q) from round 1
  ${use} from round 1`;
  expect(await hintFor(text, { n: 4, f: 1, rounds: 1 })).toBe(hint);
});
