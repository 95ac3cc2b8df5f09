import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { measure } from './measure.js';

/*
 * `npm run bench -- limits` measures commands at and beyond the size limits. It exits with 1 if any
 * has another outcome than expected, or takes too much processor time or memory.
 */

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const MAX_MEBIBYTES = 250;
const MAX_SECONDS = { refused: 1, done: 2 };

const LOSSES = '00 p0/k..l ~ 00 p0/k..l';
const PROOF = `sameview/chain 1
n=4 f=1
α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}
`;

type Command = readonly [
  outcome: keyof typeof MAX_SECONDS,
  args: string[],
  maxSeconds?: number,
  maxMebibytes?: number,
];

const COMMANDS: readonly Command[] = [
  ['done', words('draw α_1^1 -n 130 -f 128')],
  ['done', words('draw α_1^1 -n 1000 -f 2')],
  ['done', words('draw -n 1000 -f 998')],
  ['done', words('explore -n 1000 -f 998 -o page.html')],
  ['done', words('view α_1^1 -n 1000 -f 1')],
  ['done', words('draw proof.chain -n 20')],
  // All 26,166 links are read, checked and compared with the generated chain.
  ['done', words('draw saved.chain'), 4],
  ['refused', words('draw α_1^1 -n 1000 -f 998')],
  ['refused', words('draw -n 1000 -f 998 --link 5 -o link.svg')],
  ['refused', words('draw -n 1000 -f 998 --levels -o levels.svg')],
  ['refused', ['check', LOSSES, ...words('--failures message-loss -n 2 -f 1 -r 500')]],
  // An invalid link takes precedence over these size errors, so the links are checked first.
  // With n=1000, the instances that are kept until the limit is reached need about 300 MiB.
  ['refused', words('check proof.chain -n 1000'), 8, 370],
  ['refused', words('explore proof.chain -n 1000 -o page.html'), 8, 370],
  ['refused', words('draw proof.chain -n 200'), 8],
];

const folder = mkdtempSync(join(tmpdir(), 'sameview-limits-'));
const rows = [];
try {
  writeFileSync(join(folder, 'proof.chain'), PROOF);
  const generate = [PROGRAM, ...words('generate -n 6 -f 4 -o saved.chain')];
  execFileSync(process.execPath, generate, { cwd: folder, stdio: 'ignore' });

  for (const command of COMMANDS) {
    const [expected, args, maxSeconds = MAX_SECONDS[expected], maxMiB = MAX_MEBIBYTES] = command;
    const measured = await measure(process.execPath, [PROGRAM, ...args], folder, 10);
    const { seconds, mebibytes = 0, output } = measured;
    const outcome = output.includes('.too-large') ? 'refused' : 'done';
    const passes = outcome === expected && seconds <= maxSeconds && mebibytes <= maxMiB;
    rows.push({ command: args.join(' '), outcome, seconds, MiB: Math.round(mebibytes), passes });
  }
} finally {
  rmSync(folder, { recursive: true });
}
console.table(rows);
if (rows.some((row) => !row.passes)) {
  process.exitCode = 1;
}

function words(line: string): string[] {
  return line.split(' ');
}
