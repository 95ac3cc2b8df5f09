import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const chain = (model: string, ...lines: string[]) =>
  `sameview/chain 3\n${model}\n${lines.join('\n')}\n`;

async function errorIn(stdin: string) {
  const { stdout } = await sameview('check - --json', { stdin });
  return JSON.parse(stdout).diagnostics[0];
}

/** The lines that the offered fix writes. */
const written = ({ fix }: { fix: { lines: { text: string }[] } }) =>
  fix.lines.map(({ text }) => text);

const SILENCING = 'α^i ~ α_1^i ~ … ~ α_{n-1}^i';

test.each([
  ['counts β upwards', 'β_0^i ~ … ~ β_{n-1}^i = α^{i+1}', 'β_{n-1}^i ~ … ~ β_0^i = α^{i+1}'],
  [
    'takes the next α',
    'α_{n-1}^{i+1} ~ … ~ α_1^{i+1} ~ α^{i+1}',
    'β_{n-1}^i ~ … ~ β_1^i ~ α^{i+1}',
  ],
  ['leaves out β', 'α^{i+1}', 'β_{n-1}^i ~ … ~ β_1^i ~ α^{i+1}'],
])('an author who %s learns what β is, and gets its run', async (_name, typed, meant) => {
  const error = await errorIn(chain('n=5 f=1', `${SILENCING} ~ ${typed}`));
  expect(error.hint).toMatch(/^β_j\^i is α_j\^i after .* j counts the processes that miss/);
  expect(written(error)).toEqual([`${SILENCING} ~ ${meant}`]);
});

test.each([
  ['alpha^i ~ alpha_1^i ~ ... ~ alpha_{n-1}^i ~ alpha^{i+1}', 'beta_{n-1}^i ~ ... ~ beta_1^i'],
  [
    '\\alpha^i \\sim \\alpha_1^i \\sim \\dots \\sim \\alpha_{n-1}^i \\sim \\alpha^{i+1}',
    '\\beta_{n-1}^i \\sim \\dots \\sim \\beta_1^i',
  ],
])('the run for %s is spelled as its author spells', async (line, run) => {
  const error = await errorIn(chain('n=4 f=1', line));
  expect(error.hint).toContain(`go on with ${run.split(' ')[0]}`);
  expect(written(error)[0]).toContain(run);
});

test('a typo in the first β is corrected, and not buried under a new run', async () => {
  const lines = ['α_j^i ~ α_{j+1}^i', 'α_{n-1}^i ~ β_{n-1}^{i+1}', 'β_j^i ~ β_{j+1}^i'];
  expect(written(await errorIn(chain('n=4 f=1', ...lines)))).toEqual(['α_{n-1}^i ~ β_{n-1}^i']);
});

test('an index that is miscounted twice is corrected in both places', async () => {
  const error = await errorIn(chain('n=4 f=1', 'α^i ~ α_1^i ~ … ~ α_n^i ~ β_n^i ~ … ~ β_0^i'));
  expect(written(error)).toEqual([`${SILENCING} ~ β_{n-1}^i ~ … ~ β_0^i`]);
});

test.each([
  ['another witness', 'n=3 f=1', ['000', '~p2 000 p0@1-p2']],
  ['another receiver', 'n=3 f=1', ['000', '~p1 000 p0@1-p1', '~p2 000 p0@1', '~p1 100 p0@1']],
  ['more links', 'n=4 f=2', ['0000 p0@2', '~p3 0000 p0@1-p3']],
])('a receiver as the witness is named if the edit offers %s', async (_name, model, lines) => {
  const { hint } = await errorIn(chain(model, ...lines));
  expect(hint).toMatch(
    /^the witness cannot be p\d, because it is the process that misses p0's message/,
  );
});

test('a list that names only the next receiver gets the earlier ones back', async () => {
  const error = await errorIn(chain('n=4 f=1', '0000 p0@1-p2,p3', '~ 0000 p0@1-p1'));
  expect(error.hint).toContain('also delivers the message to p2 and p3 again');
  expect(written(error)).toEqual(['~ 0000 p0@1-p1,p2,p3']);
});

test('if the wrong process is silent, the hint says who tells and whom to restore', async () => {
  const { hint } = await errorIn(chain('n=4 f=2', '0000 p0@1-p3 p3@2', '~p1 0000 p0@1:p1 p3@2'));
  expect(hint).toMatch(/^p2 tells the others .* restore p3 first, and then silence p2/);
});

slowTest(
  'a step that removes one message or changes one input is never told to be split',
  async () => {
    const step = fc.record({
      failures: fc.constantFrom('crash', 'send-omission'),
      helper: fc.constantFrom('', ' p1@2', ' p2@2-p1', ' p3@2'),
      ends: fc.constantFrom(
        ['0000 p0@2', '0000 p0@1-p3'],
        ['0000 p0@1-p3', '0000 p0@1-p2,p3'],
        ['0000 p0@1:p1', '0000 p0@1'],
        ['0000 p0@1:p1', '1000 p0@1:p1'],
        ['0000', '0010'],
      ),
      sign: fc.constantFrom('~', '~p0', '~p1', '~p3'),
    });
    let rejected = 0;
    const isNotSplit = fc.asyncProperty(step, async ({ failures, helper, ends, sign }) => {
      const line = `${ends[0]}${helper} ${sign} ${ends[1]}${helper}`;
      const error = await errorIn(chain(`n=4 f=2 failures=${failures}`, line));
      rejected += Number(error?.code.startsWith('link.') === true);
      expect(error?.hint ?? '').not.toContain('one change per link');
    });

    await fc.assert(isNotSplit, { seed: 176, numRuns: 40 });
    expect(rejected).toBeGreaterThan(10);
  },
);

const INDUCTION = [
  'sameview/proof 1',
  'n=4 f=2',
  'lemma silence(p) from round k:',
  '  from: nobody fails',
  '  to: p is silent from round k',
  '  if k ≤ rounds:',
  '    for each other q, highest first:',
  '      silence(p) from round k+1',
  '      silence(q) from round k+1',
  '      remove p→q in round k',
  '      undo silence(q) from round k+1',
  'theorem:',
  '  for each other p, lowest first:',
  '    silence(p) from round 1',
  '    p proposes 1',
  '    undo silence(p) from round 1',
].join('\n');

test('a fix that moves a line out of its loop says so', async () => {
  const { hint } = await errorIn(INDUCTION);
  expect(hint).toMatch(/line 8 move out of the loop on line 7.* The proof is then complete/);
});

test('explore writes a page for an error that leaves nothing to draw', async () => {
  const { stdout, exit } = await sameview('explore -', { stdin: INDUCTION });
  expect([stdout, exit]).toEqual([expect.stringContaining('{"kind":"error"'), 2]);
});

test('expand says how much of the chain its author has written', async () => {
  const stdin = chain('n=3 f=1', '000 ~ 000 p0@1-p2 ≈ 100 ~ 100 p1@1-p2 ≈ 111');
  const { stdout, stderr } = await sameview('expand -', { stdin });
  const links = stdout.match(/^~/gm)?.length;
  expect(stderr).toContain(`filled 2 gaps; its author wrote 2 of the ${links} links`);
});

const P0_SILENT = [
  '0000',
  '~ 0000 p0@2-p3',
  '~ 0000 p0@2:p1',
  '~ 0000 p0@2',
  '~ 0000 p0@2 p3@2:p1',
];

test('--next adds no line above a false step that its proof does not lead to', async () => {
  const stdin = chain('n=4 f=2', ...P0_SILENT, '~ 0000 p0@2 p3@1');
  const { stdout, stderr } = await sameview('check - --next', { stdin });
  expect(stdout).not.toContain('can come next');
  expect(stderr.replace(/\s+/g, ' ')).toContain('line 8, so change or delete that line');
});

test.each([
  [
    'n=4 f=2',
    [...P0_SILENT, '~ 0000 p0@2', '~ 0000 p0@2 p3@2 p2@2-p1'],
    /^p3 was restored on line 8.*delete "p3@2"/,
  ],
  [
    'n=3 f=1',
    ['000', '~ 000 p0@1-p2', '~ 000', '~ 000 p1@1-p2', '~ 000 p0@1:p2 p1@1'],
    /^p0 was restored on line 5.*delete "p0@1:p2"/,
  ],
])('with %s, a crash that comes back is blamed, not the new one', async (model, lines, hint) => {
  expect((await errorIn(chain(model, ...lines))).hint).toMatch(hint);
});

slowTest.each([
  ['j', 'C_m ~ A_{k,0}^m', 'A_{k,0}^k ~ A_{k,0}^{k+1}'],
  ['r', 'C_m ~ A_{k,n}^m', 'A_{k,r}^m ~ A_{k,r+1}^m'],
])('a definition with the index %s is not bent to fit a statement', async (index, ...lines) => {
  const definitions = ['C_m := 1^m 0^{n-m}', `A_{k,${index}}^m := C_m p_k@1:p_1..p_${index}`];
  const { at, fix } = await errorIn(chain('n=4 f=1 first=1', ...definitions, ...lines));
  expect(at.line).toBe(5);
  // The only edit to the definition that is allowed renames its index.
  const changed = (fix ? written({ fix }) : []).filter((line) => line.includes(':='));
  expect(changed).toEqual(index === 'r' ? ['A_{k,j}^m := C_m p_k@1:p_1..p_j'] : []);
});
