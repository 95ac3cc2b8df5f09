import fc from 'fast-check';
import { expect, test } from 'vitest';
import { draws, law } from '../../law.js';
import { type FileTree, graded } from './graded.js';

const NAMES = `E_k := 1^k 0^{n-k}
F_{k,j} := E_{k-1} p_k@1-p_1..p_j
G_{k,j} := E_k p_k@1-p_1..p_j`;
const LEMMAS = [
  'E_{k-1} ~ F_{k,0}',
  'F_{k,j} ~ F_{k,j+1}',
  'F_{k,n} ~ G_{k,n}',
  'G_{k,j+1} ~ G_{k,j}',
  'G_{k,0} ~ E_k',
];

const proof = (n: number, lemmas = LEMMAS) =>
  `sameview/chain 1\nn=${n} f=1 first=1\n${NAMES}\n${lemmas.join('\n')}\n`;
const partFor = (n: number | string, fields = {}) => ({
  name: 'proof',
  model: { n, f: 1, rounds: 1 },
  ...fields,
});

async function grade(answer: string | FileTree, parts: readonly object[], options = '') {
  const assignment = { format: 'sameview/assignment', version: 1, title: 'T', parts };
  const files = typeof answer === 'string' ? { 'in/kim/proof.chain': answer } : answer;
  const tree = { 'hw.json': JSON.stringify(assignment), ...files };
  const result = await graded(tree, `grade hw.json in --feedback out ${options}`);
  return { ...result, feedback: result.text('out/kim.md').replaceAll('\\', '') };
}

const aSize = fc.integer({ min: 3, max: 6 });

/** The lemmas, of which one may hold only up to some size, or may be false from some size on. */
const someLemmas = fc.oneof(
  fc.constant(LEMMAS),
  aSize.map((most) => LEMMAS.with(2, `${LEMMAS[2]} for k ≤ ${most}`)),
  aSize.map((j) => LEMMAS.with(2, `F_{k,${j}} ~ G_{k,${j}}`)),
);

law([someLemmas, aSize, aSize, fc.nat(2)], { numRuns: draws(100) })(
  'an answer passes exactly if check accepts it for each size, whichever n its header names',
  async (lemmas, header, from, more) => {
    const failing: number[] = [];
    for (let n = from; n <= from + more; n++) {
      const { exit } = await graded({ a: proof(n, lemmas) }, 'check a --claim bound');
      if (exit !== 0) failing.push(n);
    }
    const part = partFor(more === 0 ? from : `${from}..${from + more}`);
    const { totals, feedback } = await grade(proof(header, lemmas), [part]);
    expect(totals[0] === 1).toBe(failing.length === 0);
    if (more > 0 && failing.length > 0) expect(feedback).toContain(`n=${failing[0]}`);
  },
);

test('a chain that is written out for one size earns nothing for a range', async () => {
  const chain = (await graded({}, 'generate -n 3 -f 1')).stdout;
  const { totals, feedback } = await grade(chain, [partFor('3..8')]);
  expect(totals).toEqual([0]);
  expect(feedback).toContain('n=4 is required, because the proof must hold for each n from 3 to 8');
  const spoiled = chain.replace('~p2', '~p1');
  expect((await grade(spoiled, [partFor('3..8', { partial: true })])).totals).toEqual([null]);
});

test('a chain of names is told about its false link, and not about its header', async () => {
  const answer = 'sameview/chain 1\nn=4 f=1\nα^0\n~ α^0 p0@1-p1,p2\n';
  expect((await grade(answer, [partFor('3..5', { links: 1 })])).feedback).toContain('n=3: link 1');
});

test('a statement that fits only one size is named, and not the header', async () => {
  const answer = proof(4, LEMMAS.with(2, 'F_{k,4} ~ G_{k,4}'));
  expect((await grade(answer, [partFor('3..5')])).feedback).toContain('no instance with n=3');
});

test.each([{ from: '1^n', to: '0^n' }, { from: '1^n' }, { to: '0^n' }])(
  'a range may ask for the bound backwards, with %j',
  async (ends) => {
    const chain = (await graded({}, 'generate -n 3 -f 1 --between 111 000')).stdout;
    const { feedback } = await grade(chain, [partFor('3..4', { claim: 'bound', ...ends })]);
    expect(feedback).toContain('n=4 is required');
  },
);

test('the ends of a part are read for each size', async () => {
  const part = partFor('3..5', { from: '0^n', to: 'α^{n-1}' });
  expect((await grade(proof(4), [part])).feedback).toContain('for each n from 3 to 5');
});

test.each([
  ['3..5', { from: '000' }, /n=4: /],
  ['3..5', { to: 'α^4' }, /n=3: /],
  ['2..4', {}, /there is no chain for n=2/],
  ['2..4', { problem: 'consensus' }, /there is no chain for n=2/],
  ['2..4', { from: '0^n', to: '1^n' }, /there is no chain for n=2/],
  ['3..5', { claim: 'bound', to: '1^3 0^{n-3}' }, /n=4: .* does not prove the bound/],
  ['5..3', {}, /must not end before it starts/],
  ['3..99999999', {}, /must be within/],
  ['3-5', {}, /a range such as "3..8"/],
])('an assignment with n=%s and %j is an error', async (n, fields, message) => {
  const { exit, stderr } = await grade(proof(4), [partFor(n, fields)]);
  expect([exit, stderr]).toEqual([2, expect.stringMatching(message)]);
});

test('an unnamed proof goes to the part with its n, or else to a free one', async () => {
  const parts = [partFor(3, { name: 'small' }), partFor(4, { name: 'large' })];
  for (const n of [4, 5]) {
    const files = { 'in/kim/x.txt': proof(n), 'in/kim/y.txt': proof(3) };
    expect((await grade(files, parts)).points).toEqual({ kim: [1, 1] });
  }
});

test.each([
  ['all', true],
  ['few', true],
  ['none', false],
])(
  'with the hints %s, it is %s that the feedback names the missing link',
  async (hints, isTold) => {
    const lemmas = LEMMAS.toSpliced(2, 1);
    for (const theorem of [[], ['E_0 ≈ E_n']]) {
      const answer = proof(4, [...lemmas, ...theorem]);
      const { feedback } = await grade(answer, [partFor(4)], `--hints ${hints}`);
      expect(feedback.includes('F_{1,4} ~ G_{1,4}'), feedback).toBe(isTold);
    }
  },
);

test.each([['E_{k-1} ~ E_k'], ['E_0 ~ E_1'], ['E_0 ~ E_1', ...LEMMAS]])(
  'the feedback on %s uses the student’s names',
  async (...lemmas) => {
    const { feedback } = await grade(proof(3, lemmas), [partFor(3)]);
    expect(feedback).toContain('E_0 (000) ~ E_1 (100)');
  },
);

test('only "witnesses" stops an answer that lists ≈ between all pairs', async () => {
  const chain = (await graded({}, 'generate -n 3 -f 1 --no-names')).stdout;
  const executions = chain.match(/\b[01]{3}\b.*/g)!.sort();
  const pairs = executions.flatMap((a, i) => executions.slice(0, i).map((b) => `${a} ≈ ${b}`));
  const answer = `sameview/chain 1\nn=3 f=1\nA := 000\n${pairs.join('\n')}\n`;
  expect((await grade(answer, [partFor(3)])).totals).toEqual([1]);
  expect((await grade(answer, [partFor(3, { witnesses: true })])).totals).toEqual([0]);
});
