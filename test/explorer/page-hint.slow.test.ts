import fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { checkSource } from '../../src/explorer/editing/check-source.js';
import { givenChainSubject } from '../../src/explorer/subject/given-chain.js';
import { sameview } from '../app/cli/sameview.js';
import { draws, law, premise } from '../law.js';
import { draftsOf, PROOFS } from '../proof/fix/drafts.js';
import { expectHints, hintsIn, hintsInEditor, hintsOnPage } from './hints.js';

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

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;
const chain = (steps: string, model = 'n=3 f=1') => `sameview/chain 1\n${model}\n${steps}\n`;
const LEMMAS = await generated('-n 4 -f 2 --format proof');

test.for([
  ['too few rounds', await generated('-n 4 -f 2 -r 1')],
  ['too few rounds in a proof with lemmas', await generated('-n 4 -f 2 -r 1 --format proof')],
  ['a skipped second proof', `000 ~ 111\n${await generated('-n 3 -f 1')}`],
  ['a syntax error', chain('000\n~p1 000 p0@@1')],
  ['a round that does not exist', chain('000\n~p1 000 p0@2-p2')],
  ['a step that is too big', chain('0000\n~p1 0000 p0@1', 'n=4 f=2')],
  ['pieces that do not join', chain('000\n~p1 000 p0@1-p2\n\n111\n~p1 111 p0@1-p2')],
  ['a false lemma', LEMMAS.replace('k+1', 'k')],
] as const)('the page and its editor have the hints that check gives for %s', async ([, text]) => {
  const { stdout, stderr } = await sameview('check -', { stdin: text });
  const hints = hintsIn(stdout + stderr);
  expect(hints).not.toEqual([]);
  expectHints(await hintsOnPage(text), hints);
  expectHints(await hintsInEditor(await inEditor(text)), hints);
});

test('a chain that misses a required end gets the hint and the goals on its page', async () => {
  const text = chain('000\n~p1 000 p0@1-p2');
  const { stdout } = await sameview('check - --claim bound', { stdin: text });
  const page = await givenChainSubject([Buffer.from(text)], 'a.chain', { claim: 'bound' });
  assert(page.kind === 'subject' && page.subject.kind === 'given');

  const { verdict } = page.subject;
  assert(verdict.kind === 'unfinished');
  expect(hintsIn(stdout)).not.toEqual([]);
  expectHints(verdict.advice?.join('\n') ?? '', hintsIn(stdout));
});
