/*
 * `npm run bench -- sketch [TEXT]` measures the wall time of deciding ≈, and of checking sketches
 * and statements. With TEXT, it runs only the rows whose names contain it.
 */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const RUNS = 5;

// The built program is measured, because a loader that rewrites the sources would slow it down.
const COMMANDS = new URL('../../dist/app/cli/index.js', import.meta.url).href;
const { sameview } = (await import(COMMANDS)) as typeof import('../../src/app/cli/index.js');

/** 98 crashes among 100 processes, one per round, which is the deepest case for the recursion. */
function crowded(input: string, processOf: (round: number) => number): string {
  const crashes = Array.from(
    { length: 98 },
    (_, k) => `p${processOf(k)}@${k + 1}:p${processOf(k + 1)}`,
  );
  return `'${input.repeat(100)} ${crashes.join(' ')}'`;
}

const ENDS = `${crowded('0', (k) => k)} ${crowded('1', (k) => 99 - k)}`;

const ONE_LINE = 'α^i = α_0^i ≈ α_{n-1}^i ~ β_{n-1}^i ≈ β_0^i = α^{i+1}';
const SLIDES = ['α_j^i ~ α_{j+1}^i', 'β_{j+1}^i ~ β_j^i', ONE_LINE, 'α^0 ≈ α^n'].join('\n');
const TWO_CRASHES = readFileSync(
  new URL('../../examples/slides/two-crashes.chain', import.meta.url),
  'utf8',
);

/** Runs something once, and returns its output. */
type Task = () => string | Promise<string>;

function inShell(line: string, input = ''): Task {
  const script = `node=$0 program=$1; sv() { "$node" "$program" "$@"; }; ${line}`;
  return () => {
    const { stdout, stderr } = spawnSync('sh', ['-c', script, process.execPath, PROGRAM], {
      input,
    });
    return `${stdout}${stderr}`;
  };
}

/** Checks a text in this process, as the playground does. The median hides the first, cold run. */
function inProcess(stdin: string): Task {
  return async () => (await sameview('check -', { stdin })).stdout;
}

const ROWS: readonly (readonly [name: string, task: Task, expected: string])[] = [
  ['decide A ≈ B, n=100, f=98', inShell(`sv similar -f 98 ${ENDS}`), 'But a chain'],
  ['build its derivation', inShell(`sv generate -n 100 -f 98 --count 2 --between ${ENDS}`), '~p'],
  ['check α^0 ≈ α^n, n=7, f=4', inShell('sv check - -n 7 -f 4', 'α^0 ≈ α^n'), 'unfinished:'],
  ['generate | check, n=7, f=4', inShell('sv generate -n 7 -f 4 | sv check -'), 'accepted:'],
  ['statements: the slides, n=100', inShell('sv check - -n 100 -f 1', SLIDES), 'No algorithm'],
  [
    'statements: two crashes, n=8',
    inShell('sv check -', TWO_CRASHES.replace('n=4', 'n=8')),
    'No algorithm',
  ],
  ['statements: two crashes, n=4, warm', inProcess(TWO_CRASHES), 'No algorithm'],
  [
    'statements: too large, n=400, f=398',
    inShell('sv check - -n 400 -f 398', ONE_LINE),
    'chain.too-large',
  ],
];

async function seconds(task: Task, expected: string): Promise<number> {
  const start = performance.now();
  const output = await task();
  if (!output.includes(expected)) throw new Error(`expected "${expected}": ${output}`);
  return (performance.now() - start) / 1000;
}

const rows = ROWS.filter(([name]) => name.includes(process.argv[2] ?? ''));
const times = rows.map((): number[] => []);
for (let run = 0; run < RUNS; run++)
  for (const [i, [, task, expected]] of rows.entries())
    times[i]!.push(await seconds(task, expected));
for (const [i, [name]] of rows.entries()) {
  const median = times[i]!.sort((a, b) => a - b)[RUNS >> 1]!;
  console.log(`${name.padEnd(38)}${median.toFixed(2)} s`);
}
