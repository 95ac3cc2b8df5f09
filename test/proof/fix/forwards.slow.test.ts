import fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import type { Diagnostic } from '../../../src/support/input/diagnostic.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, law, premise } from '../../law.js';
import { draftsOf, PROOFS } from './drafts.js';

async function errorsIn(lines: readonly string[], options = ''): Promise<readonly Diagnostic[]> {
  const command = `check - --claim bound --reporter json ${options}`;
  const { stdout } = await sameview(command, { stdin: lines.join('\n') });
  return JSON.parse(stdout).diagnostics;
}

function fixedLines(lines: readonly string[], { fix }: Diagnostic): readonly string[] {
  return editedLines(lines, fix?.edits ?? [])
    .join('\n')
    .split('\n');
}

/** Fails if a hint says that its error is gone after the fix, but a check still reports it. */
async function expectTrueClaim(lines: readonly string[], error: Diagnostic): Promise<void> {
  const { code, message, at, hint = '' } = error;
  const remaining = await errorsIn(fixedLines(lines, error), '--all');
  // With --all, a message may end with the number of failing instances.
  const stays = remaining.some(
    (other) =>
      other.code === code && other.message.startsWith(message) && other.at?.line === at?.line,
  );
  if (/then holds|then be read|then complete/.test(hint)) {
    expect(stays, `${lines.join('\n')}\n${hint}`).toBe(false);
  }
}

/** Every draft in which one ~ has become =, or one = has become ~. */
function withOtherSign(lines: readonly string[]): readonly (readonly string[])[] {
  const text = lines.join('\n');
  return [...text.matchAll(/(?<= )[~=](?= )/g)].map(({ 0: sign, index }) =>
    `${text.slice(0, index)}${sign === '~' ? '=' : '~'}${text.slice(index + 1)}`.split('\n'),
  );
}

const slipAndSign = fc
  .constantFrom(PROOFS['one line'], PROOFS['own names'], PROOFS.pieces)
  .chain((proof) => fc.constantFrom(...withOtherSign(proof)))
  .chain((lines) => fc.constantFrom(...draftsOf(lines).filter(({ line }) => line)))
  .map(({ lines }) => lines);

const EQUALS_BEFORE_ELLIPSIS: readonly string[] = [
  'n=4 f=1',
  'α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ α_{n-1}^i = … ~ β_0^i = α^{i+1}',
];

law([slipAndSign], { numRuns: draws(200), examples: [[EQUALS_BEFORE_ELLIPSIS]] })(
  'with two mistakes in a draft, a hint says that its error is gone only if it is',
  async (lines) => {
    const [error] = await errorsIn(lines);
    if (premise(error?.fix !== undefined) && error) {
      await expectTrueClaim(lines, error);
    }
  },
);

law([fc.shuffledSubarray([1, 2, 3], { minLength: 3 }), fc.integer({ min: 0, max: 2 })], {
  numRuns: draws(48),
})(
  'a crash that moves to round 1 too early keeps its cause, and gets no step back',
  async (receivers, noticing) => {
    const lost = receivers.map((_, i) => receivers.slice(0, i + 1).map((q) => `p${q}`));
    const informer = `p${receivers[noticing]}`;
    const lines = [
      'n=4 f=2',
      '0000',
      ...lost.map((names) => `~ 0000 p0@2-${names.join()}`),
      `~ 0000 p0@1-${informer}`,
    ];

    const [error] = await errorsIn(lines);
    const cause = `^silence ${informer} in round 2 first|^${informer} tells the others`;
    expect(error?.hint).toMatch(new RegExp(cause));
    for (const { text } of error?.fix?.lines ?? []) {
      expect(lines).not.toContain(text);
    }
  },
);

test('a guessed typo does not lead back, even if no hint names a cause', async () => {
  const [error] = await errorsIn([
    'n=3 f=1',
    '000',
    '~ 000 p0@1-p2',
    '~ 000 p0@1',
    '~ 000 p0@2-p2',
  ]);
  expect(error?.code).toBe('execution.round-range');
  expect(error?.fix).toBeUndefined();
});

test('a guessed typo follows the hint that names a cause', async () => {
  const lines = ['n=3 f=1', '000', '~ 100 p0@1-p2', '~ 000 p0@1'];
  const [error] = await errorsIn(lines);
  expect(error?.hint).toMatch(/^the others hear p0's new input.*\. Or did you mean 000 instead/);
});

law([fc.integer({ min: 2, max: PROOFS.plain.length - 3 }), fc.constantFrom('~ 010', '~ 0 1 (')], {
  numRuns: draws(100),
})('a wrong line right after a missing one does not hide the fix', async (missing, wrongLine) => {
  const lines = PROOFS.plain.toSpliced(missing, 1).slice(0, missing + 1);
  const [alone] = await errorsIn(lines);
  if (premise(alone?.hint?.includes('leave out') === true)) {
    const [followed] = await errorsIn([...lines, wrongLine]);
    expect(followed?.fix).toEqual(alone?.fix);
  }
});

test('a wrong next line does not hide the fix for a witness', async () => {
  const [error] = await errorsIn(['n=3 f=1', '000', '~p2 000 p0@1-p2', '~ 111']);
  expect(error?.fix?.lines).toEqual([{ line: 3, text: '~p1 000 p0@1-p2' }]);
});

const FENCE = '```';
const LEMMAS = [
  'sameview/proof 1',
  'n=3 f=1',
  'lemma mute(p) from round k:',
  '  from: nobody fails',
  '  to: p is silent from round k',
  '  for each other q, lowest first:',
  '    remove p->q in round k',
  'theorem:',
  '  for each other p, lowest first:',
  '    mute(p) from round 1',
  '    p proposes 1',
  '    undo mute(p) from round 1',
];

test.each([
  [LEMMAS, ['My final version:', 'theorem:', '  do nothing']],
  [LEMMAS, ['My final version:', 'lemma mute(p) from round k:']],
  [LEMMAS, ['My final version:', 'sameview/proof 1']],
  [LEMMAS, ['theorem:']],
  [LEMMAS, ['  p proposes 0']],
  [PROOFS.plain, ['My final version:', '000 ~ aplha^1']],
])('no fix turns the text after a code fence into prose (%#)', async (proof, after) => {
  const fenced = [FENCE, ...proof, FENCE];
  expect(await errorsIn(fenced)).toEqual([]);

  const [error] = await errorsIn([...fenced, ...after]);
  assert(error);
  expect(error.fix).toBeUndefined();
});
