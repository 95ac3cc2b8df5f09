import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { chooseAdvice } from '../../../src/proof/advice/choose-advice.js';
import { diagnosisOf } from '../../../src/proof/advice/diagnosis.js';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import type { ChainRequirements } from '../../../src/proof/requirements/requirements.js';
import { NeighbourIndex } from '../../../src/proof/statements/neighbours.js';
import type { Diagnostic } from '../../../src/support/input/diagnostic.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { draws, law, premise } from '../../law.js';
import { PROOFS } from '../fix/drafts.js';

const FEW = { numRuns: draws(160) };
const BOUND = { claim: 'bound' } as const;
const ONE_LINE = PROOFS['one line'][1]!;

async function errorIn(
  lines: readonly string[],
  requirements: ChainRequirements = {},
): Promise<Diagnostic | undefined> {
  const checked = await checkChain(lines.join('\n'), { requirements, gaps: 'check' });
  if (checked.status !== 'rejected') {
    return undefined;
  }
  const diagnosis = await diagnosisOf(checked);
  const request = { searchesFix: true, plans: 'nothing' } as const;
  const advice = await chooseAdvice({ ...checked, diagnosis }, request);
  return 'error' in advice ? advice.error : diagnosis.diagnostics[0];
}

const fixed = (lines: readonly string[], error: Diagnostic | undefined): readonly string[] =>
  editedLines(lines, error?.fix?.edits ?? []);

/** A chain that silences p0, and lists the processes that it misses. */
function silencing(n: number, links: number): readonly string[] {
  const missed = Array.from({ length: links }, (_, k) => `p${n - 1 - k}`);
  const steps = missed.map((_, k) => `${'0'.repeat(n)} p0@1-${missed.slice(0, k + 1)}`);
  return [`n=${n} f=1`, '0'.repeat(n), ...steps.map((step) => `~p1 ${step}`)];
}

const MISSPELLINGS: readonly ((line: string) => string)[] = [
  (line) => line.replace(/\b([01])([01])([01])\b/, '($1,$2,$3)'),
  (line) => line.replace('@', ' @ '),
  (line) => line.replace('@', '@round '),
  (line) => line.replace(/:p/, ':'),
  (line) => line.replace(' p', 'p'),
  (line) => line.replace('~', ''),
];

law(
  [
    fc.integer({ min: 1, max: PROOFS.plain.length - 1 }),
    fc.constantFrom(...MISSPELLINGS),
    fc.constantFrom('', ' # why'),
    fc.integer({ min: 2, max: PROOFS.plain.length }),
  ],
  FEW,
)('the fix writes the line that a hint spells out', async (row, misspell, comment, length) => {
  const meant = PROOFS.plain.slice(0, Math.max(length, row + 1));
  const lines = meant.with(row, misspell(meant[row]!) + comment);
  const error = await errorIn(lines);
  const [, text] = /^write "(.*?)"/.exec(error?.hint ?? '') ?? [];
  if (premise(text !== undefined)) expect(fixed(lines, error)[row]).toBe(text + comment);
});

test.each(MISSPELLINGS.map((misspell) => [misspell('~p1 000 p0@1:p1'), misspell] as const))(
  'one fix corrects every line that has the slip in %s',
  async (_, misspell) => {
    const lines = PROOFS.plain.map((line, row) => (row > 1 ? misspell(line) : line));
    expect(fixed(lines, await errorIn(lines))).toEqual(PROOFS.plain);
  },
);

test('one fix corrects a slip several times in a line, and leaves other slips alone', async () => {
  const other = '~ 0000 p0@round 1';
  const lines = ['n=4 f=1', '0000 ~ 0000 p0@1-3 ~ 0000 p0@1-2,3', other];
  const meant = ['n=4 f=1', '0000 ~ 0000 p0@1-p3 ~ 0000 p0@1-p2,p3', other];
  expect(fixed(lines, await errorIn(lines))).toEqual(meant);
});

test('one fix adds the ~ to every line that is only an execution', async () => {
  const meant = PROOFS.plain.map((line) => line.replace(/~p\d/, '~'));
  const lines = meant.map((line) => line.replace('~ ', ''));
  expect(fixed(lines, await errorIn(lines))).toEqual(meant);
});

test.each([
  ['α^0 0000', 'α^0 = 0000'],
  ['X(k) := 1^k 0^{n-k}', 'X_{k} := 1^k 0^{n-k}'],
  ['α_j^i ~ α_{j-1}^i for j = n-1, …, 1', 'α_j^i ~ α_{j-1}^i for j = n-1, n-2, …, 1'],
  ['0000 // the start', '0000 # the start'],
  ['0000 \\sim_{p_1} 0000 p0@1-3', '0000 \\sim_{p_1} 0000 p0@1-p3'],
  ['0000 ~ 0000 p0@1-p3 p0@1-p2', '0000 ~ 0000 p0@1-p3,p2'],
])('the fix for %s is what its hint says', async (line, meant) => {
  const lines = ['n=4 f=1', line];
  expect(fixed(lines, await errorIn(lines))[1]).toBe(meant);
});

test('the fix moves a field to the model line', async () => {
  const lines = ['n=3 f=1 # small', 'rounds=1', '000'];
  expect(fixed(lines, await errorIn(lines))).toEqual(['n=3 f=1 rounds=1 # small', '', '000']);
});

const EXECUTION = fc
  .tuple(fc.constantFrom('000', '100'), fc.constantFrom('', ' p0@1-p2', ' p0@1-p1', ' p0@1'))
  .map((parts) => parts.join(''));

law([EXECUTION, EXECUTION], FEW)(
  'a hint tells the changes of the inserted links in their order, and no other plan',
  async (from, to) => {
    const lines = ['n=3 f=1', from, `~ ${to}`];
    const error = await errorIn(lines);
    if (!premise(error?.hint?.includes('Did you leave out') === true)) return;

    const steps = fixed(lines, error).join('\n').split('\n').slice(1);
    const inputs = steps.map((step) => /\d{3}/.exec(step)?.[0]);
    const actual = inputs.slice(1).map((input, i) => (input === inputs[i] ? 'message' : 'input'));
    const told = [...error!.hint!.matchAll(/change p\d's input|(?<=to |and )p\d/g)];
    expect(told.map(([words]) => (words.endsWith('input') ? 'input' : 'message'))).toEqual(actual);
    expect(error?.hint).not.toMatch(/silen/);
  },
);

law([fc.integer({ min: 4, max: 7 }), fc.integer({ min: 1, max: 2 })], FEW)(
  'a colon in place of a minus is named, and replaced throughout',
  async (n, links) => {
    const meant = silencing(n, links);
    const lines = meant.map((line) => line.replace('-', ':'));
    const error = await errorIn(lines);
    expect(error?.hint).toContain(`reaches only p${n - 1}`);
    expect(fixed(lines, error)).toEqual(meant);
  },
);

test('a colon is not blamed for a wrong witness', async () => {
  const error = await errorIn(['n=4 f=1', '0000', '~p3 0000 p0@1:p1,p2']);
  expect(error?.hint).toContain('as the witness');
});

law(
  [
    fc.shuffledSubarray(['p0@1-p3', 'p0@2', 'p3@2'], { minLength: 3 }),
    fc.constantFrom('α^i', '0000'),
  ],
  FEW,
)('the later crash of a process is named, and removed', async (crashes, start) => {
  const line = (kept: readonly string[]): string =>
    `${start} p0@2 p3@2 ~ ${start} ${kept.join(' ')}`;
  const lines = ['n=4 f=2', line(crashes)];
  const error = await errorIn(lines);
  expect(error?.hint).toContain('remove "p0@2"');
  expect(fixed(lines, error)[1]).toBe(line(crashes.filter((crash) => crash !== 'p0@2')));
});

law([fc.integer({ min: 2, max: 3 }), fc.integer({ min: 2, max: 3 }), fc.boolean()], FEW)(
  'a proof for one crash is told that more crashes need a new proof',
  async (f, correct, statesRounds) => {
    const model = `n=${f + correct} f=${f}${statesRounds ? ` rounds=${f}` : ''}`;
    const error = await errorIn([model, ONE_LINE]);
    expect(error?.hint).toMatch(new RegExp(`rules out 1 round.*crash in round ${f}`));
    expect(error?.fix).toBeUndefined();
  },
);

test.each([
  [['n=2 f=1', ONE_LINE]],
  [['n=2 f=1', '00', '~ 00 p0@1-']],
  [['n=3 f=2', ...PROOFS['two crashes'].slice(1)].with(0, 'n=3 f=2 first=1')],
])('at a size without a proof, the hint says so and has no fix (%#)', async (lines) => {
  const error = await errorIn(lines, { ...BOUND, leavesRoundsOpen: true });
  expect(error?.hint).toMatch(/^no chain can prove the bound/);
  expect(error?.fix).toBeUndefined();
});

const STATEMENTS = ['α_j^i ~ α_{j+1}^i', 'α_{n-1}^i ~ β_{n-1}^i', 'β_j^i ~ β_{j+1}^i'];

law([fc.integer({ min: 3, max: 5 }), fc.subarray(STATEMENTS, { minLength: 1, maxLength: 2 })], {
  numRuns: draws(80),
})('adding the statements that the hints name completes a proof', async (n, statements) => {
  let lines: readonly string[] = [`n=${n} f=1`, ...statements];
  for (let missing = STATEMENTS.length - statements.length; missing > 0; missing--) {
    const error = await errorIn(lines, BOUND);
    expect(error?.hint).toContain(`add "${error?.fix?.lines[0]?.text}"`);
    lines = fixed(lines, error).join('\n').split('\n');
  }
  expect(await errorIn(lines, BOUND)).toBeUndefined();
});

test('an input change is named even if the file has no name for its other side', async () => {
  const lines = [...PROOFS['own names'].slice(0, 3), 'X_k ~ Y_{k,0}', 'Y_{k,j} ~ Y_{k,j+1}'];
  expect((await errorIn(lines, BOUND))?.hint).toMatch(/before p0's input changes.* ~ 1000 p0@1$/);
});

test('the missing statement is named for a family with many indices', async () => {
  const text = [
    'n=4 f=2',
    'A_{i,x,k,j} := 1^{i+x} 0^{n-i-x} p_k@2-p_0..p_{j-1}',
    '0000 ~ A_{0,0,0,0}',
  ].join('\n');
  const { statements } = await checkChain(text, { requirements: {}, gaps: 'check' });
  expect(statements?.missingStatement()).toBe('A_{i,x,k,j} ~ A_{i,x,k,j+1}');
});

test('a missing link does not replace one crashing process with another', () => {
  const crashOf = (process: number): Execution => ({
    inputs: [0, 0, 0],
    crashes: [{ process, round: 1, reaches: [0, 1, 2].filter((other) => other !== process) }],
  });
  const index = new NeighbourIndex({ n: 3, f: 1, rounds: 1 }, [crashOf(1)]);
  expect(index.neighboursOf(crashOf(0))).toEqual([]);
});
