import { expect, test } from 'vitest';
import { checkSource, sourceSubject } from '../../../src/explorer/editing/check-source.js';
import { afterTap, readDraft } from '../../../src/explorer/editing/draft.js';
import { goalCue } from '../../../src/explorer/editing/step-board.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { sameview } from '../../app/cli/sameview.js';

const statusOf = (text: string) =>
  checkSource({ file: 'mine.chain', line: 'check mine.chain', text }, new AbortController().signal);

test('a comment that mentions a proof does not turn a chain into one', async () => {
  const text = '# sameview proof, exercise 2\nsameview/chain 1\nn=3 f=1\n000\n≈ 111\n';
  expect(await statusOf(text)).toMatchObject({
    verdict: 'unfinished',
    words: expect.stringContaining('replace each gap'),
  });
});

test('a finished chain from all 1 to all 0 is a proof in the editor and on its page', async () => {
  const { stdout: text } = await sameview('generate -n 3 -f 1 --between 111 000');
  const source = { file: 'mine.chain', line: 'check mine.chain', text };
  const { signal } = new AbortController();
  expect((await checkSource(source, signal)).verdict).toBe('accepted');
  expect(await sourceSubject(source, signal)).toMatchObject({
    subject: { verdict: { kind: 'accepted' } },
  });
});

test('a proof that is too large to expand gets an error instead of a page', async () => {
  const text = `sameview/proof 1
n=1000 f=998 rounds=998
theorem:
  let p be the lowest other
  let q be the highest other
  remove p→q in round rounds
`;
  const source = { file: 'mine.proof', line: 'check mine.proof', text };
  expect(await sourceSubject(source, new AbortController().signal)).toMatchObject({
    diagnostic: { code: 'proof.too-large', message: expect.stringContaining('to expand') },
  });
});

test.each([
  [
    '000\n~p2 000 p0@1-p2',
    'p2 can distinguish these two executions.',
    "p2 receives p0's round-1 message only in the first execution.",
  ],
  ['000\n~p0 000 p0@1-p2', 'The witness p0 is faulty in the second execution.'],
  [
    '000\n~ 000 p0@1',
    'No process is a witness of this link.',
    'p0 is faulty in the second execution.',
    "p1 receives p0's round-1 message only in the first execution.",
    "p2 receives p0's round-1 message only in the first execution.",
  ],
])('the invalid link in %j is explained in sentences', async (chain, ...sentences) => {
  expect((await statusOf(`n=3 f=1\n${chain}\n`)).sentences).toEqual(sentences);
});

test('an error in a proof with lemmas is explained in sentences', async () => {
  const { stdout } = await sameview('generate -n 3 -f 1 --format proof');
  expect((await statusOf(stdout.replace(/^ *remove .*\n/m, ''))).sentences).toEqual([
    expect.stringMatching(/^In silence\(p0\) from round 1, [^:]*\.$/),
    'The proof has reached 000 instead of 000 p0@1.',
  ]);
});

test('tapping the marked goal again and again gives a proof', async () => {
  let text = 'n=3 f=1\n000\n';
  for (let links = 0; links < 15; links++) {
    const { next } = await statusOf(text);
    const draft = readDraft(text, {})!;
    const cues = draft.steps.map((step) => goalCue(step, next!));
    expect(cues.findIndex((cue) => cue !== undefined)).toBe(links);

    const tapped = afterTap(draft, next!.execution, cues.at(-1)!.handle);
    text += `~ ${typeof tapped === 'string' ? tapped : formatExecution(tapped)}\n`;
  }
  expect((await statusOf(text)).verdict).toBe('accepted');
});
