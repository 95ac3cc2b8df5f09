import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

/*
 * npm run bench -- formats [--runs 3] [CHAIN...]
 *
 * Compares the text format with NDJSON and with check.c, using default options. The programs take
 * turns, and each figure is the median of the turns. It needs gcc, GNU time, and 4 GB in the
 * temporary folder.
 */

/** The options of `generate`. check.c reads only crashes, and at most 32 processes. */
const CHAINS: Readonly<Record<string, { readonly options: string; readonly inC: boolean }>> = {
  'n=8': { options: '-n 8 -f 6', inC: true },
  'n=7': { options: '-n 7 -f 5', inC: true },
  omission: { options: '-n 8 -f 5 --failures general-omission', inC: true },
  loss: { options: '-n 4 -f 3 -r 6 --failures message-loss', inC: false },
  'n=40': { options: '-n 40 -f 3 --count 1000000', inC: false },
};

interface Usage {
  readonly cpu: number;
  readonly wall: number;
  readonly mebibytes: number;
}

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** The default number of threads. Without --jobs, `check -n` would check lemmas, not every link. */
const JOBS = String(Math.min(availableParallelism(), 8));
const SAMEVIEW = [process.execPath, join(ROOT, 'bin/sameview.js')];
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: 'string', default: '3' } },
});
const folder = mkdtempSync(join(tmpdir(), 'sameview-bench-'));
const [TEXT, NDJSON, C] = ['a.chain', 'a.ndjson', 'check'].map((it) => join(folder, it)) as [
  string,
  string,
  string,
];

try {
  execFileSync('gcc', ['-O2', '-o', C, join(ROOT, 'tools/bench/check.c')]);
  for (const name of positionals.length > 0 ? positionals : Object.keys(CHAINS)) compare(name);
} finally {
  rmSync(folder, { recursive: true });
}

function compare(name: string): void {
  const chain = CHAINS[name];
  if (chain === undefined) throw new Error(`the chains are ${Object.keys(CHAINS).join(', ')}`);
  const options = chain.options.split(' ');
  const commands: Record<string, readonly string[]> = {
    'generate text': [...SAMEVIEW, 'generate', ...options, '-o', TEXT],
    'generate NDJSON': [...SAMEVIEW, 'generate', ...options, '-o', NDJSON],
    'check text': [...SAMEVIEW, 'check', TEXT],
    'check NDJSON': [...SAMEVIEW, 'check', NDJSON],
    ...(chain.inC && {
      'check -n': [...SAMEVIEW, 'check', ...options, '--jobs', JOBS],
      'check.c': [C, NDJSON],
    }),
  };
  const turns = Array.from(
    { length: Number(values.runs) },
    () => new Map(Object.entries(commands).map(([title, words]) => [title, usageOf(words)])),
  );
  const median = (figure: (turn: ReadonlyMap<string, Usage>) => number): string =>
    turns
      .map(figure)
      .sort((a, b) => a - b)
      [turns.length >> 1]!.toFixed(2);
  const ratio = (one: string, other: string, key: keyof Usage): void =>
    console.log(
      `  ${one} / ${other}, ${key}: ${median((it) => it.get(one)![key] / it.get(other)![key])}`,
    );

  const megabytes = [TEXT, NDJSON].map((file) => Math.round(statSync(file).size / 1e6));
  console.log(`${chain.options}: text ${megabytes[0]} MB, NDJSON ${megabytes[1]} MB`);
  for (const title of Object.keys(commands)) {
    const of = (key: keyof Usage): string => median((turn) => turn.get(title)![key]);
    console.log(`  ${title}: ${of('cpu')} s CPU, ${of('wall')} s wall, ${of('mebibytes')} MiB`);
  }
  for (const verb of ['generate', 'check']) ratio(`${verb} text`, `${verb} NDJSON`, 'cpu');
  if (chain.inC) for (const it of ['check text', 'check -n']) ratio(it, 'check.c', 'wall');
}

function usageOf(words: readonly string[]): Usage {
  // Otherwise the system would write the previous file to disk during this measurement.
  execFileSync('sync');
  const { status, stderr } = spawnSync('time', ['-f', '%U %S %e %M', ...words], {
    encoding: 'utf8',
    // `check -n` would print a note about an open standard input, before the figures.
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  if (status !== 0) throw new Error(`${words.join(' ')} failed: ${stderr}`);
  const [user = 0, system = 0, wall = 0, kibibytes = 0] = stderr.trim().split(' ').map(Number);
  return { cpu: user + system, wall, mebibytes: kibibytes / 1024 };
}
