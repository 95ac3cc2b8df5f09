import {
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { shellHost } from '../../src/app/cli/node-host.js';
import { respond } from '../../src/app/program/respond.js';
import { commandsOf } from '../../src/scenario/command-line.js';
import { pipeline } from '../app/cli/pipeline.js';
import { sameview } from '../app/cli/sameview.js';
import { everyCommand } from '../commands/every-command.js';
import { sharedFolder } from '../folder.js';
import { testIo } from '../io.js';
import { searchInTestProcess } from '../topics/algorithms/isolation/in-test-process.js';
import { shareScenarioWorker } from './shared-worker.js';

searchInTestProcess();
shareScenarioWorker();

const root = realpathSync(sharedFolder());
const CHAIN = `# remark\n${(await sameview('generate -n 3 -f 1 --no-names')).stdout}`;
await sameview(['check', '-', '--result', join(root, 'result.json')], { stdin: CHAIN });

const FILES: Readonly<Record<string, string>> = {
  'a.chain': CHAIN,
  'sketch.chain': '# expect: unfinished\n# remark\nn=3 f=1\nα^0 ≈ α^n\n',
  'class/ada/proof.chain': CHAIN,
  'class/bob/proof.chain': CHAIN.replace(/.*111\n$/, ''),
  'hw.json': JSON.stringify({
    format: 'sameview/assignment',
    version: 1,
    title: 'remark',
    parts: [{ name: 'proof', points: 4, model: { n: 3, f: 1, rounds: 1 } }],
  }),
  'result.json': readFileSync(join(root, 'result.json'), 'utf8'),
  'roster.csv': 'name\nAda\nBob\n',
  'a.mjs': `// remark
    export default {
      rounds: (n, f) => f + 1,
      init: (p, n, f, value) => value,
      send: (value) => value,
      receive: (value, round, inbox) => Math.min(value, ...inbox.map((it) => it.message)),
      decide: (value) => value,
    };`,
  'a.run': '# remark\np0: [] a! [] x\np1: [] a? []\n',
  'story.json': JSON.stringify({
    format: 'sameview/replication',
    version: 1,
    title: 'remark',
    servers: 3,
    chosen: { 1: 'a1 x=1' },
    steps: [],
  }),
  'trace.ndjson': `{"format":"sameview/replication-trace","version":1,"servers":["p0"]}
{"event":"promise","server":"p0","ballot":2}
{"event":"promise","server":"p0","ballot":3}\n`,
  'out.svg': 'my own figure',
  'broadcast/notes.txt': 'a folder with the name of a problem',
};

const MANIFEST = 'checks/a/scenario.json';
const CUT = [/.*111\n$/g, ''] as const;
const MAX = ['a.mjs', 'Math.min', 'Math.max'] as const;
const EARLY = ['a.run', 'a! []', '[] a!'] as const;

/** A command without an input file can only change its result along with its command line. */
type Change = readonly [file: string, from: string | RegExp, to: string, shown: string | RegExp];

const ROWS: readonly (readonly [line: string, change?: Change | 'forbidden'])[] = [
  ['check a.chain --reporter github', ['a.chain', ...CUT, 'the lower bound is not proven']],
  [
    'check HERE/sketch.chain a.chain --allow-gaps',
    ['sketch.chain', '^n', '^2', '"end" is "110", expected "111"'],
  ],
  ['verify a.chain class -f 1', ['a.chain', ...CUT, '"unfinished", expected "accepted"']],
  ['generate -n 3 -f 1 -o new.chain', [MANIFEST, '-n 3', '-n 4', '"links" is 28, expected 15']],
  ['expand sketch.chain', ['sketch.chain', '^n', '^1', '"end" is "100", expected "111"']],
  ['merge result.json', ['result.json', '"111"', '"110"', '"invalid", expected "accepted"']],
  ['draw a.chain -o new.svg', ['a.chain', '~p2 000', '~p1 000', '"≁p1 000 p0@1", expected "~p2']],
  ['explore a.chain', ['a.chain', '~p2 000', '~p1 000', '"rejected", expected "accepted"']],
  ['view 010', [MANIFEST, '010', '110', '"proposes" of item 1 of "processes" is 1, expected 0']],
  ["similar 000 '000 p0@1-p2'", [MANIFEST, '-p2', '-p1', 'item 1 of "witnesses" is 2, expected 1']],
  ['graph -n 3 -f 1 -r 1', [MANIFEST, '-r 1', '-r 2', '"disconnected", expected "connected"']],
  ['solve -n 3 -f 1 --problem broadcast', [MANIFEST, '-f 1', '-f 0', '"rounds" is 1, expected 2']],
  ['refute a.mjs -n 3 -f 1', ['a.mjs', 'f + 1', 'f + 2', '"rounds" of "model" is 3, expected 2']],
  ['run a.mjs 011 -f 1 -o out.svg', [...MAX, '"value" of item 1 of "decisions" is 1, expected 0']],
  [
    'valence a.mjs -n 3 -f 1 -o out.svg',
    [...MAX, 'item 1 of "bivalentInputs" is "001", expected "011"'],
  ],
  [
    'worksheet --seed 7 --edition 2 --roster roster.csv -o out.md',
    ['roster.csv', 'Ada', 'Ann', '"Ann", expected "Ada"'],
  ],
  [
    'grade hw.json class --feedback out -o out.csv',
    [
      'class/ada/proof.chain',
      '~p2 000',
      '~p1 000',
      '"proof" of "ada" of "points" is 0, expected 4',
    ],
  ],
  [
    'recover line a.run -o out.svg',
    [...EARLY, /"eventsKept" of item 2 of "line" is \d, expected \d/],
  ],
  ['recover cut a.run p0.2 p1.1', [...EARLY, 'item 1 of "inTransit" is missing, expected "a"']],
  ['recover zigzag a.run p0.1 p1.2', ['a.run', / a(?=[!?])/g, ' b', '"b", expected "a"']],
  [
    'recover simulate --messages 50',
    [MANIFEST, 'messages 50', 'messages 200', /"checkpoints" of .* is \d+, expected \d+/],
  ],
  [
    'replicate story story.json --slots',
    ['story.json', 'x=1', 'x=2', '"x" of "store" of item 1 of "after" is 2, expected 1'],
  ],
  ['replicate trace trace.ndjson', ['trace.ndjson', ':3', ':1', '"rejected", expected "accepted"']],
  [
    'replicate explore --slots 1 --crashes 0',
    [MANIFEST, '--slots', '--break skip-phase-1 --slots', '"violated", expected "holds"'],
  ],
  [
    'replicate live --slots 1 --crashes 0',
    [MANIFEST, '--slots', '--limit 1 --slots', '"limit", expected "decides"'],
  ],
  [
    'replicate simulate --trials 1',
    [MANIFEST, '--trials', '--seed 9 --trials', /contests.* is .*, expected /],
  ],
  [
    'replicate schedules --count 9',
    [MANIFEST, '--count', '--break skip-phase-1 --count', /"schedules" is \d, expected 9/],
  ],
  ['replicate duel'],
  ['lesson'],
  ['explain usage'],
  ['schema chain'],
  ['completion bash'],
  ['new chain -o mine.chain'],
  ['lsp'],
  ['scenarios', 'forbidden'],
];

test('every command has a row', async () => {
  const names = [...(await everyCommand()).keys()];
  expect(names.filter((name) => !ROWS.some(([line]) => `${line} `.startsWith(`${name} `)))).toEqual(
    [],
  );
});

test.each(ROWS.map(([line, change], i) => [line, change, i] as const))(
  'a recording of %s fails exactly when its result changes',
  async (line, change, i) => {
    let cwd = join(root, String(i));
    const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
    const write = (file: string, text: string) => {
      mkdirSync(dirname(join(cwd, file)), { recursive: true });
      writeFileSync(join(cwd, file), text);
    };
    const run = (...words: string[]) => pipeline([words], cwd);
    for (const [file, text] of Object.entries(FILES)) write(file, text);
    const entries = [...readdirSync(cwd), 'checks'].sort();

    // Recording includes the first replay.
    const words = commandsOf(line)[0]!.map((it) => it.replace('HERE', cwd));
    const recorded = await run('new', 'scenario', 'checks/a', '--trust', '--', ...words);
    expect(recorded.exit, recorded.stderr).toBe(change === 'forbidden' ? 2 : 0);
    if (change === 'forbidden') return;
    expect(recorded.stdout.includes('only its exit code')).toBe(change === undefined);
    expect(readdirSync(cwd).sort()).toEqual(entries);
    expect(Object.keys(FILES).map(read)).toEqual(Object.values(FILES));

    renameSync(cwd, `${cwd} moved`);
    cwd += ' moved';
    for (const [file, text] of Object.entries(FILES)) write(file, text.replace('remark', 'a note'));
    expect((await run('scenarios', 'checks', '--trust')).stdout).toContain('all as expected');

    if (change === undefined) return;
    const [file, from, to, shown] = change;
    write(file, read(file).replaceAll(from, to));
    const { exit, stdout } = await run('scenarios', 'checks', '--trust');
    expect(stdout).toMatch(shown);
    expect(exit).toBe(1);
  },
);

test.each(ROWS.filter(([, change]) => Array.isArray(change)).map(([line]) => line))(
  '%s has the same result with every reporter and format',
  async (line) => {
    const cwd = join(root, 'formats');
    const words = commandsOf(
      line.replace(/ (-o|--reporter|--feedback) \S+| --slots$|HERE\//g, ''),
    )[0]!.map((it) => (it in FILES || it === 'class' ? join(cwd, it) : it));
    for (const [file, text] of Object.entries(FILES)) {
      mkdirSync(dirname(join(cwd, file)), { recursive: true });
      writeFileSync(join(cwd, file), text);
    }
    const factsWith = async (...options: string[]) => {
      const { answer, result } = await respond([...words, ...options], await shellHost(testIo()));
      return answer.outcome === 'invalid' ? 'not applicable' : result!(answer);
    };
    const plain = await factsWith();
    expect(plain).toBeTypeOf('object');
    for (const options of ['--reporter junit', '--format svg', '--format json', '--format csv']) {
      const facts = await factsWith(...options.split(' '));
      if (facts === 'not applicable') continue;
      // The figure of a graph shows fewer numbers than its report.
      if (words[0] === 'graph') expect(plain).toMatchObject(facts!);
      else expect(facts, options).toEqual(plain);
    }
  },
);
