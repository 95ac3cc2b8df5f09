import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { everyCommand } from '../../commands/every-command.js';
import { sharedFolder } from '../../folder.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';
import { sameview } from '../cli/sameview.js';

searchInTestProcess();

const folder = sharedFolder();
let files = 0;

/** The input files that command lines can name, numbered from 0. */
const INPUTS: Readonly<Record<string, string>> = {
  WRONG: 'n=3 f=1 rounds=1\n000\n~p1 100 p0@1-p2\n',
  ASSIGNMENT: JSON.stringify({
    format: 'sameview/assignment',
    version: 1,
    title: 'Homework',
    parts: [{ name: 'proof', points: 1, model: { n: 3, f: 1, rounds: 1 } }],
  }),
  SKETCH: 'n=3 f=1 rounds=1\n000\n≈ 100 p0@1\n',
  WINDOWS: 'sameview/windows 1\nn=2 f=1\np0=0 hears p1=0\np1=0 hears\np0=0 p1=0\n',
};

const BYZANTINE = '-n 3 -f 1 --failures byzantine';

/** Each command's arguments, numbered from 0, or else the reason why it has no row. */
const COMMANDS: Readonly<Record<string, readonly string[] | string>> = {
  generate: ['-n 3 -f 1', BYZANTINE],
  check: ['WRONG', 'WINDOWS'],
  verify: ['WRONG'],
  solve: [
    '-n 3 -f 1 --chain OUT',
    '-n 3 -f 1 --format text -o OUT',
    '-n 4 -f 2 --format text -o OUT',
    `${BYZANTINE} --chain OUT`,
    `${BYZANTINE} --problem broadcast --format text -o OUT`,
  ],
  expand: ['SKETCH'],
  graph: ['-n 3 -f 1 --format svg', '-n 3 -f 1 --export dot', '-n 3 -f 1 --export dimacs'],
  draw: ["'000 p0@1-p2' -f 1", BYZANTINE],
  view: ["'000 p0@1-p2' -f 1"],
  similar: ["'000 p0@1-p2' '100 p0@1-p2'"],
  refute: [
    'eig -n 3 -f 1 -r 1 --trace -o OUT --format text',
    `eig-majority ${BYZANTINE} --why`,
    'early-floodset -n 3 -f 1 --why',
  ],
  run: ["early-floodset '011 p0@1:p1' -f 1 -r 1 --trace --why"],
  valence: ['floodset -n 3 -f 1 -r 1', "floodset '011 p0@1:p1' -f 1 --format text"],
  new: ['chain -n 3 -f 1 -o -'],
  worksheet: ['-n 3 -f 1 --seed 1 --edition 2'],
  grade: ['ASSIGNMENT SUBMISSIONS --feedback OUT'],
  explore: 'Its page builds the text in the browser; see explorer/browser/numbering.e2e.test.ts.',
  lesson: 'It reads no execution, and follows the lecture, which counts from p0.',
  merge: 'It reads JSON results, and repeats their verdicts.',
  recover: 'Its runs are asynchronous.',
  replicate: 'Its runs are asynchronous.',
  explain: 'It describes diagnostic codes.',
  scenarios: 'It runs other commands, which have their own options.',
  schema: 'It prints JSON schemas.',
  lsp: 'It reads the numbering from the model line of each file.',
  completion: 'It prints shell scripts.',
};

function shifted(text: string, first: number): string {
  return text.replace(/(?<![a-z])p(\d+)/gi, (_, p) => `p${Number(p) + first}`);
}

/** All that a command prints or writes to OUT, for input that is numbered from `first`. */
async function outputOf(line: string, first = 0, options = ''): Promise<string> {
  const out = join(folder, `${files++}.txt`);
  const typed = shifted(line, first).replace(/\b[A-Z]{3,}\b/g, (name) => {
    if (name === 'OUT') return out;
    if (name === 'SUBMISSIONS') return submissions(first);
    const path = join(folder, name);
    writeFileSync(path, shifted(INPUTS[name]!, first));
    return path;
  });
  const { exit, stdout, stderr } = await sameview(`${typed} ${options}`.trim());
  expect(exit, stderr).toBeLessThan(2);
  const written = existsSync(out) ? contentOf(out) : '';
  return (stdout + stderr + written).replaceAll(folder, '');
}

function contentOf(path: string): string {
  if (statSync(path).isFile()) return readFileSync(path, 'utf8');
  return readdirSync(path)
    .map((it) => contentOf(join(path, it)))
    .join('');
}

function submissions(first: number): string {
  const path = join(folder, 'submissions');
  mkdirSync(path, { recursive: true });
  writeFileSync(join(path, 'ann.chain'), shifted(INPUTS['WRONG']!, first));
  return path;
}

function processesIn(text: string): string | undefined {
  return text.match(/(?<![a-z])p\d+/g)?.join(' ');
}

test('the table lists every command', async () => {
  const names = [...(await everyCommand()).keys()].map((it) => it.split(' ')[0]);
  expect(new Set(Object.keys(COMMANDS))).toEqual(new Set(names));
});

test.each(
  Object.entries(COMMANDS).flatMap(([name, rows]) =>
    typeof rows === 'string' ? [] : rows.map((it) => `${name} ${it}`),
  ),
)('--first 1 adds one to every process in: %s', async (line) => {
  const expected = processesIn(shifted(await outputOf(line), 1));
  expect(expected).toBeDefined();
  expect(processesIn(await outputOf(line, 1, '--first 1'))).toBe(expected);
});

test.each([
  'refute eig -n 3 -f 1 -r 1 --trace --json',
  "run eig '011 p0@1:p1' -f 1 -r 1 --trace --why --json",
  'valence floodset -n 3 -f 1 -r 1 --json',
])('JSON counts from 0 despite --first 1 in: %s', async (line) => {
  const json = await outputOf(line, 1, '--first 1');
  expect(processesIn(json)).toBe(processesIn(await outputOf(line)));
  expect(json).not.toContain('Phrase');
});

test.each(['refute eig -n 3 -f 1 -r 1 --trace --json', "run eig '011 p0@1:p1' -f 1 -r 1 --json"])(
  'the names of the processes leave the JSON of %s unchanged',
  async (line) => {
    const { stdout, stderr } = await sameview(`${line} --first-process 1 --process-names a,b`);
    expect(processesIn(stdout)).toBe(processesIn(await outputOf(line)));
    expect(stderr).toContain('have no effect with the reporter json');
  },
);

const FIGURES = [
  "run eig '011 p0@1:p1' -f 1 -r 1 --trace --format text",
  'valence floodset -n 3 -f 1 -r 1 --format text',
  'graph -n 3 -f 1 --format svg',
  `solve ${BYZANTINE} --format text -o OUT`,
];

test.each(FIGURES)('--first-process wins over --first in: %s', async (line) => {
  const figure = await outputOf(line, 1, '--first 1 --first-process 0');
  expect(processesIn(figure)).toBe(processesIn(await outputOf(line)));
});

test.each(FIGURES)('no default name is left with custom names in: %s', async (line) => {
  const figure = await outputOf(line, 0, '--process-names a,b,c --value-names retreat,attack');
  expect(figure).toContain('retreat');
  expect(figure).not.toMatch(/\bp\d|(decides?|input|'s) [01]\b|\d-valent/);
});
