import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { tool } from '../../tool.js';
import { searchInTestProcess } from '../algorithms/isolation/in-test-process.js';
import { graded, ONE } from './graded.js';

// Each submission still gets a real child process in the tests that set a timeout.
searchInTestProcess();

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

test('grade runs no submitted code without --trust', async () => {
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
    exits: 'null algorithm.exited',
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

test('a submission needs manual review if a file that it imports was renamed', async () => {
  const { marks } = await grade({
    'hw.json': assignment({ tests: [SMALL] }),
    'in/ada-flood.mjs': module('send: same', "import { same } from './same.mjs';"),
    'in/ada-same.mjs': 'export const same = (v) => v;',
  });
  expect(marks).toMatchObject({ ada: 'null algorithm.unloadable' });
});

test('an error stays open, whether it is in the algorithm or in surrounding code', async () => {
  const { marks, data, folder } = await grade({
    'hw.json': assignment({ tests: [SMALL] }),
    'in/throws/flood.mjs': module('decide: (v) => v.no.field'),
    'in/invalid/flood.mjs': module('decide: () => 7'),
    'in/demo/flood.mjs': module('', 'JSON.parse("{");'),
    'in/demo too/flood.mjs': module('', 'null.field;'),
    'in/misnamed/flood.mjs': 'export class Node {}',
    'in/borrows/flood.mjs': "export { default } from './lib/real.mjs';",
    'in/borrows/lib/real.mjs':
      "import { bundled } from 'sameview/refute';\nexport default bundled.get('floodset');",
    'in/compares/flood.mjs': module(),
    'in/compares/flood.test.mjs': "import { bundled } from 'sameview/refute';",
    'in/empty/flood.mjs': '\n',
  });
  expect(marks).toEqual({
    throws: 'null algorithm.threw',
    invalid: 'null algorithm.decision',
    demo: 'null algorithm.unloadable',
    'demo too': 'null algorithm.unloadable',
    misnamed: 'null algorithm.shape',
    borrows: 'null submission.bundled',
    compares: '6',
    empty: '0 submission.missing',
  });
  expect(data.summary.openCauses[0].students).toEqual(['demo', 'demo too']);
  expect(optionsSuggestedIn(folder)).toEqual([]);
});

/** The lines of feedback that mention an option, other than the command that reproduces a bug. */
function optionsSuggestedIn(folder: string): string[] {
  const notes = readdirSync(join(folder, 'notes')).filter((name) => name.endsWith('.md'));
  return notes
    .flatMap((name) => readFileSync(join(folder, 'notes', name), 'utf8').split('\n'))
    .filter((line) => /\\?-\\?-[a-z]/.test(line) && !line.includes('Reproduce'));
}

test('a wrong algorithm needs review if the student also submitted a better one', async () => {
  const [right, wrong] = [module(), module('rounds: () => 1')];
  const named = (name: string, text: string) => text.replace('default', `const ${name} =`);
  const { marks, data } = await grade({
    'hw.json': assignment({ tests: [SMALL] }),
    'in/better file/flood.mjs': wrong,
    'in/better file/solution.mjs': right,
    'in/worse file/flood.mjs': wrong,
    'in/worse file/old/flood.mjs': module('rounds: () => 0'),
    'in/worse file/rounds.mjs': 'export const rounds = () => 2;',
    'in/better export/flood.mjs': wrong + named('second', right),
    'in/both right/flood.mjs': named('first', right) + named('second', right),
    'in/both wrong/flood.mjs': named('first', wrong) + named('second', wrong),
    'in/one right/flood.mjs': named('first', right) + named('second', wrong),
    'in/nested/src/flood.mjs': module('rounds', "import { rounds } from '../lib/rounds.mjs';"),
    'in/nested/lib/rounds.mjs': 'export const rounds = () => 2;',
  });
  expect(marks).toEqual({
    'better file': 'null submission.twice',
    'worse file': '0 algorithm.refuted',
    'better export': 'null submission.twice',
    'both right': '6',
    'both wrong': '0 algorithm.refuted',
    'one right': 'null submission.twice',
    nested: '6',
  });
  expect(data.students.find((it: Graded) => it.name === 'nested').submissions[0].file).toBe(
    'nested/src/flood.mjs',
  );
});

test('an exception or an invalid result stays open, with 0 points proposed', async () => {
  const { data } = await grade({
    'hw.json': assignment({ tests: [SMALL] }),
    'in/throws/flood.mjs': module('decide: (v) => missing(v)'),
    'in/bigint/flood.mjs': module('decide: (v) => BigInt(v)'),
    'in/rounds/flood.mjs': module('rounds: () => null.field'),
    'in/size/flood.mjs': module('supportsSize: () => null.field'),
    'in/import/flood.mjs': module('', 'null.field;'),
    'in/syntax/flood.mjs': module('', 'const;'),
  });
  const open = { submissions: [{ points: null, proposedPoints: 0 }] };
  expect(data.students).toMatchObject(new Array(6).fill(open));
});

test('a build or a backup is the answer only if the programs outside it agree', async () => {
  const [right, wrong] = [module(), module('rounds: () => 1')];
  const { marks } = await grade({
    'hw.json': assignment({ tests: [SMALL] }),
    'in/stale/dist/flood.mjs': right,
    'in/stale/src/mine.mjs': wrong,
    'in/compiled/lib/flood.mjs': right,
    'in/compiled/src/mine.mjs': wrong,
    'in/wrapped/Archive/old_v1/flood.mjs': right,
    'in/wrapped/Archive/mine.mjs': wrong,
    'in/fresh/dist/flood.mjs': right,
    'in/fresh/src/mine.mjs': right,
    'in/fresh/src/rounds.mjs': 'export const rounds = () => 2;',
    'in/alone/build/flood.mjs': right,
    'in/deeper/old/flood.mjs': wrong,
    'in/deeper/src/main/flood.mjs': right,
    'in/draft/src/flood.mjs': right,
    'in/draft/mine.mjs': wrong,
  });
  expect(marks).toEqual({
    stale: 'null submission.twice',
    compiled: 'null submission.twice',
    wrapped: 'null submission.twice',
    fresh: '6',
    alone: '6',
    deeper: '6',
    draft: '6',
  });
});

test('a timeout that does not recur on a retry costs no points', async () => {
  const marker = JSON.stringify(join(root, 'has-run'));
  const once = `import fs from 'node:fs';
const isFirst = !fs.existsSync(${marker});
fs.writeFileSync(${marker}, '');`;
  const { marks } = await grade({
    'hw.json': assignment({ tests: [{ ...SMALL, timeout: 2 }] }),
    'in/ada/flood.mjs': module('decide(v) { while (isFirst); return v; }', once),
  });
  expect(marks).toEqual({ ada: '6' });
});

test.each([
  ['throws', 'decisions.every((it) => it.toString())', 10, 'null algorithm.property'],
  ['hangs', '{ while (decisions.includes(undefined)); return true; }', 2, 'null algorithm.time'],
])(
  'if the instructor’s own check %s, the student loses no points',
  async (_, body, timeout, mark) => {
    const tests = [{ ...SMALL, timeout, properties: ['mine'] }];
    const { marks } = await grade({
      'hw.json': assignment({ rules: 'rules.mjs', tests }),
      'rules.mjs': `export const properties = { mine: ({ decisions }) => ${body} };`,
      'in/ada/flood.mjs': module(),
    });
    expect(marks).toEqual({ ada: mark });
  },
);

const python = (decide = 'min(self.seen)', name = 'Process') => `
class ${name}:
    def __init__(self, p, n, f, value): self.seen = {value}
    def send(self, round, to): return self.seen
    def receive(self, round, inbox): self.seen = self.seen.union(*inbox.values())
    def decide(self): return ${decide}
def rounds(n, f): return f + 1
`;
const INTERFACE = `
class Process:
    def send(self, round, to): ...
    def receive(self, round, inbox): pass
    def decide(self): raise NotImplementedError
`;

test('unusual Python submissions are graded or left for manual review', async (context) => {
  tool('Python', context);
  const counted = (text: string) =>
    `calls = []${text.replace('return self.seen', 'calls.append(1); $&')}`;
  const accept = ['unrepeatable'];
  // These need a child process, for its working directory and for confirming a counterexample.
  const isolated = await grade({
    'hw.json': assignment({ tests: [{ ...SMALL, timeout: 60, accept }] }),
    'in/counts wrongly/flood.py': counted(python('0')),
    'in/asks/flood.py': `${python()}input()`,
    'in/data/src/flood.py': `assert open("size.cfg").read() == "1"${python()}`,
    'in/data/src/size.cfg': '1',
  });
  const { marks, folder } = await grade({
    'hw.json': assignment({ tests: [{ ...SMALL, accept }] }),
    'in/interface/flood.py': INTERFACE + python('min(self.seen)', 'Flood(Process)'),
    'in/two/flood.py': python('min(self.seen)', 'Least') + python('max(self.seen)', 'Most'),
    'in/counts/flood.py': counted(python()),
    'in/package/flood.py': `import not_installed${python()}`,
    'in/typo/flood.py': python('min('),
  });
  expect({ ...isolated.marks, ...marks }).toEqual({
    interface: '6',
    two: '6',
    counts: 'null algorithm.side-effect',
    'counts wrongly': '0 algorithm.refuted',
    asks: 'null algorithm.unloadable',
    package: 'null algorithm.unloadable',
    data: '6',
    typo: 'null algorithm.unloadable',
  });
  expect(readFileSync(join(folder, 'notes/typo.md'), 'utf8')).toMatch(/in Python 3\\?\.\d+/);
  expect([isolated.folder, folder].flatMap(optionsSuggestedIn)).toEqual([]);
});

test('nothing is graded with an older Python than the assignment requires', async (context) => {
  tool('Python', context);
  const files = (version: string) => ({
    'hw.json': assignment({ tests: [SMALL], python: version }),
    'in/ada/flood.py': python(),
  });
  expect((await grade(files('3.9'))).marks).toEqual({ ada: '6' });
  const { exit, stderr } = await grade(files('3.99'));
  expect(exit).toBe(2);
  expect(stderr).toContain('flood requires Python 3.99 or later');
});

test('a backup such as old_flood.mjs adds no Gradescope points, even with --single', async () => {
  const files = {
    'hw.json': assignment({ tests: [SMALL] }),
    'in/flood.mjs': module('rounds: () => 1'),
    'in/old_flood.mjs': module(),
    'in/test_flood.mjs': "import './flood.mjs';",
  };
  const asClass = await grade(files, '--reporter', 'gradescope');
  expect(asClass.data).toMatchObject({ score: 0, tests: { length: 2 } });
  expect(asClass.stderr).toContain('--single');
  const { data } = await grade(files, '--reporter', 'gradescope', '--single');
  expect(data).toMatchObject({
    tests: [{ score: 0, output: expect.stringMatching(/^This score is not final/) }],
  });
});

test('test weights give partial credit, and a test may allow a proof’s assumptions', async () => {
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

test('run --rules ignores a submission’s messageText, which could alter a forgery', async () => {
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

test('one student’s folder with an algorithm and a chain gives a Gradescope report', async () => {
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
])('the assignment test %j is rejected before any code runs', async (test, words) => {
  const files = { 'hw.json': assignment({ tests: [test] }), 'in/ada/flood.mjs': module() };
  const { exit, stderr } = await graded(files, 'grade hw.json in --trust');
  expect(exit).toBe(2);
  expect(stderr).toMatch(/^hw\.json:1:\d+: /);
  expect(stderr).toContain(words);
});

test('"all" checks the properties of the rules, but not those of a student', async () => {
  const own = 'properties: { never: () => false, fair: () => true }';
  const { marks } = await grade({
    'hw.json': assignment({ tests: [{ ...SMALL, properties: ['all'] }], rules: 'rules.mjs' }),
    'rules.mjs': `export const properties = {
        fair: (e) => e.inputs[0] === 1 || !e.isCorrect[0] || !e.decisions.includes(1),
      };`,
    'in/least/flood.mjs': module(own),
    'in/most/flood.mjs': module(
      `${own}, receive: (v, _, inbox) => Math.max(v, ...inbox.map((it) => it.message))`,
    ),
  });
  expect(marks).toEqual({ least: '6', most: '0 algorithm.refuted' });
});

test('a missed deadline stays open only if setting "early" may fix it', async () => {
  const counting = `
    init: (p, n, f, v) => ({ v, f, heard: n - 1, done: false }),
    send: ({ v }) => v,
    receive: ({ v, f, heard, done }, round, inbox) => ({
      v: Math.min(v, ...inbox.map((it) => it.message)), f, heard: inbox.length,
      done: done || inbox.length === heard || round > f,
    }),
    decide: ({ v, done }) => (done ? v : undefined)`;
  const { marks, stdout } = await grade({
    'hw.json': assignment({ tests: [{ ...SMALL, problem: 'consensus', deadline: [1, 2] }] }),
    'in/right/flood.mjs': module(`${counting}, early: true`),
    'in/forgot/flood.mjs': module(counting),
    'in/floodset/flood.mjs': module(),
  });
  expect(marks).toEqual({
    right: '6',
    forgot: 'null algorithm.refuted',
    floodset: '0 algorithm.refuted',
  });
  expect(stdout).toContain('early');
});

test('files in a Canvas download that differ only in their suffix are alternatives', async () => {
  const [right, wrong] = [module(), module('rounds: () => 1')];
  const { data } = await grade({
    'hw.json': assignment({ tests: [SMALL] }),
    'in/ada_11_901_flood.mjs': right,
    'in/ada_11_902_flood-2.mjs': wrong,
    'in/bob_12_903_flood.mjs': wrong,
    'in/bob_12_904_flood-2.mjs': right,
    'in/cem_13_905_flood-3.mjs': right,
  });
  expect(data.students.map((it: Graded) => it.submissions[0])).toMatchObject([
    { points: 6, file: expect.stringContaining('flood.mjs') },
    {
      points: null,
      diagnostics: [{ message: expect.stringContaining('"flood-2.mjs" does better') }, {}],
    },
    { points: 6, file: expect.stringContaining('flood-3.mjs') },
  ]);
});

test('an answer stays open if another algorithm, version or message may be to blame', async () => {
  const other = module().replace('export default', 'const finished =');
  const { marks, data } = await grade({
    'hw.json': assignment({ tests: [SMALL] }),
    'in/plain/flood.mjs': module(),
    'in/second/flood.mjs': module('', other),
    'in/syntax/flood.mjs': module('send: ('),
    'in/newer/flood.mjs': module('send: (v) => Math.fromTheFuture(v)'),
    'in/set/flood.mjs': module('send: (v) => new Set([v])'),
  });

  const { plain, ...doubtful } = marks;
  expect(plain).toBe('6');
  expect(Object.values(doubtful)).toEqual(Array(4).fill(expect.stringMatching(/^null/)));
  expect(JSON.stringify(data)).toContain(process.versions.node.split('.')[0]);
});

test('a property of the rules that no test lists is an error in the assignment', async () => {
  const files = (test: object) => ({
    'hw.json': assignment({ rules: 'rules.mjs', tests: [test] }),
    'rules.mjs': 'export const properties = { fair: () => true };',
    'in/ada/flood.mjs': module(),
  });

  const { exit, stdout, stderr } = await grade(files(SMALL));
  expect(exit).toBe(2);
  expect(stdout + stderr).toContain('but no test checks that');
  expect((await grade(files({ ...SMALL, properties: ['fair'] }))).marks).toEqual({ ada: '6' });
});
