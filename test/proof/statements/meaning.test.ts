import { describe, expect, test } from 'vitest';
import { briefExecution } from '../../../src/model/notation/notation.js';
import { judgeChain, readChain } from '../../../src/proof/check/library.js';
import { sameview } from '../../app/cli/sameview.js';
import { largest, slowTest } from '../../law.js';
import { NO_FIXES } from '../fix/no-fixes.js';
import { outcomeOf } from './outcome.js';

const ALPHAS = 'α_j^i ~ α_{j+1}^i';
const BETAS = 'β_j^i ~ β_{j+1}^i';
const FLIP = 'α_{n-1}^i ~ β_{n-1}^i';
const TURN = 'α^i ≈ α_{n-1}^i ~ β_{n-1}^i ≈ α^{i+1}';
const lines = (...texts: readonly string[]): string => texts.join('\n');
const PROOF = lines(ALPHAS, BETAS, TURN);

/** With so few processes, nobody survives to hide a change of inputs. */
const TOO_FEW = 'n=2 f=1';

const check = (options: string, stdin: string) => sameview(`check - ${options}`, { stdin });

describe('a ≈', () => {
  test.each([
    ['is established by stated links', PROOF],
    ['is established by links below it', lines('α^0 ≈ α^n', TURN, BETAS, ALPHAS)],
    ['is a link if all its instances are', lines(ALPHAS.replace('~', '≈'), BETAS, FLIP)],
    ['does no harm as a gap that the chain does not use', lines(PROOF, '010 ≈ 101')],
  ])('%s', async (_, text) => {
    expect(await outcomeOf(text)).toBe('proof from 000 to 111');
  });

  test.each([
    ['a lemma is missing', lines(ALPHAS, TURN, 'α^0 ≈ α^n'), '3'],
    ['only some instances are links', lines('α_j^i ≈ α_k^i', BETAS, FLIP), '2'],
    ['it is no link, in instances that continue one another', TURN, '2'],
    ['it is an ellipsis between families', lines(ALPHAS, BETAS, FLIP.replace('~', '~ … ~')), '4'],
    ['a longer claim would cover it', lines('α^0 ≈ α^n', ALPHAS, FLIP, 'β^i ≈ β_2^i'), '5'],
    ['it is the later of two', lines('β_2^i ≈ β^i', ALPHAS, 'β^k ≈ β_2^k', FLIP), '4'],
  ])('is a gap if %s', async (_, text, gaps) => {
    expect(await outcomeOf(text)).toBe(`sketch with gaps on lines ${gaps}`);
  });

  test('is rejected if it is false, even if the chain does not use it', async () => {
    const text = lines(TOO_FEW, FLIP, 'α^i ≈ α^{i+1}', FLIP);
    expect(await outcomeOf(text)).toMatch(/^rejected chain.not-connected on line 3/);
  });
});

slowTest.each([
  'α_j^i ≈ α_k^i ≈ β_l^i ≈ β_m^i',
  'α_j^i ≈ β_k^l',
  'α_j^i ≈ β_k^i\nα_j^i ≈ α_k^i for j ≠ k',
  'α_j^i = α_k^i\nβ_j^i = β_k^i\nα_2^i ~ β_2^i',
  'α_j^i ≈p_q α_k^i\nβ_j^i ≈p_q β_k^i\nα_2^i ~ β_2^i',
  'α^0 ~ … ~ α^n',
  'α_j^i ~ … ~ α_k^l\nβ_j^i ~ … ~ β_k^l\nα_2^i ~ β_2^i',
  'α^i ~ … ~ α_1^i ~ … ~ α_2^i ~ … ~ β_2^i ~ … ~ β_1^i ~ … ~ β^i',
  'α^i := 0^n\nα^0 ~ α^n',
  'X := 000 := 111',
  'X := 000 = 111',
  '000 = X = 111\nX ~ X',
  'X := 000\nX ~ X := 111',
  'X_k := 000 for k < 2\nX_k := 111 for k ≥ 2\nX_k = X_{k+1}',
  'X_k := 000 for k < 1\nX_k = X_{k-1}\nX_0 ≈ 111',
])('%j is no proof, because it does not state its links', async (text) => {
  const ends = '--from 000 --to 111';
  expect(await outcomeOf(text)).not.toMatch(/^proof/);
  expect((await check(`-n 3 -f 1 ${ends}`, lines(text, NO_FIXES))).exit).toBeOneOf([1, 2]);
});

describe('an ellipsis over a family', () => {
  const LINE = 'α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}';

  slowTest('finishes the proof in one line, for every n from 3 to 20', async () => {
    const { stdout } = await check('-n 3..20 -f 1 --claim bound', LINE);
    expect(stdout).toContain('a proof for each n from 3 to 20, with 15 to 780 links');
  });

  test('states its links in a plain chain too', async () => {
    const { stdout } = await check('-n 5 -f 1 --json', 'α_0^0 ~ … ~ α_4^0 ~ β_4^0 ~ … ~ β_0^0');
    expect(JSON.parse(stdout)).toMatchObject({ shortfalls: ['ends'], links: 9 });
  });

  test('is a gap if two members are not linked, and a note names them', async () => {
    const { stdout, stderr } = await check('-n 3 -f 1', 'α^0 ~ … ~ α^n');
    expect(stdout).toMatch(/^unfinished: .* 1 gap/);
    expect(stderr).toContain('because α^0 and α^1 are not linked');
  });

  test('needs witnesses if they are required, unless gaps are allowed', async () => {
    const exitWith = async (options: string) =>
      (await check(`-n 4 -f 1 --claim similar --require-witnesses ${options}`, 'α_0^0 ~ … ~ α_2^0'))
        .exit;
    expect([await exitWith(''), await exitWith('--allow-gaps')]).toEqual([1, 0]);
  });
});

describe('a ≈ that cannot be decided', () => {
  const model = 'n=7 f=3 rounds=4 failures=general-omission';

  test('exits with 3 if the chain needs it and gaps are allowed', async () => {
    const text = lines(model, 'α^0 ≈ α^n', 'α^i ~ α^i');
    expect((await check('--allow-gaps', text)).exit).toBe(3);
    expect((await check('', text)).exit).toBe(1);
  });

  test('gets a note otherwise', async () => {
    const text = lines(model, 'α^0 ≈ α^1', 'α^i ~ α^i p0!r:p1');
    const { exit, stdout, stderr } = await check('--claim similar --allow-gaps', text);
    expect(exit).toBe(0);
    expect(stdout + stderr).toContain('this ≈ cannot be decided, but the chain does not need it');
  });
});

describe('the ends of the chain', () => {
  test.each([
    ['prove the bound if they can', lines(PROOF, 'α^1 ≈ α^2'), 'proof from 000 to 111'],
    ['are else those of the last statement', lines(ALPHAS, FLIP), 'from 000 p0@1 to 100 p0@1'],
    ['are those of instances that continue one another', 'α_j^0 ~ α_{j+1}^0', '000 to 000 p0@1'],
  ])('%s', async (_, text, outcome) => {
    expect(await outcomeOf(text)).toContain(outcome);
  });

  slowTest('are the required ones, in which α is the built-in one', async () => {
    const text = lines('A_j^i := α_j^i', 'α^i := 111', 'A_j^i ~ A_{j+1}^i');
    const { exit, stdout } = await check('-n 3 -f 1 --from α_2^1 --to α^1 --json', text);
    expect({ exit, ...JSON.parse(stdout) }).toMatchObject({ exit: 0, links: 2 });
    expect((await check('-n 3 -f 1 --from α^0 --to α^1', text)).exit).toBe(1);
  });

  test('are joined by links with witnesses if those are required', async () => {
    const text = lines('α_0^0 ~p1 α_1^0 ~p1 α_2^0 ~p3 α_3^0', 'X := α_2^0', 'α^0 ≈ X');
    const options = '-n 4 -f 1 --from α^0 --to α_3^0 --require-witnesses';
    expect((await check(options, text)).exit).toBe(0);
  });

  test('join two spellings of an execution without a statement', async () => {
    const text = lines('n=4 f=2', '0000 p0@1:p1,p2,p3 ~ 0000 p0@2:p1', 'α^i p0@2 ~ α^i p0@2:p2');
    expect((await check("--from '0000 p0@2:p1' --to '0000 p0@2:p2'", text)).exit).toBe(0);
  });
});

describe('check', () => {
  slowTest('says where statements break off', async () => {
    const text = lines('n=3 f=1', ALPHAS, BETAS, `${FLIP} for i ≠ 1`);
    const sentence = /as far as α_2\^1; α_2\^1 ~ β_2\^1 would be line 4 for i=1, but .* the clause/;
    const [plain, strict] = [await check('', text), await check('--claim bound', text)];
    expect([plain.exit, strict.exit]).toEqual([1, 1]);
    for (const { stdout, stderr } of [plain, strict])
      expect((stdout + stderr).replace(/\s+/g, ' ')).toMatch(sentence);
  });

  slowTest('reports a line once with --all, and counts its false instances', async () => {
    const text = lines('α_j^i ~ α_k^i', FLIP, 'α^i ~ α^{i+1}');
    const { exit, stdout, stderr } = await check('-n 3 -f 1 --all', text);
    expect(exit).toBe(1);
    expect((stdout + stderr).match(/\d+ instances/g)).toEqual(['6 instances', '3 instances']);
  });

  test('gives the number of instances of each statement with --why', async () => {
    const { stdout } = await check('-n 3 -f 1 --why', PROOF);
    expect(stdout).toMatch(/line 1\b.*\b6\b.*line 2\b.*\b6\b.*line 3\b.*\b3\b/s);
  });
});

const CRASHES = [
  'C_k := 1^k 0^{n-k}',
  'C_m ~ C_m p_k@1:p_0..p_{n-1}',
  'C_m p_k@1:p_0..p_j ~ C_m p_k@1:p_0..p_{j-1}',
  'C_k p_k@1 ~ C_{k+1} p_k@1',
];
const omissions = (sign: string): readonly string[] => [
  'C_k := 1^k 0^{n-k}',
  `C_m ~ C_m p_k${sign}1:p_0..p_{n-1}`,
  `C_m p_k${sign}1:p_0..p_j ~ C_m p_k${sign}1:p_0..p_{j-1}`,
  `C_k p_k${sign}1 ~ C_{k+1} p_k${sign}1`,
];

slowTest.each([
  ['n=3 f=1', CRASHES],
  ['n=4 f=1 failures=one-per-round', CRASHES],
  ['n=3 f=1 failures=send-omission', omissions('!')],
  ['n=3 f=1 failures=general-omission', omissions('!')],
  ['n=3 f=2 rounds=1 failures=message-loss', omissions('/')],
  ['n=3 f=1 rounds=0 failures=receive-omission', ['1^k 0^{n-k} ~ 1^{k+1} 0^{n-k-1}']],
  ['n=3 f=1 validity=proposed uniform=1', CRASHES],
  ['n=3 f=1 validity=sender', CRASHES],
  ['n=3 f=1 validity=commit', CRASHES],
  ['n=3 f=1 validity=unanimous', CRASHES],
  ['n=3 f=1', ['αⱼⁱ ∼ αⱼ₊₁ⁱ', 'βⱼⁱ ∼ βⱼ₊₁ⁱ', 'αₙ₋₁ⁱ ∼ βₙ₋₁ⁱ', 'α⁰ ≈ αⁿ']],
  [
    'n=3 f=1 first=1',
    [
      String.raw`\begin{align*}`,
      String.raw`\gamma_k &\coloneqq 1^{k} 0^{n-k} \\`,
      String.raw`A_{m,k}^{j} &:= \gamma_m\ p_k@1:p_1,\ldots,p_j \\`,
      String.raw`A_{m,k}^{j} &\sim A_{m,k}^{j+1} \quad \text{for } 0 \le j < n \\`,
      String.raw`\gamma_{k-1} &\sim A_{k-1,k}^{n} \approx A_{k-1,k}^{0} \\`,
      String.raw`&\sim A_{k,k}^{0} \approx A_{k,k}^{n} \sim \gamma_k.`,
      String.raw`\end{align*}`,
    ],
  ],
])('with %s, statements are a proof, and so is their expansion (%#)', async (model, body) => {
  const stdin = lines(model, ...body);
  expect(await outcomeOf(stdin)).toMatch(/^proof/);
  const { stdout } = await sameview('expand -', { stdin });
  const rounds = /rounds=(\d+)/.exec(stdout)?.[1];
  expect(await check(`--claim bound -r ${rounds}`, stdout)).toMatchObject({ exit: 0, stderr: '' });
});

describe('the library', () => {
  const [proof, sketch, wrong] = [PROOF, lines(ALPHAS, TURN), lines(PROOF, 'α^i ~ β^i')].map((it) =>
    lines('n=3 f=1', it),
  ) as [string, string, string];

  test('reads the chain that statements give', async () => {
    const seen: string[] = [];
    const result = await readChain(proof, {
      model: () => undefined,
      execution: (execution) => void seen.push(briefExecution(execution)),
    });
    expect(result.kind).toBe('complete');
    expect([seen.length, seen[0], seen.at(-1)]).toEqual([16, '000', '111']);
  });

  test('does not read false statements', async () => {
    const result = await readChain(wrong, { model: () => undefined, execution: () => undefined });
    expect(result).toMatchObject({ kind: 'invalid', diagnostic: { at: { line: 5 } } });
  });

  test('accepts a proof, but neither a sketch nor a false statement', async () => {
    const judgements = await Promise.all([proof, sketch, wrong].map((it) => judgeChain(it, {})));
    expect(judgements.map((it) => it.kind)).toEqual(['accepted', 'faulty', 'faulty']);
  });
});

const aliases = [...'BCDEFGHIJKLMNO'].map(
  (letter, i) => `${letter}_{i,j,k,l} := ${'ABCDEFGHIJKLMN'[i]}_{i,j,k,l}`,
);
const tower = Array.from({ length: 501 }, (_, i) => `A_${i + 1} := A_${i}`);

slowTest.each([
  ['assignments', 'n=60 f=1\nα_j^i ≈ α_k^l', /^undecided.* 10,000,000 assignments/],
  ['steps', `α^i${'\n~ α^i'.repeat(10_000)}`, /too-long.* at most 10,000 steps/],
  ['depth', lines('A_0 := 000', ...tower), /too-long.* at most 500 definitions/],

  [
    'the work for their assignments',
    lines('n=40 f=1', 'A_{i,j,k,l} := α^i p_j@1:p_j', ...aliases, 'O_{i,j,k,l} ~ α^0'),
    /^undecided.* assignments/,
  ],
  ['instances', 'n=90 f=1\nα_j^i ≈ α_k^i', /^undecided.* 1,000,000 executions/],
  [
    'the size of instances, of which the first and the last are small',
    'n=41 f=40 rounds=200 failures=message-loss\n0^n p0/k..l ~ 0^n p0/k..l',
    /^undecided.* 1,000,000 executions/,
  ],
  ...largest([
    'the size of instances that have many rounds but few processes',
    'n=2 f=2 rounds=500 failures=message-loss\n00 p0/k..l ~ 00 p0/k..l',
    /^undecided.* 1,000,000 executions/,
  ]),
] as const)('statements beyond the limit on %s are rejected', async (_, text, error) => {
  expect(await outcomeOf(text)).toMatch(error);
});
