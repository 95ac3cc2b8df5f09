import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { SPELLINGS } from '../../../src/model/notation/signs.js';
import { diagnosisOf } from '../../../src/proof/advice/diagnosis.js';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { readChain } from '../../../src/proof/check/library.js';
import { plainNotation } from '../../../src/proof/read/markup/markup.js';
import { draws, law, premise } from '../../law.js';

const MODEL = { n: 4, f: 1, rounds: 1 };

/** The steps that a text is read as, or its error. */
async function stepsIn(text: string): Promise<unknown> {
  const steps: string[] = [];
  const result = await readChain(
    text,
    {
      model: () => undefined,
      execution(execution, witness, _, leap) {
        const sign = leap ? (leap.isEllipsis ? '…' : '≈') : `~${witness ?? ''}`;
        return void steps.push(`${sign} ${formatExecution(execution)}`);
      },
    },
    MODEL,
  );
  return result.kind === 'complete' ? steps : result;
}

test.each([
  ['\\alpha^0 &\\approx \\alpha^1 \\\\[2pt]\n&\\approx \\alpha^n', 'α^0 ≈ α^1 ≈ α^n'],
  ['\\alpha^0~\\approx~\\alpha^1~=~1000', 'α^0 ≈ α^1'],
  ['\\alpha^0~\\sim_{p_1}~\\alpha_1^0~\\sim~\\dots~\\sim~\\alpha^n', 'α^0 ~p1 α_1^0 ~ … ~ α^n'],
  ['{\\alpha}^{0} \\approx {\\alpha}_{1}^{2}', 'α^0 ≈ α_1^2'],
  ['0000 \\sim^3 0000 \\sim_3 0000 \\sim_{2} 0000', '0000 ~p3 0000 ~p3 0000 ~p2 0000'],
  ['α⁰ ∼pₙ₋₁ αₙ₋₁⁰ ∼ₚ₁ α⁰', 'α^0 ~p3 α_3^0 ~p1 α^0'],
  ['α^0 ≈ · · · ≈ α^1 ~ . . . ~ α^n', 'α^0 ~ … ~ α^1 ~ … ~ α^n'],
  ['α^0 ≈ α^1\n...\nα^3 ≈ α^n', 'α^0 ≈ α^1 ~ … ~ α^3 ≈ α^n'],
  ['α^0\n· · ·\nα^n', 'α^0 ~ … ~ α^n'],
  ['α^0 ≈ α^1 (1)\n≈ α^2, (2.10)\n≈ α^n. (*)', 'α^0 ≈ α^1 ≈ α^2 ≈ α^n'],
  ['0000 ~ 0000 p0@1-p3 (12)', '0000 ~ 0000 p0@1-p3'],
  [
    '$alpha^0 tilde_(p_1) alpha_1^0 approx alpha_(n-1)^0 \\\n tilde dots.c tilde alpha^n$',
    'α^0 ~p1 α_1^0 ≈ α_3^0 ~ … ~ α^n',
  ],
  ["A' := 0000 \\\\\nA' \\sim A' \\approx '1111'", '0000 ~ 0000 ≈ 1111'],
  ['1²0ⁿ⁻² ≈ 1^3 0', '1100 ≈ 1110'],
])('%j is read as %s', async (pasted, plain) => {
  const expected = await stepsIn(plain);
  expect(expected).toBeInstanceOf(Array);
  expect(await stepsIn(pasted)).toEqual(expected);
});

test.each(Object.entries(SPELLINGS).flatMap(([sign, all]) => all.map((it) => [it, sign])))(
  'the spelling %s stands for %s',
  (spelling, sign) => expect(plainNotation(`A ${spelling} B`)).toBe(`A ${sign} B`),
);

test.each(['~p1 (1100)', '~p1 (10)', '~p1 0000 p0@1- (2)'])(
  'the parentheses in %s are not skipped as an equation number',
  async (line) => expect(await stepsIn(`0000\n${line}\n~ 0000`)).toMatchObject({ kind: 'invalid' }),
);

/** Each token with its plain form. A failure is a token of its own. */
const EXECUTIONS = [
  [['α^0', '\\alpha^{0}', '{\\alpha}^0', 'α⁰', '𝛼⁰', 'alpha^0']],
  [['α_3^1', '\\alpha_{n-1}^{1}', 'αₙ₋₁¹', 'alpha_(n-1)^1']],
  [
    ['0000', '\\texttt{0000}', '$0000$'],
    ['p0@1-p3', 'p_0@1-p_{3}', 'p₀@1–p₃', '\\mathtt{p0@1-p3}'],
  ],
  [
    ['α^1', '\\alpha^1', 'α¹'],
    ['p2@1', 'p_{2}@1', 'p_{n-2}@1'],
  ],
];
const SIGNS = [
  ['~', '∼', '\\sim', '&\\sim', '~\\sim~', 'tilde'],
  ['~p1', '\\sim_{p_1}', '\\overset{p_{1}}{\\sim}', '∼ₚ₁', '\\sim^1'],
  ['≈', '\\approx', '&\\approx', 'approx'],
];

const spelled = (all: readonly string[]) =>
  fc.constantFrom(...all).map((typed) => ({ typed, plain: all[0]! }));
const anExecution = fc
  .constantFrom(...EXECUTIONS)
  .chain((parts) => fc.tuple(...parts.map(spelled)));
const aStep = fc
  .tuple(fc.constantFrom(...SIGNS).chain(spelled), anExecution)
  .map((it) => it.flat());
const aChain = fc
  .tuple(anExecution, fc.array(aStep, { minLength: 1, maxLength: 4 }))
  .map(([start, steps]) => [start, ...steps]);

async function firstError(text: string) {
  const checked = await checkChain(text, {
    requirements: { model: MODEL },
    gaps: 'decide',
    all: true,
  });
  const all = checked.status === 'rejected' ? (await diagnosisOf(checked)).diagnostics : [];
  return all.find((it) => it.code === 'format.syntax');
}

law(
  [
    aChain,
    fc.nat(),
    fc.constantFrom('\\foo', '\\simeq', '?!', '†', 'oops', '\\frac{1}{2}', '→'),
    fc.constantFrom(' ', ' \\\\\n'),
    fc.constantFrom('@', '$@$', '\\[ @ \\]', '  @ % remark'),
  ],
  { numRuns: draws(2000) },
)(
  'the caret is under a bad token in LaTeX or Unicode',
  async (chain, place, bad, between, frame) => {
    const steps = chain.map((step) => step.map((it) => it.typed));
    const step = steps[place % steps.length]!;
    step.splice(1 + ((place >> 3) % step.length), 0, bad);
    const text = frame.replace('@', () => steps.map((it) => it.join(' ')).join(between));
    const { at } = (await firstError(text))!;
    expect(text.split('\n')[at!.line - 1]!.slice(at!.column - 1), text).toMatch(
      new RegExp(`^${bad.replace(/[\\?{}]/g, '\\$&')}`),
    );
  },
);

const SLIPS: readonly ((token: string) => string)[] = [
  (it) => `(${it})`,
  (it) => `${it}(1)`,
  (it) => `${it} (1) `,
  (it) => `${it};`,
  (it) => it.replace('@', ' @ '),
  (it) => it.replace(/p(\d)@/, '$1@'),
  (it) => it.replace('0000', '0,0,0,0'),
  (it) => it.replace('0000', '0O00'),
];

law([aChain, fc.nat(), fc.constantFrom(...SLIPS)], { numRuns: draws(2000) })(
  'a corrected step in a hint claims what its author meant',
  async (chain, place, slip) => {
    const lines = chain.map((step) => step.map((it) => it.plain).join(' '));
    const line = 1 + (place % (lines.length - 1));
    const [sign, ...tokens] = chain[line]!.map((it, i) => (i === 0 ? it.plain : it.typed));
    const wrong = (place >> 3) % tokens.length;
    const typed = lines.with(line, [sign, ...tokens.with(wrong, slip(tokens[wrong]!))].join(' '));
    const { message = '', hint = '' } = (await firstError(typed.join('\n'))) ?? {};
    expect(message + hint).not.toMatch(/≈.*replace it with/);
    const [, corrected] = /^write "(.*)"$/.exec(hint) ?? [];
    if (!premise(corrected !== undefined)) return;
    const meant = await stepsIn(lines.join('\n'));
    expect(await stepsIn(lines.with(line, corrected!).join('\n')), typed[line]).toEqual(meant);
  },
);

const check = (words: readonly string[], stdin = '') => sameview(['check', ...words], { stdin });

test.each([[[]], [['--strict']]])(
  'a chain without a model is never told to change ≈',
  async (more) => {
    const { exit, stdout } = await check(['-', ...more], 'α⁰ ≈ αⁿ');
    expect(exit).toBe(2);
    expect(stdout).not.toContain('replace it');
    expect(stdout).toMatch(
      more.length > 0 ? /sameview\/chain 1/ : /has no model.*n=4 f=1.*-n and -f/s,
    );
  },
);

test.each([
  ['f=1', ['-n', '3'], { n: 3, f: 1, rounds: 1 }],
  ['sameview/chain 1\nn=3', ['-f', '1'], { n: 3, f: 1, rounds: 1 }],
  ['first=1', ['-n', '4', '-f', '2', '-r', '1'], { n: 4, f: 2, rounds: 1 }],
  ['sameview/chain 1', ['-n', '3', '-f', '1'], { n: 3, f: 1, rounds: 1 }],
  ['f=1 failures=message-loss', ['-n', '2'], { n: 2, f: 1, failures: 'message-loss' }],
])('the options complete the model %j', async (head, options, model) => {
  const { stdout } = await check(['-', '--json', ...options], `${head}\nα^0 ≈ α^n`);
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'unfinished', shortfalls: ['gap'], model });
});

test('names in --from and --to use the n of the model line, unless -n replaces it', async () => {
  const text = 'n=3 f=1\nα^0 ~ α_1^0';
  expect((await check(['-', '-n', '4', '--to', 'α^n'], text)).stdout).toContain('not at 1111');
  expect((await check(['-', '--from', 'α^0', '--to', 'α_1^0'], text)).exit).toBe(0);
  expect((await check(['-', '--to', 'α^n'], text)).stdout).toContain('not at 111');
});

test.each([
  ['n=4 f=2\n0000 ≈ 0000 p1@1 ~ 1000 p1@1 ≈ 1111', true],
  ['n=4 f=2 first=0\n0000 ≈ 0000 p1@1 ~ 1000 p1@1 ≈ 1111', false],
  ['n=4 f=2\n0000 ≈ 0000 p1@1 ~ 1100 p1@1 ≈ 1111', false],
])('for %j, whether first=1 is suggested is %s', async (text, isSuggested) => {
  const { exit, stdout } = await check(['-'], text);
  expect([exit, stdout.includes('first=1')]).toEqual([1, isSuggested]);
});

test.each([
  ['n=3 f=1\n111 ≈ 000', 'would prove the lower bound'],
  ['n=3 f=1\n000 ≈ 111 p0@1', 'but not under weak validity'],
])('the sketch %j gets the advice on its ends that a full chain gets', async (text, advice) => {
  expect((await check(['-'], text)).stdout).toContain(advice);
});

test('an argument is a chain if it has a sign between executions and is no file', async () => {
  const model = ['-n', '4', '-f', '1'];
  expect((await check(['α^0 ≈ α^1', ...model])).stdout).toMatch(/^sketch: /);
  expect((await check(['α^0 ~ α^1', ...model])).stdout).toMatch(/^the chain:1:5: .*│ α\^0 ~ α\^1/s);
  expect((await check(['backup~1.chain'])).stderr).toContain('no such file');
  const files = { '000~111': 'n=3 f=1\n000' };
  expect((await sameview(['check', '000~111'], { files })).stdout).toContain('a single execution');
});

test('with several files or sizes, each verdict says what it is about', async () => {
  const files = { 'a.chain': 'f=1\nα^0 ≈ α^n', 'b.chain': 'f=1\nα^0 ~ α_1^0', 'c.chain': 'f=1\n?' };
  const { stdout } = await sameview('check a.chain b.chain c.chain -n 3', { files });
  expect(stdout).toMatch(
    /^unfinished: a\.chain: .*^unfinished: b\.chain: .*^invalid: could not read c\.chain/ms,
  );
  const sizes = await sameview('check a.chain -n 2..3', { files });
  expect([sizes.exit, sizes.stdout]).toEqual([
    1,
    expect.stringMatching(/^unfinished: a.chain, n=2: .*^unfinished: a.chain, n=3: /ms),
  ]);
});
