/* `npm run bench -- sketch` measures the wall time of deciding ≈ and of checking a sketch. */

import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const RUNS = 5;

/** 98 crashes among 100 processes, one per round, which is the deepest case for the recursion. */
function crowded(input: string, processOf: (round: number) => number): string {
  const crashes = Array.from(
    { length: 98 },
    (_, k) => `p${processOf(k)}@${k + 1}:p${processOf(k + 1)}`,
  );
  return `'${input.repeat(100)} ${crashes.join(' ')}'`;
}

const ENDS = `${crowded('0', (k) => k)} ${crowded('1', (k) => 99 - k)}`;

const TASKS: readonly (readonly [name: string, line: string, expected: string])[] = [
  ['decide A ≈ B, n=100, f=98', `sv similar -f 98 ${ENDS}`, 'But a chain'],
  ['build its derivation', `sv generate -n 100 -f 98 --count 2 --between ${ENDS}`, '~p'],
  ['check α^0 ≈ α^n, n=7, f=4', "echo 'α^0 ≈ α^n' | sv check - -n 7 -f 4", 'sketch:'],
  ['generate | check, n=7, f=4', 'sv generate -n 7 -f 4 | sv check -', 'accepted:'],
];

function seconds(line: string, expected: string): number {
  const script = `node=$0 program=$1; sv() { "$node" "$program" "$@"; }; ${line}`;
  const start = performance.now();
  const { stdout, stderr } = spawnSync('sh', ['-c', script, process.execPath, PROGRAM]);
  if (!stdout.includes(expected)) throw new Error(`expected "${expected}": ${stdout}${stderr}`);
  return (performance.now() - start) / 1000;
}

const runs = Array.from({ length: RUNS }, () => TASKS.map(([, ...task]) => seconds(...task)));
for (const [i, [name]] of TASKS.entries()) {
  const median = runs.map((run) => run[i]!).sort((a, b) => a - b)[RUNS >> 1]!;
  console.log(`${name.padEnd(30)}${median.toFixed(2)} s`);
}
