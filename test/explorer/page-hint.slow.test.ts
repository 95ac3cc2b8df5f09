import fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { checkSource } from '../../src/explorer/editing/check-source.js';
import { givenChainSubject } from '../../src/explorer/subject/given-chain.js';
import { sameview } from '../app/cli/sameview.js';
import { draws, law, premise } from '../law.js';
import { draftsOf, PROOFS } from '../proof/fix/drafts.js';

const DRAFTS = Object.values(PROOFS).flatMap((proof) =>
  draftsOf(proof).map(({ lines }) => `sameview/chain 2\n${lines.join('\n')}\n`),
);

function inEditor(text: string) {
  return checkSource(
    { file: 'a.chain', text, line: 'sameview check a.chain' },
    new AbortController().signal,
  );
}

async function errorOnPage(text: string) {
  const result = await givenChainSubject([Buffer.from(text)], 'a.chain');
  if (result.kind === 'invalid') return result.diagnostic;
  const { subject } = result;
  assert(subject.kind === 'given' && subject.verdict.kind === 'rejected');
  return subject.verdict;
}

law([fc.constantFrom(...DRAFTS)], { numRuns: draws(100) })(
  "a rejected draft's page has the hint that check gives",
  async (text) => {
    const { stdout } = await sameview('check - --reporter json', { stdin: text });
    const [error] = JSON.parse(stdout).diagnostics;
    if (!premise(error !== undefined)) return;

    const editor = await inEditor(text);
    expect((await editor.findFix?.())?.hint).toBe(error.hint);

    expect((await errorOnPage(text)).hint).toBe(error.hint);
  },
);

test('a chain that names p0 is never told to count from p1', async () => {
  const text = 'sameview/chain 1\nn=3 f=1\n000\n~p1 000 p0@1-p3\n~p1 100\n';
  const { fault } = await inEditor(text);
  expect(fault?.hint).toBe('this chain counts from p0, so its last process is p2');
  expect((await errorOnPage(text)).hint).toContain('did you mean p0@1-p2');
});
