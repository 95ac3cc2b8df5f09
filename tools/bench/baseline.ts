import { execFileSync, execSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/*
 * `npm run bench -- baseline [check|scenarios|statements] [PAIRS]` compares a command with a fixed
 * earlier version, which it builds from the history. A comparison with the previous release alone
 * would let small losses add up.
 */

interface Comparison {
  readonly version: string;
  readonly commit: string;
  readonly pairs: number;
  /** The command lines to time, by name. Their inputs are prepared in the earlier checkout. */
  readonly jobs: (checkout: string) => Readonly<Record<string, readonly string[]>>;
}

const CHECK: Comparison = {
  version: '1.4.0',
  commit: 'c5d25f18',
  pairs: 15,
  jobs: (checkout) => ({
    'n=3, f=1': checkOfFile(join(checkout, 'small.chain'), '-n 3 -f 1'),
    'n=7, f=5': checkOfFile(join(checkout, 'large.chain'), '-n 7 -f 5'),
  }),
};

const SCENARIOS: Comparison = {
  version: '1.6.0',
  commit: 'c3d97dc9',
  pairs: 3,
  jobs: (checkout) => {
    const names = readdirSync(join(checkout, 'scenarios')).filter((it) => it !== 'README.md');
    return {
      'one scenario': ['scenarios', 'slides-n3-by-hand'],
      'one pipeline': ['scenarios', 'generated-f4'],
      [`${names.length} scenarios`]: ['scenarios', ...names],
    };
  },
};

const STATEMENTS: Comparison = {
  version: '1.10.0',
  commit: 'af8a5337',
  pairs: 7,
  jobs: (checkout) => {
    const twoCrashes = join(checkout, 'examples/slides/two-crashes.chain');
    const oneCrash = join(checkout, 'one-crash.chain');
    const statement = 'α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}';
    writeFileSync(oneCrash, `sameview/chain 1\nn=100 f=1\n${statement}\n`);
    return {
      'two crashes, n=10': ['check', twoCrashes, '-n', '10..10'],
      'one crash, n=100': ['check', oneCrash],
    };
  },
};

const COMPARISONS: Readonly<Record<string, Comparison>> = {
  scenarios: SCENARIOS,
  statements: STATEMENTS,
};

const comparison = COMPARISONS[process.argv[2] ?? ''] ?? CHECK;
const pairs = Number(process.argv[3] ?? comparison.pairs);

const baseline = mkdtempSync(join(tmpdir(), 'sameview-'));
try {
  execFileSync('git', ['clone', '--quiet', '--no-checkout', '.', baseline]);
  execFileSync('git', ['checkout', '--quiet', comparison.commit], { cwd: baseline });
  // The earlier version needs its own dependencies, because it may not build with today's.
  execSync('npm ci --silent --ignore-scripts --no-audit --prefer-offline', { cwd: baseline });
  execFileSync(process.execPath, ['tools/build/run.js', 'code', 'pages'], { cwd: baseline });
  const jobs = Object.entries(comparison.jobs(baseline));
  console.table(Object.fromEntries(jobs.map(([name, words]) => [name, compared(words)])));
} finally {
  rmSync(baseline, { recursive: true });
}

function checkOfFile(file: string, model: string): readonly string[] {
  secondsOf('.', ['generate', ...model.split(' '), '-o', file]);
  return ['check', '--jobs', '1', file];
}

/** The median wall times of both versions, which take turns, and the median ratio. */
function compared(words: readonly string[]): Readonly<Record<string, number>> {
  const times = Array.from({ length: pairs }, () => ({
    before: secondsOf(baseline, words),
    now: secondsOf('.', words),
  }));
  return {
    [`${comparison.version} (s)`]: median(times.map((it) => it.before)),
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
