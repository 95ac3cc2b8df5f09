import fc from 'fast-check';
import { expect, test } from 'vitest';
import { proseFix } from '../../../src/proof/advice/prose-fix.js';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws } from '../../law.js';
import { PROOFS } from '../fix/drafts.js';

/** The lines after the prose fix, or undefined if it is not offered. */
async function withoutProse(lines: readonly string[]): Promise<readonly string[] | undefined> {
  const checked = await checkChain(lines.join('\n'), { gaps: 'reject' });
  const offer =
    checked.status === 'rejected' && (await proseFix(checked, checked.faulty.faults[0]));
  return offer ? editedLines(lines, offer.fix.edits) : undefined;
}

test('one fix comments out titles, sentences and remarks, even past a typo', async () => {
  const fixed = [
    '# CS 101',
    '# Homework 3',
    'n=3 f=1',
    '# Proof of theorem:',
    '000 # (all zeros)',
    "  # Now p0's message to p2 is lost.",
    '~p1 000 p0@1-p2 # (p2 misses it)',
    '~p2 000 p0@@1',
    '# Round 1',
    '# QED',
  ];

  expect(await withoutProse(fixed.map((line) => line.replace('# ', '')))).toEqual(fixed);
});

test('a title below the header is prose, and one above it is left alone', async () => {
  const lines = ['Ada Lovelace', 'sameview/chain 1', 'Homework 3', ...PROOFS['one line']];

  expect(await withoutProse(lines)).toEqual(lines.with(2, '# Homework 3'));
});

test('one fix is enough for a text that is mostly prose', async () => {
  const sentences = Array.from({ length: 50 }, () => 'We argue as follows.');
  const comments = sentences.map((sentence) => `# ${sentence}`);

  expect(await withoutProse(['n=3 f=1', ...sentences, '000'])).toEqual([
    'n=3 f=1',
    ...comments,
    '000',
  ]);
});

test('a text in LaTeX gets comments that LaTeX knows', async () => {
  const lines = ['n=3 f=1', 'We start here.', String.raw`\alpha^0 \sim \alpha_1^0`];

  expect(await withoutProse(lines)).toEqual(lines.with(1, '% We start here.'));
});

test.each([
  'fro j > 0',
  'fro all i and j',
  'For every process we do the same',
  'aprox 100',
  'model n=3 f=1',
  'rounds 2',
  'sameview chain 1',
  'Let X_k = 1^k 0^{n-k}',
  'Lemma one: α^0 = α_0^',
  'Step two now: 100',
  'Then we get α^0 ~ α^1',
  'Then we get α^0 ∼ α^1',
  '(p2 misses it)',
  '~ 000 (p0@1-p2)',
  '~ 000 p0@ (the last round)',
  '~p1 (the same inputs)',
  '~ 000 p0@1-p2 (fro j > 0)',
  '~ 000 p0@1-p2 (only if it crashes)',
  '~ 000 p0@1-p2 (the witness is p1)',
])('%j is not commented out along with prose', async (line) => {
  const lines = ['n=3 f=1', 'We start here.', '000', line];

  expect(await withoutProse(lines)).toEqual(lines.with(1, '# We start here.'));
});

test('the fix is not offered for a mistyped step above the prose', async () => {
  expect(await withoutProse(['n=3 f=1', '000', '~p1 000 p0@@1', 'We are done.'])).toBeUndefined();
});

/** Most of these lines start with a word, or do so after one typo. */
const NOTATION = [
  'n=3 f=1 rounds=1 failures=crash',
  'X_k = 1^k 0^{n-k}',
  'alpha^i = alpha_0^i',
  'alpha^i ~ alpha_1^i (for i > 0)',
  'for i > 0',
  'for all i',
  'for i = 1, ..., n-1',
  'Lemma 1: alpha^0 = 000',
  'A = 000',
  '000 sim 000 p0@1-p2',
  'sim 100',
  '~p1 100 p0@1-p2',
];

const mistyped = fc
  .record({
    index: fc.nat(NOTATION.length - 1),
    offset: fc.nat(20),
    removed: fc.nat(1),
    added: fc.constantFrom('', ' ', ...'aeflnorxO:,.'),
  })
  .map(({ index, offset, removed, added }) =>
    NOTATION.map((line, i) =>
      i === index ? line.slice(0, offset) + added + line.slice(offset + removed) : line,
    ),
  );

test('no step, model line or clause is commented out, whichever typo it has', async () => {
  let fixes = 0;
  const keepsNotation = fc.asyncProperty(mistyped, fc.nat(1), async (notation, place) => {
    const fixed = await withoutProse(notation.toSpliced(place, 0, 'We argue as follows.'));
    if (fixed) {
      fixes++;
      expect(fixed.toSpliced(place, 1)).toEqual(notation);
    }
  });

  await fc.assert(keepsNotation, { numRuns: draws(4000) });
  expect(fixes).toBeGreaterThan(0);
});

test('a text that is nothing but prose gets no fix, even if the options give a model', async () => {
  const { exit, stdout } = await sameview('check - -n 4 -f 2', { stdin: 'no proof' });
  expect(exit).toBe(2);
  expect(stdout).not.toContain('# no proof');
});
