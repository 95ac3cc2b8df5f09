import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT, sharedFolder, writerIn } from '../folder.js';

/** The script of a step of the GitHub Action, by default the last one. */
function script(position = -1): string {
  const blocks = readFileSync(join(ROOT, 'action.yml'), 'utf8').match(
    /(?<=run: \|\n)( {8}.*\n)+/g,
  )!;
  return blocks.at(position)!.replace(/^ {8}/gm, '');
}

const folder = sharedFolder();

test('the GitHub Action annotates errors, and adds the feedback to the job summary', () => {
  cpSync(join(ROOT, 'examples/student-repository'), folder, { recursive: true });
  const summary = join(folder, 'summary.md');
  const { status, stdout } = spawnSync('bash', ['-e', '-o', 'pipefail', '-c', script()], {
    cwd: folder,
    encoding: 'utf8',
    env: {
      PATH: process.env['PATH'],
      GITHUB_ACTION_PATH: ROOT,
      GITHUB_STEP_SUMMARY: summary,
      ASSIGNMENT: 'homework.json',
      ANSWERS: 'answers',
      HINTS: '',
    },
  });
  expect(status).toBe(1);
  expect(stdout).toMatch(
    /^::error file=answers\/answer1\.chain,line=5,col=2,title=format\.syntax::the witness is/,
  );
  expect(readFileSync(summary, 'utf8')).toMatch(/^# Homework 3: answers\n\n0 of 5 points\n/);
});

const MIB = 1024 * 1024;

test.each([
  [300, /x\n\n# Homework 3: answers\n.*left out: 1 of 1\./s, false],
  [20, /x$/, true],
])('the GitHub Action adds no more than the %i bytes left in a summary', (room, end, warns) => {
  cpSync(join(ROOT, 'examples/student-repository'), folder, { recursive: true });
  const summary = join(folder, 'nearly-full.md');
  writeFileSync(summary, 'x'.repeat(MIB - room));

  const inputs = { GITHUB_STEP_SUMMARY: summary, ASSIGNMENT: 'homework.json', ANSWERS: 'answers' };
  const { status, stdout } = runStep(-1, inputs);

  const written = readFileSync(summary);
  expect(written.length).toBeLessThanOrEqual(MIB);
  expect(written.subarray(MIB - room - 1).toString()).toMatch(end);
  expect(stdout.includes('::warning::The step summary has no room')).toBe(warns);
  expect(status).toBe(1);
});

test("the GitHub Action grades one student's algorithm, and links to no missing figure", () => {
  const algorithm = `export default { name: 'own', rounds: () => 1, init: (p, n, f, v) => v,
    send() {}, receive: (v) => v, decide: (v) => v };`;
  const part = { name: 'own', algorithm: { tests: [{ n: 3, f: 1 }] } };
  const assignment = { format: 'sameview/assignment', version: 1, title: 'Own', parts: [part] };
  const project = join(folder, 'project');
  mkdirSync(project);
  writeFileSync(join(project, 'homework.json'), JSON.stringify(assignment));
  for (const name of ['own.mjs', 'old_own.mjs']) writeFileSync(join(project, name), algorithm);
  const summary = join(folder, 'project.md');
  spawnSync('bash', ['-e', '-o', 'pipefail', '-c', script()], {
    cwd: project,
    env: {
      PATH: process.env['PATH'],
      GITHUB_ACTION_PATH: ROOT,
      GITHUB_STEP_SUMMARY: summary,
      ASSIGNMENT: 'homework.json',
      ANSWERS: '.',
      SINGLE: '--single',
      TRUST: '--trust',
    },
  });
  const text = readFileSync(summary, 'utf8');
  expect(text.match(/^# /gm)).toHaveLength(1);
  expect(text).toContain('Reproduce');
  expect(text).not.toContain('.svg');
});

test('the GitHub Action replays a folder strictly, and never the bundled scenarios', () => {
  const write = writerIn(folder);
  // The last command ignores its input, which is only a warning.
  write('checks/scenario.json', '{ "run": "generate -n 3 -f 1 | view 000", "expect": {} }');
  const replay = (SCENARIOS: string) =>
    spawnSync('bash', ['-e', '-c', script(0)], {
      cwd: folder,
      encoding: 'utf8',
      env: { PATH: process.env['PATH'], GITHUB_ACTION_PATH: ROOT, SCENARIOS },
    });
  expect(replay('checks')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('::warning'),
  });
  expect(replay('grading').status).toBe(2);
});

/** Runs a step of the Action in the shared folder. */
function runStep(position: number, inputs: Record<string, string>) {
  return spawnSync('bash', ['-e', '-o', 'pipefail', '-c', script(position)], {
    cwd: folder,
    encoding: 'utf8',
    env: { PATH: process.env['PATH'], GITHUB_ACTION_PATH: ROOT, ...inputs },
  });
}

const PROOF = `sameview/chain 1
n=4 f=1
α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}
`;

test.each([
  ['--no-forbid-unchecked', 0, 'notice'],
  ['', 1, 'error'],
])(
  'the Action annotates a false proof without a scenario (%s)',
  (ALLOW_UNCHECKED, status, level) => {
    const write = writerIn(folder);
    write('mixed/checked.chain', `# expect: accepted\n${PROOF}`);
    write('mixed/new.chain', 'n=3 f=1\n000 ~ 111\n');
    expect(runStep(0, { SCENARIOS: 'mixed', ALLOW_UNCHECKED })).toMatchObject({
      status,
      stdout: expect.stringContaining(`::${level} file=mixed/new.chain`),
    });
  },
);

test.each([
  [{ PROOFS: 'my proofs\n-first.chain\n' }, 0, 'file=-first.chain'],
  [{ PROOFS: 'my proofs', PROCESSES: '3..5', MAX_FAILURES: '1' }, 0, 'n=5'],
  [{ PROOFS: 'my proofs', PROCESSES: '4', MAX_FAILURES: '2' }, 1, '::error file=my proofs/a.chain'],
  [{ PROOFS: 'my proofs', FAILURE_MODEL: 'nonsense' }, 2, 'nonsense'],
  [{ PROOFS: 'my proofs\nhalf.chain' }, 1, '::error file=half.chain'],
])('the GitHub Action verifies %j with exit code %i', (inputs, status, words) => {
  const write = writerIn(folder);
  write('my proofs/a.chain', PROOF);
  write('-first.chain', PROOF);
  write('half.chain', 'n=3 f=1\nα^0 ~ α_1^0');
  const result = runStep(1, inputs);
  expect(result.stdout + result.stderr).toContain(words);
  expect(result.status).toBe(status);
});

/** The inputs that the checking step rejects. It has the defaults of action.yml. */
function rejectedInputs(inputs: Record<string, string>): readonly string[] {
  const action = readFileSync(join(ROOT, 'action.yml'), 'utf8');
  const [step = ''] = /name: Reject inputs.*?run: .*?\n/s.exec(action) ?? [];
  const variables = [...step.matchAll(/(\w+): \$\{\{ inputs\.([\w-]+) \}\}/g)];
  const defaults = [...action.matchAll(/^ {2}"?([\w-]+)"?:\n.*\n {4}default: "?(.*?)"?$/gm)];
  expect(variables.map((it) => it[2]).sort()).toEqual(defaults.map((it) => it[1]).sort());

  const values = { ...Object.fromEntries(defaults.map((it) => it.slice(1))), ...inputs };
  const env = Object.fromEntries(variables.map(([, name, input = '']) => [name, values[input]]));
  const { status, stdout } = spawnSync('bash', ['-e', '-c', step.split('run: ')[1] ?? ''], {
    encoding: 'utf8',
    env: { PATH: process.env['PATH'], GITHUB_ACTION_PATH: ROOT, ...env },
  });
  expect(status).toBe(stdout === '' ? 0 : 2);
  return [...stdout.matchAll(/^::error::The input "(.*?)"/gm)].map((it) => it[1] ?? '');
}

test.each([
  [{}, []],
  [{ single: 'True', trust: 'true', hints: 'few', answers: 'a' }, []],
  [{ scenarios: 'a', verify: 'b', n: '4', 'forbid-unchecked': 'true', trust: 'true' }, []],
  [{ scenarios: 'a', n: '5', f: '2', single: 'FALSE' }, ['n', 'f']],
  [
    { verify: 'a', assignment: 'b.json', hints: 'few', trust: 'true' },
    ['assignment', 'hints', 'trust'],
  ],
  [{ failures: 'byzantine', 'forbid-unchecked': 'false' }, ['failures', 'forbid-unchecked']],
  [{ scenarios: 'a', 'forbid-unchecked': 'yes' }, ['forbid-unchecked']],
])('with the inputs %j, the GitHub Action rejects %j', (inputs, names) => {
  expect(rejectedInputs(inputs)).toEqual(names);
});
