import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { KNOWN_ALGORITHMS } from '../../../../src/topics/algorithms/analyses/solve/known-results.js';
import { sameview } from '../../../app/cli/sameview.js';
import { ROOT, sharedFolder } from '../../../folder.js';
import { largest, sampled } from '../../../law.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';

searchInTestProcess();

const folder = sharedFolder();
const solved = async (options: string) =>
  JSON.parse((await sameview(`solve ${options} --json`)).stdout);

const page = readFileSync(`${ROOT}docs/more/other-models.md`, 'utf8');
const ROWS = page
  .split('## The table of bounds')[1]!
  .split('\n## ')[0]!
  .split('\n')
  .filter((line) => line.includes('`-n'))
  .map((line) => {
    const [, , , condition, rounds, options] = line.split('|').map((cell) => cell.trim());
    return { condition: condition!, rounds: rounds!, options: options!.replaceAll('`', '') };
  });

/** Evaluates a formula of the table, such as `min(f+1, n−1)` or `3 ≤ n ≤ 3f`. */
function evaluate(formula: string, sizes: { n: number; f: number; e: number }) {
  const code = (formula || 'true')
    .replace(/≤ n ≤/, '≤ n && n ≤')
    .replace(/[−≤≥]/g, (sign) => ({ '−': '-', '≤': '<=', '≥': '>=' })[sign]!)
    .replace(/(\d)f/, '$1*f');
  return new Function('{ n, f, e }, min, impossible', `return ${code}`)(sizes, Math.min, null);
}

async function expectFormula(
  { condition, rounds, options }: (typeof ROWS)[number],
  n: number,
  f: number,
) {
  const crashes = options.includes('--early') ? [...new Array(f + 1).keys()] : [0];
  const covered = crashes.filter((e) => evaluate(condition, { n, f, e }));
  if (covered.length === 0) return 0;
  const answer = await solved(options.replace(/-n \d+ -f \d+/, `-n ${n} -f ${f}`));
  expect(answer.verdict, `n=${n} f=${f}`).toBe(rounds === 'impossible' ? 'impossible' : 'solved');
  for (const e of covered)
    expect(answer.deadline?.[e] ?? answer.rounds, `n=${n} f=${f} e=${e}`).toBe(
      evaluate(rounds, { n, f, e }),
    );
  return covered.length;
}

test('the manual has a table of bounds', () => {
  expect(ROWS.length).toBeGreaterThan(10);
});

const SIZES = [2, 3, 4, ...largest(5)].flatMap((n) =>
  [1, 2, 3, 4].flatMap((f) => (f < n ? { n, f } : [])),
);

test.each(ROWS)('solve $options gives $rounds, and so do other sizes', async (row) => {
  const [n, f] = row.options.match(/\d+/g)!.map(Number);
  expect(await expectFormula(row, n!, f!)).toBeGreaterThan(0);
  for (const size of sampled(SIZES)) await expectFormula(row, size.n, size.f);
});

test.each(
  [
    ['', 'floodset'],
    ['--problem broadcast', 'rotating-coordinator'],
    ['--problem commit', 'commit-bit'],
    ['--problem commit --failures clean-crash', 'commit-bit'],
    ['--problem broadcast --failures receive-omission', 'relay-once'],
    ['--problem broadcast --deadline 1', 'early-count'],
    ['--problem commit --deadline 2,2', 'commit-bit', '-n 3 -f 1'],
    ['--problem commit --deadline 2,2', 'uniform-early', '-n 4 -f 2'],
    ['--uniform --failures general-omission', 'trusted-flooding'],
    ['--failures message-loss', 'follow-p0'],
    ['--failures message-loss --problem commit', 'floodset'],
    ['--failures byzantine', 'eig-majority'],
    ['--problem broadcast --failures byzantine', 'oral-messages'],
  ].map(([options, name, size]) => ({ options: options!, name, size })),
)(
  'solve $options writes $name, which is proven in the reported rounds, also for another n',
  async ({ options, name, size = '-n 4 -f 1' }) => {
    const file = join(folder, `${name}${options.replace(/\W+/g, '-')}.mjs`);
    const { possible } = await solved(`${size} ${options} --algorithm '${file}'`);
    expect(possible.algorithm).toBe(name);
    expect(readFileSync(file, 'utf8')).not.toMatch(/^import /m);
    const isCostly = /byzantine|general-omission/.test(options);
    const larger = size.replace(/-n \d+/, '-n 5');
    for (const tested of [size, ...(isCostly ? largest(larger) : [larger])]) {
      const { stdout } = await sameview(`refute '${file}' ${tested} ${options} --json`);
      expect(JSON.parse(stdout)).toMatchObject({
        verdict: 'proven',
        model: { rounds: possible.rounds },
      });
    }
  },
);

test.each([
  [
    '-n 4 -f 1 --failures general-omission --problem commit --limit 2000',
    /may be unsolvable.*try --limit/s,
  ],
  ['-n 13 -f 1 --failures message-loss', /at most 2.*Use a smaller n or f\.$/ms],
  ['-n 3 -f 1 --early', /keeps sending/],
])('solve %s says what its answer means', async (options, words) => {
  expect((await sameview(`solve ${options}`)).stdout).toMatch(words);
});

test.each([
  ['-n 6 -f 2 --failures message-loss --validity commit', 2],
  ['-n 9 -f 1 --failures message-loss --validity commit', 2],
  ['-n 13 -f 1 --failures receive-omission --validity commit', 2],
  ['-n 6 -f 1 --failures receive-omission --deadline 1 --limit 1000', 2],
  ['-n 13 -f 0 --failures send-omission --validity commit', 1],
  ['-n 2 -f 1 --failures byzantine --problem broadcast', 1],
  ['-n 2 -f 1 --failures byzantine --validity weak', 1],
  ['-n 7 -f 1 --failures byzantine', 2],
])('solve %s gives exactly %i, without a decision table', async (options, rounds) => {
  const answer = await solved(options);
  expect(answer).toMatchObject({ verdict: 'solved', rounds });
  expect(KNOWN_ALGORITHMS).toContain(answer.possible.algorithm);
});

test('a known upper bound that is out of reach is kept apart from the checked bounds', async () => {
  expect(await solved('-n 7 -f 2 --failures byzantine --problem broadcast')).toMatchObject({
    verdict: 'incomplete',
    atLeast: 3,
    atMost: null,
    unchecked: { rounds: 3, algorithm: 'oral-messages' },
  });
});

test('Byzantine commit is called neither known nor unsolvable', async () => {
  const { stdout } = await sameview('solve -n 4 -f 1 --failures byzantine --validity commit');
  expect(stdout).toContain('at least 2 rounds');
  expect(stdout).not.toMatch(/is known|unsolvable/);
});

test('--chain NAME.ndjson writes NDJSON that check accepts', async () => {
  const file = join(folder, 'lower.ndjson');
  await solved(`-n 3 -f 1 --chain '${file}'`);
  expect(readFileSync(file, 'utf8')).toMatch(/^\{"format":.*\}\n/);
  expect((await sameview(['check', file])).exit).toBe(0);
});

test('the --limit that solve suggests settles the question', async () => {
  const question = '-n 4 -f 1 --failures general-omission --problem commit';
  const [, limit] = /--limit (\d+)/.exec(
    (await sameview(`solve ${question} --limit 2000`)).stdout,
  )!;
  expect((await solved(`${question} --limit ${limit}`)).verdict).toBe('solved');
});

test.each(['-n 5 -f 2 --agreement 2', '-n 3 -f 1 --failures byzantine --signatures'])(
  'solve %s names commands that answer the question',
  async (options) => {
    const { exit, stderr } = await sameview(`solve ${options}`);
    const lines = Array.from(
      stderr.replace(/\n +/g, ' ').matchAll(/"sameview (.*?)"/g),
      ([, line]) => line!,
    );
    expect([exit, lines.length]).toEqual([2, 2]);
    for (const line of lines) expect((await sameview(line.split(' | ')[0]!)).exit, line).toBe(0);
  },
);

test('the figure of a shortest chain shows each link once, with all its changes', async () => {
  const file = join(folder, 'shortest.chain');
  await sameview(`solve -n 3 -f 1 --problem consensus --chain '${file}'`);
  const { stdout } = await sameview(`draw '${file}' --width 400`);
  expect(stdout.match(/~p\d/g)).toHaveLength(6);
  expect(stdout).toMatch(/p0 crashes; p1.*is correct/s);
});

test.each([...KNOWN_ALGORITHMS])('the source of %s has no side effects', async (name) => {
  const file = `${ROOT}examples/textbook/${name}.js`;
  const failures = name === 'follow-p0' ? '--failures message-loss' : '';
  const problem = { 'commit-bit': 'commit', 'oral-messages': 'broadcast' }[name] ?? 'consensus';
  const line = `refute '${file}' -n 4 -f 1 ${failures} --problem ${problem} --json`;
  const { verdict, assumptions = [], sideEffects } = JSON.parse((await sameview(line)).stdout);
  expect([verdict, assumptions, sideEffects]).toEqual(['proven', [], undefined]);
});
