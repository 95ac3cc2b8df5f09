import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { eig } from './algorithms/eig-lists.js';
import { type Measured, measure, measureBrief } from './measure.js';
import { fullTree, type SpinModel, search } from './spin.js';

/*
 * npm run bench -- pairs [--runs 3] [--before FOLDER] [ROW...]
 *
 * Runs sameview and its peers in turn, so that all meet the same load, and prints medians of
 * processor time, peak memory, and the ratio within a turn. FOLDER is another built checkout, which
 * is one more peer. It needs Linux, gcc, spin and Python.
 */

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const FLOODSET = 'examples/floodset/floodset';
const PYTHON = 'test/topics/algorithms/isolation/python';
const BYZANTINE = '--failures byzantine';
const [SECONDS, MEBIBYTES] = [900, 8192];
const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: 'string', default: '3' }, before: { type: 'string' } },
});

/** A program, and what it prints if it has done the work. */
type Runner = readonly [title: string, says: string, run: () => Promise<Measured> | Measured];

const ROWS: Readonly<Record<string, () => readonly Runner[]>> = {
  eig: () => eigWith(2),
  'eig-3': () => eigWith(3),
  floodset: () => sameview('refute floodset -n 100 -f 98 -r 98'.split(' '), 'refuted'),
  'floodset-10': () => refuting('floodset', 10, () => 1),
  'eig-5': () => refuting('eig', 5, fullTree),
  rotating: () => proving('rotating-coordinator -n 100 -f 98'),
  early: () => proving('early-floodset -n 6 -f 4'),
  'floodset-15': () => floodSetWith(15, 1),
  'floodset-18': () => proving('floodset -n 18 -f 16'),
  'king-votes': () => phaseKing('tools/bench/algorithms/king-votes.ts', 9, 2, 2),
  king: () => phaseKing('phase-king', 9, 2, 2),
  'king-3': () => phaseKing('phase-king-3', 7, 2, 3),
  hexagon: () => [
    ...sameview(`refute phase-king-3 -n 99 -f 33 ${BYZANTINE}`.split(' '), 'refuted'),
    ...sameview(`run phase-king-3 ${'0'.repeat(99)} -f 33 ${BYZANTINE}`.split(' '), 'holds').map(
      ([title, ...rest]): Runner => [`${title}, one run`, ...rest],
    ),
  ],
  small: () => [
    ...example('Python', [`${FLOODSET}.py`], '-n 3 -f 1', 'proven'),
    ...example('TypeScript', [`${FLOODSET}.ts`], '-n 3 -f 1', 'proven'),
  ],
  python: () => [
    ...example('Python', [`${FLOODSET}.py`], '-n 5 -f 3', 'proven'),
    ...example('TypeScript', [`${FLOODSET}.ts`], '-n 5 -f 3', 'proven'),
  ],
  'python-eig': () => [
    ...example('Python', [`${PYTHON}/algorithms.py#Eig`], '-n 4 -f 2', 'proven'),
    ...example('TypeScript', ['tools/bench/algorithms/eig-maps.ts'], '-n 4 -f 2', 'proven'),
  ],
  'python-byzantine': () =>
    example(
      'Python',
      ['tools/bench/algorithms/byzantine_eig.py'],
      `-n 4 -f 1 ${BYZANTINE}`,
      'proven',
    ),
  'python-property': () => withProperty('crusader', 'crusader', `-n 4 -f 1 ${BYZANTINE}`),
  'python-property-7': () => withProperty('crusader', 'crusader', `-n 7 -f 2 ${BYZANTINE}`),
  'python-vector': () => withProperty('early_vector', 'vector', '-n 5 -f 3'),
  'python-30': () => example('Python', [`${FLOODSET}.py`], '-n 30 -f 28 -r 28', 'refuted'),
  exec: () => example('C', ['--exec', compiledFloodSet()], '-n 4 -f 2', 'proven'),
  'solve-commit': () => sameview('solve -n 7 -f 3 --problem commit'.split(' '), 'solved'),
  'solve-early': () => sameview('solve -n 12 -f 2 --early'.split(' '), 'solved'),
  'solve-generals': () =>
    sameview(`solve -n 3 -f 1 ${BYZANTINE} --problem broadcast`.split(' '), 'impossible'),
  graph: () => sameview('graph -n 7 -f 4 -r 4 --json'.split(' '), '"shortest": 6831'),
  start: () => [
    ...sameview(['check', 'scenarios/slides/slides-n3-by-hand.chain'], 'accepted', measureBrief),
    ['node -e 0', '', () => measureBrief(process.execPath, ['-e', '0'], ROOT)],
  ],
};

for (const name of positionals.length > 0 ? positionals : Object.keys(ROWS)) {
  const row = ROWS[name];
  if (row) await compare(name, row());
  else if (name === 'calls')
    console.log(name, (await import('./own-calls.js')).ownCalls(eig, 5, 2));
  else throw new Error(`the rows are ${Object.keys(ROWS).join(', ')} and calls`);
}

function programIn(root: string): string {
  return join(root, 'bin/sameview.js');
}

function sameview(
  words: readonly string[],
  says: string,
  how: typeof measure | typeof measureBrief = measure,
): readonly Runner[] {
  const roots = { sameview: ROOT, ...(options.before && { before: options.before }) };
  return Object.entries(roots).map(([title, root]) => [
    title,
    says,
    () => how(process.execPath, [programIn(root), ...words], ROOT, SECONDS),
  ]);
}

function example(
  language: string,
  algorithm: readonly string[],
  size: string,
  says: string,
): readonly Runner[] {
  return sameview(['refute', ...algorithm, ...size.split(' ')], says).map(
    ([title, ...rest]): Runner => [`${title}, ${language}`, ...rest],
  );
}

function withProperty(file: string, property: string, size: string): readonly Runner[] {
  const algorithm = [`tools/bench/algorithms/${file}.py`, '--property', property];
  return example('Python', algorithm, size, 'proven');
}

/** The command that runs the C example. Compile time is not counted. */
function compiledFloodSet(): string {
  const program = 'node_modules/.cache/floodset';
  mkdirSync(join(ROOT, program, '..'), { recursive: true });
  execFileSync('gcc', ['-O2', '-o', program, `${FLOODSET}.c`], { cwd: ROOT });
  return program;
}

function proving(words: string): readonly Runner[] {
  return sameview(`refute ${words} --exhaustive`.split(' '), 'proven');
}

/** The time to the first counterexample with n = f+2 and f rounds. */
function refuting(name: string, n: number, treeSize: SpinModel['treeSize']): readonly Runner[] {
  const model = { file: `${name}-reduced.pml`, compile: ['-DHC4'], treeSize };
  return [
    ...sameview(`refute ${name} -n ${n} -f ${n - 2} -r ${n - 2}`.split(' '), 'refuted'),
    ['Spin', 'errors: 1', () => search(model, n, n - 2, SECONDS, MEBIBYTES)],
  ];
}

function floodSetWith(n: number, f: number): readonly Runner[] {
  const model = { file: 'floodset-reduced.pml', compile: [], treeSize: () => 1 };
  return [
    ...proving(`floodset -n ${n} -f ${f}`),
    ['Spin', 'errors: 0', () => search(model, n, f + 1, SECONDS, MEBIBYTES, f)],
  ];
}

function eigWith(f: number): readonly Runner[] {
  const own = ['bundled', 'lists', 'maps'].flatMap((style) =>
    sameview(
      `refute ${style === 'bundled' ? 'eig' : `tools/bench/algorithms/eig-${style}.ts`} -n 5 -f ${f} --exhaustive`.split(
        ' ',
      ),
      'proven',
    ).map(([title, ...rest]): Runner => [`${title}, ${style}`, ...rest]),
  );
  const model = { file: 'eig-reduced.pml', compile: ['-DHC4'], treeSize: fullTree };
  return [...own, ['Spin', 'errors: 0', () => search(model, 5, f + 1, SECONDS, MEBIBYTES, f)]];
}

function phaseKing(name: string, n: number, f: number, perPhase: number): readonly Runner[] {
  const model = { file: 'phase-king.pml', compile: [], treeSize: () => 1 };
  return [
    ...sameview(`refute ${name} -n ${n} -f ${f} ${BYZANTINE}`.split(' '), 'proven'),
    ['Spin', 'errors: 0', () => search(model, n, perPhase * (f + 1), SECONDS, MEBIBYTES, f)],
  ];
}

async function compare(name: string, runners: readonly Runner[]): Promise<void> {
  const all = runners.map((): Measured[] => []);
  for (let turn = 0; turn < Number(options.runs); turn++)
    for (const [i, [title, says, run]] of runners.entries()) {
      const measured = await run();
      if (!measured.output.includes(says)) throw new Error(`${title} failed:\n${measured.output}`);
      all[i]!.push(measured);
    }
  for (const [i, runs] of all.entries()) {
    const ratio = median(runs.map((it, turn) => all[0]![turn]!.seconds / it.seconds));
    const mebibytes = median(runs.map((it) => it.mebibytes ?? 0));
    const total = median(runs.map((it) => it.seconds + (it.compileSeconds ?? 0)));
    const figures = [
      `${median(runs.map((it) => it.seconds)).toPrecision(3)} s`,
      runs[0]!.wallSeconds
        ? `${median(runs.map((it) => it.wallSeconds!)).toPrecision(3)} s wall time`
        : '',
      runs[0]!.compileSeconds ? `${total.toPrecision(3)} s with compiling` : '',
      mebibytes > 0 ? `${Math.round(mebibytes)} MiB` : '',
      i > 0 ? `the first takes ${ratio.toFixed(2)} times as long` : '',
    ];
    console.log(
      [name, runners[i]![0], ...figures]
        .map((it) => it.padEnd(24))
        .join('')
        .trim(),
    );
  }
}

function median(numbers: readonly number[]): number {
  return numbers.toSorted((a, b) => a - b)[numbers.length >> 1]!;
}
