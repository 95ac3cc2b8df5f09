import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { sameview } from '../cli/sameview.js';
import { sharedFolder, writerIn } from '../folder.js';
import { graded, ONE } from './graded.js';

const root = sharedFolder();
let classes = 0;

const module = (members = '', before = '') => `${before}
export default {
  name: 'flood', rounds: (n, f) => f + 1, init: (p, n, f, v) => v, send: (v) => v, decide: (v) => v,
  receive: (v, round, inbox) => Math.min(v, ...inbox.map((it) => it.message)),
  ${members}
};`;
const assignment = (algorithm: object, ...others: object[]) =>
  JSON.stringify({
    format: 'sameview/assignment',
    version: 1,
    title: 'Flooding',
    parts: [{ name: 'flood', points: 6, algorithm }, ...others],
  });
const SMALL = { n: 3, f: 1, maxRounds: 2 };

interface Graded {
  readonly name: string;
  readonly submissions: readonly { points: number | null; diagnostics: { code: string }[] }[];
}

/** Writes the files to a new folder, and grades its folder `in`. */
async function grade(files: Readonly<Record<string, string>>, ...options: string[]) {
  const folder = join(root, `${++classes}`);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const args = ['grade', join(folder, 'hw.json'), join(folder, 'in'), '--trust', '--json'];
  const result = await sameview([...args, '--feedback', join(folder, 'notes'), ...options]);
  const data = result.exit === 2 ? {} : JSON.parse(result.stdout);
  const marks = ((data.students ?? []) as readonly Graded[]).map(({ name, submissions }) => [
    name,
    submissions.map((it) => `${it.points} ${it.diagnostics[0]?.code ?? ''}`.trim()).join(', '),
  ]);
  return { ...result, folder, data, marks: Object.fromEntries(marks) };
}

test('without --trust, nothing runs', async () => {
  const files = { 'hw.json': assignment({ tests: [SMALL] }), 'in/ada/flood.mjs': module() };
  const { exit, stderr } = await graded(files, 'grade hw.json in');
  expect(exit).toBe(2);
  expect(stderr).toMatch(/not sandboxed.*--trust/s);
});

test('each submission gets its own verdict, whatever the others do', async () => {
  const { marks, data, folder, stderr } = await grade({
    'hw.json': assignment({ tests: [{ ...SMALL, timeout: 2 }] }),
    'in/right/flood.mjs': module('send: same', "import { same } from './lib/same.mjs';"),
    'in/right/lib/same.mjs': 'export const same = (v) => v;',
    'in/fast/flood.mjs': module('rounds: () => 1'),
    'in/fast too/flood.mjs': module('rounds: (n, f) => f'),
    'in/slow/flood.mjs': module('rounds: () => 3'),
    'in/hangs/flood.mjs': module('decide() { for (;;) console.log("noise"); }'),
    'in/exits/flood.mjs': module('', "process.kill(process.pid, 'SIGTERM'); for (;;);"),
    'in/picky/flood.mjs': module('supportsSize: (n) => n > 3'),
    'in/bound/flood.mjs': module('send: (v) => same(v)', 'const same = ((v) => v).bind(null);'),
    'in/zipped/work.zip': 'PK',
    'in/writes/flood.mjs': module('', "import fs from 'node:fs'; fs.writeFileSync('left', '');"),
  });
  expect(marks).toMatchObject({
    right: '6',
    fast: '0 algorithm.refuted',
    slow: '0 submission.rounds',
    hangs: expect.stringMatching(/^0 algorithm\.(time|memory)/),
    exits: '0 algorithm.exited',
    picky: '0 algorithm.size',
    bound: 'null algorithm.not-proven',
    zipped: 'null submission.missing',
  });
  expect(stderr).not.toContain('noise');
  expect(data.summary.equalFailures[0].students).toEqual(['fast', 'fast too']);
  expect([...readdirSync('.'), ...readdirSync(join(folder, 'in/writes'))]).not.toContain('left');
  const feedback = readFileSync(join(folder, 'notes/fast too.md'), 'utf8');
  expect(feedback).toMatch(
    /\(fast%20too\.1\.svg\).*Round 1.*Reproduce: sameview run flood\.mjs '/s,
  );
  expect(readFileSync(join(folder, 'notes/fast too.1.svg'), 'utf8')).toContain('violates');
});

test('an answer whose helper was submitted under another name needs review', async () => {
  const { marks } = await grade({
    'hw.json': assignment({ tests: [SMALL] }),
    'in/ada-flood.mjs': module('send: same', "import { same } from './same.mjs';"),
    'in/ada-same.mjs': 'export const same = (v) => v;',
    'in/bob-flood.mjs': module('send: ('),
  });
  expect(marks).toMatchObject({ ada: 'null algorithm.unloadable', bob: '0 algorithm.unloadable' });
});

test('weights give partial credit, and a test can accept an assumption', async () => {
  const tests = [
    { ...SMALL, weight: 1, accept: ['opaque'] },
    { ...SMALL, weight: 2, failures: 'byzantine' },
  ];
  const { marks } = await grade({
    'hw.json': assignment({ tests }),
    'in/ada/flood.mjs': module('send: (v) => same(v)', 'const same = ((v) => v).bind(null);'),
  });
  expect(marks).toEqual({ ada: '2 algorithm.refuted' });
});

test("the instructor's properties replace a submission's, also in the Reproduce line", async () => {
  const { marks, folder } = await grade({
    'hw.json': assignment({ rules: 'rules.mjs', tests: [{ ...SMALL, properties: ['ones'] }] }),
    'rules.mjs': 'export const properties = { ones: ({ decisions }) => !decisions.includes(0) };',
    'in/ada/flood.mjs': module('properties: { ones: () => true }'),
  });
  expect(marks).toEqual({ ada: '0 algorithm.refuted' });
  const feedback = readFileSync(join(folder, 'notes/ada.md'), 'utf8');
  const [, execution = ''] =
    /run flood\.mjs '?(\d+)'? .*ones --rules rules\.mjs/.exec(feedback) ?? [];
  const run = ['run', join(folder, 'in/ada/flood.mjs'), execution, '-f1', '--property', 'ones'];
  expect((await sameview(run)).exit).toBe(0);
  expect((await sameview([...run, '--rules', join(folder, 'rules.mjs')])).exit).toBe(1);
});

test("under the instructor's rules, a submission's notation rules out no message", async () => {
  const write = writerIn(root);
  const file = write('narrow.mjs', module('messageText: { write: String, read: () => 1 }'));
  const rules = write('rules.mjs', 'export const properties = {};');
  const run = ['run', file, '111 p0*2:p1=0', '-f1', '--failures', 'byzantine'];
  expect((await sameview(run)).exit).toBe(0);
  expect((await sameview([...run, '--rules', rules])).exit).toBe(1);
});

test("an error in the instructor's rules costs nobody any points", async () => {
  const { exit, stdout, stderr } = await grade({
    'hw.json': assignment({ rules: 'rules.mjs', tests: [{ ...SMALL, properties: ['typo'] }] }),
    'rules.mjs': 'export const properties = { ones: () => true };',
    'in/ada/flood.mjs': module(),
  });
  expect(exit).toBe(2);
  expect(stdout + stderr).toContain('algorithm.property');
});

test("a student's own folder is one submission, next to a chain, and fits Gradescope", async () => {
  const chain = { name: 'answer1', model: { n: 3, f: 1, rounds: 1 }, claim: 'similar' };
  const { data } = await grade(
    {
      'hw.json': assignment({ tests: [SMALL] }, chain),
      'in/flood.mjs': module('rounds', "import { rounds } from './lib/rounds.mjs';"),
      'in/lib/rounds.mjs': 'export const rounds = () => 1;',
      'in/answer1.chain': ONE,
    },
    ...['--reporter', 'gradescope'],
  );
  expect(data.tests).toMatchObject([
    {
      name: 'flood',
      score: 0,
      max_score: 6,
      status: 'failed',
      output: expect.stringContaining('Reproduce'),
    },
    { name: 'answer1', score: 1, max_score: 1, status: 'passed' },
  ]);
});

test.each([
  [{ n: 3, f: 1, rounds: 2, maxRounds: 2 }, '"maxRounds" cannot be used with "rounds"'],
  [{ n: 3, f: 1, forge: 'own' }, '"forge" requires Byzantine failures'],
  [{ n: 3, f: 1, properties: ['mine'] }, 'requires "rules"'],
  [{ n: 3, f: 4 }, 'model.'],
])('the test %j is rejected before anything runs', async (test, words) => {
  const files = { 'hw.json': assignment({ tests: [test] }), 'in/ada/flood.mjs': module() };
  const { exit, stderr } = await graded(files, 'grade hw.json in --trust');
  expect(exit).toBe(2);
  expect(stderr).toMatch(/^hw\.json:1:\d+: /);
  expect(stderr).toContain(words);
});
