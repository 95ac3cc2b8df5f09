import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, slowTest } from '../../law.js';

/** Proofs that need each of their statements. */
const PROOFS = [
  {
    head: '',
    statements: ['α_j^i ~ α_{j+1}^i', 'α_{n-1}^i ~ β_{n-1}^i', 'β_j^i ~ β_{j+1}^i'],
  },
  {
    head: 'first=1\nC_m := 1^m 0^{n-m}\nA_{k,j}^m := C_m p_k@1:p_1..p_j',
    statements: ['C_m ~ A_{k,n}^m', 'A_{k,j}^m ~ A_{k,j+1}^m', 'A_{k,0}^{k-1} ~ A_{k,0}^k'],
  },
];

const ALPHA_HALF = 'n=4 f=1\nα^i = α_0^i ~ ... ~ α_{n-1}^i ~ β_{n-1}^i';

const checked = (text: string) => checkChain(text, { requirements: {}, gaps: 'check' });

async function wordsOf(options: string, stdin: string): Promise<string> {
  const { stdout, stderr } = await sameview(`check - ${options}`, { stdin });
  return (stdout + stderr).replace(/\s+/g, ' ');
}

slowTest('the suggested statement completes a proof that lacks one', async () => {
  const drafts = fc.record({
    proof: fc.constantFrom(...PROOFS),
    n: fc.integer({ min: 3, max: 6 }),
    kept: fc.shuffledSubarray([0, 1, 2], { minLength: 2, maxLength: 2 }),
  });
  const isCompleted = fc.asyncProperty(drafts, async ({ proof, n, kept }) => {
    const draft = [`n=${n} f=1 ${proof.head}`, ...kept.map((i) => proof.statements[i])].join('\n');
    const statement = (await checked(draft)).statements?.missingStatement();
    expect(statement).toBeDefined();
    expect((await checked(`${draft}\n${statement}`)).status).toBe('proof');
  });
  await fc.assert(isCompleted, { numRuns: draws(320) });
});

test.each(['', '--claim bound'])('check %s names the statement with variables', async (options) => {
  expect(await wordsOf(options, ALPHA_HALF)).toContain('"β_j^i ~ β_{j-1}^i", which holds');
});

test.each(['', '--claim bound'])('check %s --hints few names no statement', async (options) => {
  const words = await wordsOf(`${options} --hints few`, ALPHA_HALF);
  expect(words).toMatch(/unfinished: /);
  expect(words).not.toContain('β_j^i');
});

test('no statement is suggested if only one link is missing', async () => {
  const flips = [0, 2].map((i) => `α_2^${i} ~ β_2^${i}`);
  const draft = ['n=3 f=1', 'α_j^i ~ α_{j+1}^i', 'β_j^i ~ β_{j+1}^i', ...flips].join('\n');
  expect(await wordsOf('--claim bound', draft)).toMatch(/no statement gives α_2\^1 ~ β_2\^1 unf/);
});

test.each([
  ['α^i p_i@1 ~ α^{i+1}', 'then restore'],
  ['β_j^i ~ β_{j+1}^i\nα^i ~ β_{n-1}^i', 'before that, remove'],
])('the half proof %j is told about the input', async (statements, remedy) => {
  const words = await wordsOf('-n 4 -f 1', statements);
  expect(words).toContain(`in a link of its own while p0 is silent, and ${remedy} its messages`);
});

const FIXED_RECEIVER =
  'n=4 f=1\nC_k := 1^k 0^{n-k}\n' +
  'C_k ~ C_k p_k@1-p3 ~ C_k p_k@1 ~ C_{k+1} p_k@1 ~ C_{k+1} p_k@1:p1 ~ C_{k+1}';

test('if the links break off, a value that a statement skips is named', async () => {
  expect(await wordsOf('', FIXED_RECEIVER)).toContain('line 3 skips k=1, because C_2 p1@1:p1');
});

test('a half proof that skips β is told what β is', async () => {
  const words = await wordsOf('-n 4 -f 1', 'α_j^i ~ α_{j+1}^i\nα_{n-1}^i ~ α^{i+1}');
  expect(words).toContain('β_j^i is α_j^i after the crashing process has changed its input');
});
