import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import type { Diagnostic, Fix, Position } from '../../../src/support/input/diagnostic.js';
import { sameview } from '../../app/cli/sameview.js';
import { IS_THOROUGH, law } from '../../law.js';
import { draftsOf, PROOFS } from './drafts.js';

async function errorsIn(stdin: string, options = '--claim bound'): Promise<readonly Diagnostic[]> {
  return JSON.parse((await sameview(`check - --reporter json ${options}`, { stdin })).stdout)
    .diagnostics;
}

/** Applies a fix as another program would, by the manual. */
function applied(text: string, { edits }: Fix): string {
  return edits.reduceRight((all, { line, column, length, text: inserted }) => {
    const start = all.split('\n', line - 1).reduce((sum, it) => sum + it.length + 1, column - 1);
    return all.slice(0, start) + inserted + all.slice(start + length);
  }, text);
}

/** Checks that a fix does what its hint says, and returns whether it completes the proof. */
async function expectWorks(text: string, { fix, hint = '', at }: Diagnostic): Promise<boolean> {
  // No hint sends its author to another command, except to the induction for two crashes.
  expect(hint).not.toMatch(text.includes('f=2') ? /sameview (?!new proof)[a-z]/ : /sameview [a-z]/);
  if (fix === undefined) return false;
  const edited = applied(text, fix);
  for (const { line, text } of fix.lines) expect(edited.split(/\r?\n/)[line - 1]).toBe(text);
  const errors = await errorsIn(edited, '--claim bound --all --hints few');
  expect(/The proof is then complete/.test(hint), hint).toBe(errors.length === 0);
  const left = errors.filter((it) => !it.code.startsWith('claim.'));
  if (/Every step/.test(hint)) expect(left).toEqual([]);
  if (/One more edit|one more completes/.test(hint))
    expect((await errorsIn(edited))[0]!.hint).toMatch(/then complete/);
  // The number of signs before an error tells its step, even if an edit has moved its column.
  const stepOf = (source: string, { line, column }: Position) =>
    `${line}:${source.split('\n')[line - 1]!.slice(0, column).split(/[~≈=]/).length}`;
  if (/This step|can then be read/.test(hint))
    expect(left.map((it) => stepOf(edited, it.at!))).not.toContain(stepOf(text, at!));
  return errors.length === 0;
}

/** The search for one fix can take a second, so CI draws fewer drafts than `draws` would. */
const DRAWS = IS_THOROUGH ? { small: 320, large: 48 } : { small: 16, large: 2 };

for (const [form, lines] of Object.entries(PROOFS)) {
  const isSmall = form !== 'two crashes';
  const drafts = draftsOf(lines);
  test(`${form}: the proof itself is accepted`, async () => {
    expect(await errorsIn(lines.join('\n'))).toEqual([]);
  });
  law([fc.constantFrom(...drafts), fc.boolean()], { numRuns: isSmall ? DRAWS.small : DRAWS.large })(
    `${form}: every fix for a slip or a deleted line works, also in an unfinished draft`,
    async (draft, isFinished) => {
      const text = (isFinished ? draft.lines : draft.lines.slice(0, -1)).join('\n');
      const [error] = await errorsIn(text);
      if (error === undefined) return;
      const isComplete = await expectWorks(text, error);
      if (isSmall && isFinished && draft.line)
        expect(isComplete || error.at!.line === draft.line, text).toBe(true);
    },
  );
}

const LINK = 'n=4 f=1\nα_j^i ~p0 α_{j+1}^i';

test.each([
  ['n=4 f=1\nα^0 ~p3 α_1^0', 'α^0 ~p1 α_1^0'],
  ['n=4 f=1\nα^0 ~ α_3^0', 'α^0 ~ α_1^0 ~ α_2^0 ~ α_3^0'],
  ['n=4 f=1\nβ₃⁰ ~ α¹', 'β₃⁰ ~ β₂⁰ ~ β₁⁰ ~ α¹'],
  ['n=3 f=1\nA_j := 000 p0@1:p_1..p_j\n000 ~ A_0', '000 ~ A_1 ~ A_0'],
  ['n=3 f=1\n| | 000 |\n| p2 | 000 p0@1 |', '| p1 | 000 p0@1-p2 |'],
  ['n=4 f=1\n1000 p2@1 ~ 1100 p2@1', 'n=4 f=1 first=1'],
  ['n=4 f=1\n\\alpha^0 \\sym \\alpha_1^0', '\\alpha^0 \\sim \\alpha_1^0'],
  [LINK, 'α_j^i ~ α_{j+1}^i'],
  // The witness p_{i+1} would lose the last instance.
  ['n=4 f=1\n$\\alpha_3^i \\sim_{p_i} \\beta_3^i$ % flip', '$\\alpha_3^i \\sim \\beta_3^i$ % flip'],
  ['n=4 f=1\nalpha^0 ~ aplha_1^0', 'alpha^0 ~ alpha_1^0'],
  ['n=3 f=1\n000\n000 p0@1-p2', '~ 000 p0@1-p2'],
  ['n=3 f=1\n000\n  ~p2 000 p0@1 # silent', '  ~p1 000 p0@1-p2'],
  [PROOFS['one line'].join('\n').replace(/_(\d|\{n-1\})\^i/g, '_i^$1'), PROOFS['one line'][1]],
  [PROOFS.plain.join('\n').replace(/(?<=p)\d/g, (it) => `${Number(it) + 1}`), 'n=3 f=1 first=1'],
])('%j is fixed with %j, whatever its line ends', async (text, fixed) => {
  for (const variant of [text, `\ufeff${text.replaceAll('\n', '\r\n')}\r\n`]) {
    const [error] = await errorsIn(variant, '');
    expect(error!.fix?.lines.map((it) => it.text).join('\n')).toBe(fixed);
    for (const edit of error!.fix!.edits)
      expect(edit.text).not.toMatch(variant === text ? /\r/ : /(?<!\r)\n/);
    await expectWorks(text, error!);
  }
});

test.each([
  ['witnesses are required', LINK, '--require-witnesses'],
  ['the corrected word would not be read either', 'n=3 f=1\n000\n~ 000 p0@1 beat', ''],
  ['hints are few', LINK, '--hints few'],
  ['more than six links are missing', 'n=4 f=1\n0000\n~ 1110', ''],
  ['the text is long', LINK + '\n'.repeat(2000), ''],
])('there is no fix if %s', async (_, text, options) => {
  expect(Object.keys((await errorsIn(text, options))[0]!)).toEqual([
    'code',
    'at',
    'message',
    'hint',
  ]);
});

test.each([
  ['own names', '1^k 0^{n-k}', '0^{n-k} 1^k'],
  ['own names', 'p_{j-1}', 'p_{i-1}'],
  ['own names', 'Y_{k,n} ~', 'Y_{k,n} ='],
  ['own names', 'X_k p_k@1-', 'X_k p_k@1:'],
] as const)(
  'the proof with %s is completed if %s is mistyped as %s',
  async (form, right, wrong) => {
    const proof = PROOFS[form].join('\n');
    const draft = proof.replace(right, wrong);
    expect(await expectWorks(draft, (await errorsIn(draft))[0]!)).toBe(true);
  },
);

test('a slip is fixed if the chain then connects the required ends', async () => {
  const [error] = await errorsIn(
    'n=3 f=1\n000 ~ 000 p0@1-p2 ~ 010 p0@1',
    "--from 000 --to '000 p0@1'",
  );
  expect(error!.fix!.lines).toEqual([{ line: 2, text: '000 ~ 000 p0@1-p2 ~ 000 p0@1' }]);
});

test.each(['human', 'github', 'sarif', 'junit', 'json'])(
  'the reporter %s shows the false link of a proof in pieces, and its fix',
  async (reporter) => {
    const stdin = PROOFS.pieces.with(6, '100 p1@1 ~p1 110 p1@1').join('\n');
    const { exit, stdout } = await sameview(`check - --reporter ${reporter}`, { stdin });
    expect(exit).toBe(1);
    expect(stdout).toMatch(/link.witness-faulty.*100 p1@1 ~p0 110 p1@1/s);
    expect(stdout).not.toContain('are different executions');
  },
);

/** Counts the work of a check in characters that it splits or matches, which needs no clock. */
async function scannedCharacters(text: string, options = ''): Promise<number> {
  const spies = [vi.spyOn(String.prototype, 'split'), vi.spyOn(String.prototype, 'match')];
  try {
    expect(await errorsIn(text, options)).toHaveLength(1);
    return spies
      .flatMap((it) => it.mock.contexts)
      .reduce<number>((sum, it) => sum + String(it).length, 0);
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

test.each([
  ['α^0', ' ~ α^1'],
  ['α^{i+1}', ' ~ α^i'],
])('the search does not rescan a long line for each candidate: %s%s …', async (start, step) => {
  const work = (steps: number) => scannedCharacters(`n=3 f=1\n${start}${step.repeat(steps)}`);
  const short = await work(200);
  expect(await work(800)).toBeLessThan(6 * short);
});

test.each([
  ['too many steps', `α^i${' ~ α^i'.repeat(100)}\n`.repeat(101)],
  ['a very long line', `α^0${' ~ α^1'.repeat(2000)}`],
])('a text with %s is rejected without a search', async (_, body) => {
  const text = `n=3 f=1\n${body}`;
  const withoutSearch = await scannedCharacters(text, '--hints few');
  expect(await scannedCharacters(text)).toBeLessThan(2 * withoutSearch);
});
