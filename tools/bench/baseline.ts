import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/*
 * `npm run bench -- baseline [PAIRS]` compares `check` with version 1.4.0, which it builds from the
 * history. A comparison with the previous release alone would let small losses add up.
 */

const BASELINE = 'c5d25f18';
const MODELS = ['-n 3 -f 1', '-n 7 -f 5'];
const pairs = Number(process.argv[2] ?? 15);

const baseline = mkdtempSync(join(tmpdir(), 'sameview-'));
try {
  execFileSync('git', ['clone', '--quiet', '--no-checkout', '.', baseline]);
  execFileSync('git', ['checkout', '--quiet', BASELINE], { cwd: baseline });
  symlinkSync(resolve('node_modules'), join(baseline, 'node_modules'), 'junction');
  execFileSync(process.execPath, ['tools/build/run.js', 'code'], { cwd: baseline });
  console.table(Object.fromEntries(MODELS.map((model) => [model, compared(model)])));
} finally {
  rmSync(baseline, { recursive: true });
}

/** The median wall times of checking the model's chain from a file, and the median ratio. */
function compared(model: string): Readonly<Record<string, number>> {
  const file = join(baseline, 'bench.chain');
  secondsOf('.', ['generate', ...model.split(' '), '-o', file]);
  const check = ['check', '--jobs', '1', file];
  const times = Array.from({ length: pairs }, () => ({
    before: secondsOf(baseline, check),
    now: secondsOf('.', check),
  }));
  return {
    '1.4.0 (s)': median(times.map((it) => it.before)),
    'now (s)': median(times.map((it) => it.now)),
    ratio: median(times.map((it) => it.now / it.before)),
  };
}

function secondsOf(checkout: string, words: readonly string[]): number {
  const start = performance.now();
  execFileSync(process.execPath, [join(checkout, 'bin/sameview.js'), ...words]);
  return (performance.now() - start) / 1000;
}

function median(values: readonly number[]): number {
  return Number(values.toSorted((a, b) => a - b)[values.length >> 1]!.toFixed(3));
}
