import { describe, expect, test } from 'vitest';
import { diagnose } from '../../../src/app/language-server/diagnose.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';
import { gradeOf, guessesIn } from './guessed.js';
import { instancesIn, outcomeOf } from './outcome.js';

const MESSAGES = 'α_j^i ~ α_{j+1}^i\nβ_j^i ~ β_{j+1}^i';
const PROOF = `${MESSAGES}\nα_{n-1}^i ~ β_{n-1}^i`;
/** Its first line is false for j=0. */
const BORROWING = 'α_j^i ~ β_j^i\nβ_j^i ~ β_{j-1}^i for j = n-1';

test.each([
  [BORROWING, 2, /clause on line 3 was applied .* false for j=0, i=0/],
  ['α^i ~ α_j^i\nα_j^i for j ≤ 1', 2, /clause on line 3 was applied/],
  ['For j ≥ 1:\nα_j^i ~ α_{j+1}^i\nα_j^i ~ β_j^i', 4, /clause on line 2 was applied/],
  ['α_j^i ~ β_j^i\nα_j^i ~ α_{j-1}^i for j ≥ 1', 2, /line 3 was not applied .* would hold/],
  ['A_j := α_j^0\nfor j ≥ 1\nα_j^0 ≈ β_j^0', 2, /applied to the definition/],
  ['α^i ~ α_j^i for j < n\n~ α_{j+1}^i for j < n-1', 2, /line 3 was applied to line 2 too .* j=3/],
  ['α^i ~ α_j^i ~ α_{j+1}^i for 0 ≤ j < n', 2, /names was skipped .* j=3/],
  [`${MESSAGES}\n\nα_j^i ~ β_j^i for all i, j ≥ 1`, 5, /applied to i too .* chain lacks/],
  ['α_j^i ~p0 β_j^i for all i and j = n-1', 2, /applied to i too .* false for j=3, i=0/],
  ['α^m ~ α^m p_k@1- for all k and m = 0, …, n', 2, /applied to k too .* would hold/],
  ['α_3^k ~p_q β_3^k for all k and q ≠ k', 2, /applied to k too .* would hold/],
  ['A_{i,j} := α_j^i for all i and j ≥ 1\nA_{i,1} ~ α^i', 2, /applied to i too/],
  ['β_{j-1}^0 ~ β_k^0 for j = k, …, 1', 2, /from k to 1 .* counting up/],
  ['A_j := 0^n p0@1-p_j..p_1\nA_j ~ 0^n', 3, /from j to 1 .* counting up .* false for j=3/],
  ['C := 0^n\nC p2@1 = C p2@1:p_1,…,p_0', 3, /read as empty/],
  ['0^n p3@1:p0,p2,…,p_j ≈ 0^n', 2, /steps of one/],
  ['A_k = 0^n p_k@2\nα^i ~ α_1^i', 2, /gives it no member/],
  ['β_0^i = α_i\nα^i ~ α_1^i', 2, /definition of α_i, which nothing uses/],
  ['X_1 = α^1\nX_k = α^k', 3, /X_k stays undefined for k=0/],
  ['X_k := α^0 for k > 20\nX_k := α^1\nX_0 = α^1', 3, /only up to k=5/],
  ['X_k := α^0\nX_k ~ α_1^0', 3, /infinitely many/],
])('%j has a guess on line %i', async (text, line, assumed) => {
  const { guesses } = await guessesIn(text);
  expect(guesses).toMatchObject([{ at: { line }, assumed: expect.stringMatching(assumed) }]);
  expect((await gradeOf(text)).status).toBe('open');
});

test.each([
  'α_{j-1}^i ~ α_j^i\nα_j^i ~ β_j^i for j = n-1\nβ_j^i ~ β_{j-1}^i',
  'For j ≥ 1:\n  α_j^i ~ α_{j-1}^i\n  β_j^i ~ β_{j-1}^i\n  α_j^i ~ β_j^i',
  'for j = 0\n  α_j^i = α^i\nfor j ≥ 1\n  α_{j-1}^i ~ α_j^i\n  α_j^i ~ β_j^i ~ β_{j-1}^i',
  `${MESSAGES}\nα_j^i ~ β_j^i ∀i, ∀j ≥ 1`,
  'α^i ≈ α_1^i ≈ … ≈ α_{n-1}^i ≈ β_{n-1}^i ≈ … ≈ α^{i+1}',
  'α^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ α^{i+1}',
  `${PROOF} for all i\nα_j^i ≈ α^i for all i and j = n-1`,
  `${PROOF}\nA_j = α_j^0 for j ≥ 1\nA_0 = 0000\nA_j ~ A_{j+1}`,
  `${PROOF}\nA_{k,0} = α^k\nA_{k,1} = α_1^k`,
  `${PROOF}\n0^n p1@1:p0,p2,…,p_j ≈ 0^n`,
])('%j is a proof without a guess', async (text) => {
  expect(await guessesIn(text)).toEqual({ status: 'proof', guesses: [] });
});

slowTest('a guess is shown in the output, the JSON and the editor', async () => {
  const stdin = `sameview/chain 1\nn=4 f=1\n${BORROWING}\n`;
  const assumed = expect.stringContaining('the clause on line 4 was applied');
  const { exit, stdout, stderr } = await sameview('check -', { stdin });
  expect([exit, stderr]).toEqual([1, assumed]);
  expect(stdout).not.toContain('every statement holds');
  const json = JSON.parse((await sameview('check - --reporter json', { stdin })).stdout);
  expect(json.notes).toMatchObject([{ at: { line: 3 }, guess: { assumed } }]);
  const found = await diagnose(stdin, 'chain', new AbortController().signal);
  expect(found).toMatchObject([
    { code: 'claim.unproven' },
    { code: 'guess', at: { line: 3 }, message: assumed },
  ]);
});

describe('the grade', () => {
  test.each([
    'α^0 ≈ α^n',
    'α^0 ~ … ~ α^n',
    'α^i ~ … ~ β_0^i',
    MESSAGES,
    `${BORROWING}\n\nα^i ~ α^{i+1}`,
  ])('of %j is a final 0', async (text) => {
    expect((await gradeOf(text)).status).toBe('wrong');
  });

  test('stays open for a doubtful list in a plain chain only if its links fail', async () => {
    const text = 'n=6 f=1\n000000 p0@1:p1,p3,…,p5\n\n~p4 000000 p0@1:p1,p3\n';
    expect((await gradeOf(text, {})).status).toBe('open');
    expect((await gradeOf(`${text}~ 111111`, {})).status).toBe('wrong');
  });

  test('stays open if an ellipsis between the same inputs was read as a gap', async () => {
    const { status, guesses } = await gradeOf('α^i ~ … ~ α^i p_i@1 ~ β_{n-1}^i ~ … ~ β_0^i');
    expect([status, guesses[0]?.assumed]).toEqual(['open', expect.stringContaining('one family')]);
  });

  test.each([
    ['α^0 ≈ … ≈ α_3^0', 'open'],
    ['X := 0000\nα^0 ~ … ~ α_3^0', 'open'],
    ['α_j^i := α_j^i\nα_0^0 ~ … ~ α_3^0', 'right'],
    ['α^0 ~ α_1^0 ~ … ~ α_3^0', 'right'],
    ['A_j := 0^n p0@1-p_1..p_j\nA_1 ~ … ~ A_3', 'right'],
  ])('of %j is %s, since one ellipsis over α only restates a question', async (text, status) => {
    expect((await gradeOf(text, {})).status).toBe(status);
  });
});

describe.each([
  ['from', 1, 'from 111 to 000'],
  ['to', 0, 'from 111 to 000'],
  ['from', 0, 'from 000 to 111'],
  ['to', 1, 'from 000 to 111'],
])('if only the end "%s" is required, with all inputs %i', (end, value, ends) => {
  const requirements = { [end]: { inputs: Array(3).fill(value), crashes: [] } };
  const options = { requirements, gaps: 'reject' } as const;

  test('a proof leads to the other end of the bound', async () => {
    expect(await outcomeOf(PROOF, options)).toContain(ends);
  });

  test('a sketch is rejected', async () => {
    expect(await outcomeOf('X_k := α^k\nX_0 ≈ X_n', options)).toMatch(/^rejected/);
  });
});

test.each([
  ['n=4 f=1 first=1\n0^n p_k@1:p_1,…,p_0 = 0^n p_k@1', 4],
  ['n=4 f=1\n0^n p_k@1:p_0,…,p_{n-2},p_{n-1} = 0^n p_k@1-', 4],
  ['n=4 f=1\n0^n p_k@1:p_{n-1},p_{n-2},…,p_1,p_0 = 0^n p_k@1-', 4],
])('the list in %j loses no instance', async (text, count) => {
  expect(await instancesIn(text)).toEqual([count]);
});

test.each(['~p0 … ~p2', '~p2 … ~p0', '≈p1 … ≈'])(
  'a wrong witness in %s is an error',
  async (signs) => {
    expect(await outcomeOf(`β_1^0 ${signs} β_2^0`)).toMatch(/^rejected link\./);
  },
);

test.each([
  ['α_1^0 ~ α_2^0 ~p7 … ~ α_{n-1}^0', 'there is no witness p7'],
  ['α^{k-1} ~ α^{k-1} p_k@2', 'α^0 p1@2 does not exist'],
])('the report on %j says that %s', async (stdin, cause) => {
  const { stdout, stderr } = await sameview('check - -n 3 -f 1', { stdin });
  expect(stdout + stderr).toContain(cause);
});

slowTest(
  'an ellipsis that is a gap only because of a limit leaves the file undecided',
  async () => {
    const text = 'n=1000 f=1\nX_0 := α_1^0\nX_k := α^0 for k ≥ 1\nX_0 ~ … ~ X_{9999+9999+9999}';
    for (const gaps of ['decide', 'reject'] as const)
      expect(await outcomeOf(text, { gaps })).toMatch(/^undecided chain\.too-large/);
  },
);
