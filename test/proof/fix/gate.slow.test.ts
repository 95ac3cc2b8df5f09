import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { CheckReport } from '../../../src/report/chain/check-report.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, law, premise } from '../../law.js';
import { draftsOf, LEMMAS, PROOFS } from './drafts.js';

async function reportsOn(text: string, options: string): Promise<readonly CheckReport[]> {
  const { stdout } = await sameview(`check - --json ${options}`.trim(), { stdin: text });
  const answer = JSON.parse(stdout);
  return answer.files ?? [answer];
}

/** The text after the edit that `--fix` would write. */
function edited(text: string, reports: readonly CheckReport[]): string | undefined {
  const [fix] = reports.flatMap(({ diagnostics, next }) => diagnostics[0]?.fix ?? next?.fix ?? []);
  return fix && editedLines(text.split('\n'), fix.edits).join('\n');
}

const commentsIn = (text: string) => text.match(/#.*/g) ?? [];
const repetitionsIn = (text: string) =>
  text.match(/(?<=^| )(\S+) [~≈]\S* \1(?= |$)/gm)?.length ?? 0;
const passes = ({ verdict }: CheckReport) => verdict === 'accepted';

/** With `--next`, the advice goes on until the proof is complete. */
const MAX_EDITS = 4;

/** Follows the advice, checks that no edit does harm, and returns the number of edits. */
async function expectNoHarm(draft: string, options: string): Promise<number> {
  const seen = [draft];
  let text = draft;
  let reports = await reportsOn(text, options);
  while (seen.length <= MAX_EDITS) {
    const next = edited(text, reports);
    if (next === undefined) break;
    expect(seen).not.toContain(next);
    expect(commentsIn(next)).toEqual(expect.arrayContaining(commentsIn(text)));
    expect(repetitionsIn(next), next).toBeLessThanOrEqual(repetitionsIn(text));

    const before = reports;
    reports = await reportsOn(next, options);
    expect(
      reports.filter((report, i) => passes(before[i]!) && !passes(report)),
      next,
    ).toEqual([]);
    seen.push(next);
    text = next;
  }
  return seen.length - 1;
}

const STATEMENTS = ['n=4 f=1', 'α_j^i ~ α_{j+1}^i', 'α_{n-1}^i ~ β_{n-1}^i', 'β_j^i ~ β_{j-1}^i'];
const WITH_WITNESSES = ['n=4 f=1', 'α^0 ~p1 α_1^0', 'α_{n-1}^0 ~p1 β_{n-1}^0'];

/** A proof with a repeated line, and then up to two slips. Each line has its own comment. */
function damaged(proof: readonly string[], headerLines: number): fc.Arbitrary<string> {
  const header = proof.slice(0, headerLines - 1);
  const body = proof.slice(headerLines - 1);
  const slipped = (lines: readonly string[]) =>
    fc.constantFrom(lines, ...draftsOf(lines).map((draft) => draft.lines));
  const repeated = body.slice(1).map((line, i) => body.toSpliced(i + 1, 0, line));
  return fc
    .oneof(fc.constant(body), fc.constantFrom(...repeated))
    .chain(slipped)
    .chain((lines) => fc.oneof(fc.constant(lines), slipped(lines)))
    .map((lines) => [...header, ...lines.map((line, i) => `${line} # remark ${i}.`)].join('\n'));
}

const chains = fc.oneof(
  ...[PROOFS['one line'], PROOFS['own names'], STATEMENTS, WITH_WITNESSES].map((lines) =>
    damaged(lines, 1),
  ),
);
const ranges = fc.constantFrom('', '-n 3..5', '-n 4..6', '-n 3..4 -f 1..2');
const aims = fc.constantFrom('', '--next', '--claim bound');

law([chains, ranges, aims], { numRuns: draws(48) })(
  'following the advice on a chain never loops, loses a comment, adds X ~ X or breaks a size',
  async (draft, range, aim) => {
    premise((await expectNoHarm(draft, `${range} ${aim}`.trim())) > 0);
  },
);

law([damaged(LEMMAS.split('\n'), 2), fc.constantFrom('', '-f 1..3')], { numRuns: draws(40) })(
  'following the advice on a proof with lemmas never loops, loses a comment or breaks a size',
  async (draft, range) => {
    premise((await expectNoHarm(draft, range)) > 0);
  },
);

test.each([
  ['a false statement next to a proof', [...STATEMENTS, 'α^i ~ α^{i+1}'].join('\n'), ''],
  ['an unknown name', 'n=4 f=1\nα^i ~ X^i', ''],
  ['witnesses that depend on n', 'n=4 f=1\nα^0 ~p1 α_1^0 ~p2 α_2^0', '-n 3..6'],
])('the advice on %s does no harm', async (_, draft, options) => {
  await expectNoHarm(draft, options);
});

test('a witness that crashes is not hidden by a numbering that skips its instance', async () => {
  const draft = STATEMENTS.join('\n').replace(/~ (?=β)/g, '~p_i ');
  expect(edited(draft, await reportsOn(draft, ''))).toBe(draft.replace('~p_i', '~'));
});

test('an edit that completes the proof by saying nothing is not offered', async () => {
  const draft = [...STATEMENTS, 'α^i ~ α_0^{i+1}'].join('\n');
  const reports = await reportsOn(draft, '');
  expect(reports[0]!.verdict).toBe('rejected');
  expect(edited(draft, reports) ?? '').not.toMatch(/α\^i ~ α_0\^i$/);
});

test('no edit to a clause hides an error by skipping most of the values', async () => {
  const text =
    'n=4 f=1\nC_k := 1^k 0^{n-k}\nC_k ~ C_k p_k@1-p3 ~ C_k p_k@1-p2,p3 ~ C_k p_k@1 ~ ' +
    'C_{k+1} p_k@1 ~ C_{k+1} p_k@1:p1 ~ C_{k+1} for 0 ≤ k < n';
  const reports = await reportsOn(text, '');
  expect(reports[0]!.verdict).toBe('rejected');
  expect(edited(text, reports)).toBeUndefined();
});

test("the author's own X ~ X does not prevent a fix elsewhere", async () => {
  const draft = 'n=3 f=1\n000 ~ 000\n~p2 000 p0@1-p2';
  expect(edited(draft, await reportsOn(draft, ''))).toBe(draft.replace('~p2', '~p1'));
});

test('a fix that breaks the next larger n is withheld only if the text has variables', async () => {
  // For n=3, the last witness must be p2. For n=4, it must stay p1.
  const plain = 'n=3 f=1\nα^0 ~p1 α_1^0 ~p1 α_2^0';
  expect(edited(plain, await reportsOn(plain, ''))).toBe(plain.replace('~p1 α_2', '~p2 α_2'));

  const general = `${plain}\nβ_j^i ~ β_{j-1}^i`;
  const reports = await reportsOn(general, '');
  expect(reports[0]!.verdict).toBe('rejected');
  expect(edited(general, reports) ?? '').not.toContain('~p2');
});
