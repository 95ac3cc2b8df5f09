import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { recordedFiles } from '../../src/app/cli/commands/scenarios/recorded-files.js';
import { commandsOf } from '../../src/scenario/command-line.js';
import { pipeline } from '../app/cli/pipeline.js';
import { sameview } from '../app/cli/sameview.js';
import { PROGRAM, sharedFolder } from '../folder.js';
import { posixTest } from '../law.js';
import { resultOf } from './results.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const root = realpathSync(sharedFolder());
const PROOF = (await sameview('generate -n 3 -f 1')).stdout;
const FALSE_PROOF = PROOF.replace('~p2 000 p0@1', '~p1 000 p0@1');
const SKETCH = 'n=3 f=1\nα^0 ≈ α^n\n';
const MANIFEST = 'checks/fig/scenario.json';
const DRAW = 'draw p.chain -o fig.svg';
let projects = 0;

/** A folder with a proof, in which commands run. */
function project(cwd = join(root, String(projects++))) {
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
  const write = (file: string, text: string) => {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), text);
  };
  const runAll = async (commands: readonly (readonly string[])[]) => {
    const { exit, stdout, stderr } = await pipeline(commands, cwd);
    return { exit, text: stdout + stderr };
  };
  const run = (line: string) => runAll(commandsOf(line));
  const record = (line: string) =>
    runAll([['new', 'scenario', 'checks/fig', '--force', '--', line]]);
  write('p.chain', PROOF);
  return { cwd, read, write, run, record, listed: () => JSON.parse(read(MANIFEST)).expect.files };
}

async function projectWithFigure() {
  const created = project();
  await created.run(DRAW);
  await created.record(DRAW);
  return created;
}

const outcome = (exit: number, text: string) => ({ exit, text: expect.stringContaining(text) });

test.each([
  DRAW,
  'draw p.chain --output=HERE/fig.svg',
  'draw p.chain -ofig.svg',
  'generate -n 3 -f 1 | draw - -o fig.svg',
  'generate -n 3 -f 1 --format chain -o fig.svg',
  'expand p.chain --format json --output fig.svg',
])('a recording of %s fails once its file is stale, also after a move', async (written) => {
  const before = project();
  const line = written.replace('HERE', before.cwd);
  await before.run(line);
  expect(await before.record(line)).toEqual(outcome(0, 'Each replay will compare'));
  expect(before.listed()).toEqual(['fig.svg']);

  renameSync(before.cwd, `${before.cwd} moved`);
  const { run, read, write } = project(`${before.cwd} moved`);
  write('fig.svg', read('fig.svg').replaceAll('\n', '\r\n'));
  expect((await run('scenarios checks')).exit).toBe(0);

  write('fig.svg', `${read('fig.svg')} `);
  expect(await run('scenarios checks')).toEqual(outcome(1, 'fig.svg differs'));
});

test('--update neither redraws nor drops a file, but works once it is redrawn', async () => {
  const { run, read, listed } = await projectWithFigure();
  const stored = [read('fig.svg'), read(MANIFEST)];
  await run('generate -n 4 -f 1 -o p.chain');
  expect(await run('scenarios checks --update --trust')).toEqual(
    outcome(1, `to redraw fig.svg, run: sameview ${DRAW}\n`),
  );
  expect([read('fig.svg'), read(MANIFEST)]).toEqual(stored);

  await run(DRAW);
  expect(await run('scenarios checks --update')).toEqual(outcome(0, 'updated'));
  expect(listed()).toEqual(['fig.svg']);
});

test('each reporter shows how to redraw a deleted figure, without --update', async () => {
  const { cwd, run } = await projectWithFigure();
  rmSync(join(cwd, 'fig.svg'));
  for (const reporter of ['human', 'json', 'github', 'junit', 'sarif']) {
    const { exit, text } = await run(`scenarios checks --reporter ${reporter}`);
    expect(text).toMatch(/fig.svg is missing.*sameview draw p.chain -o fig.svg/s);
    expect([exit, text.includes('--update')]).toEqual([1, false]);
  }
  expect(existsSync(join(cwd, 'fig.svg'))).toBe(false);
});

posixTest('the redraw command works from another directory, and for a deleted folder', async () => {
  const outer = project();
  const { cwd, run, write, record } = project(join(outer.cwd, "-Ada's talk"));
  const line = `expand p.chain | draw - --caption '$n * "all"' -o 'my figures/a.svg'`;
  write('my figures/a.svg', '');
  await run(line);
  await record(line);
  rmSync(join(cwd, 'my figures'), { recursive: true });

  const replay = () => outer.run(`scenarios "./-Ada's talk/checks"`);
  const [, redraw] = /, run: (.*)/.exec((await replay()).text) ?? [];
  const script = `sameview() { "${process.execPath}" "${PROGRAM}" "$@"; }; ${redraw}; pwd -P`;
  expect(execFileSync('sh', ['-c', script], { cwd: outer.cwd }).toString().trim()).toBe(outer.cwd);
  expect((await replay()).exit).toBe(0);
});

test.each([
  ['./fig.svg', './fig.svg differs'],
  ['other.svg', 'lists other.svg in "files", but the command does not write'],
])('a trusted scenario that lists %s by hand fails and writes nothing', async (file, message) => {
  const { run, read, write } = project();
  const scenario = { run: 'draw -n 3 -f 1 -o fig.svg', expect: { files: [file] } };
  write(MANIFEST, JSON.stringify(scenario));
  write('checks/fig/fig.svg', 'mine');
  expect(await run('scenarios checks --trust --update')).toEqual(outcome(1, message));
  expect(read('checks/fig/fig.svg')).toBe('mine');
});

test('recording says why a file is not compared', async () => {
  const { cwd, run, write, record, listed } = project();
  expect(await record(DRAW)).toEqual(outcome(0, 'because it does not exist yet'));
  expect(listed()).toBeUndefined();

  await run(DRAW);
  execFileSync('git', ['init', '--quiet'], { cwd });
  write('.gitignore', '*.svg\n');
  expect(await record(DRAW)).toEqual(outcome(0, 'because Git ignores it'));
  expect(listed()).toBeUndefined();

  const png = resultOf({ format: 'png', written: [{ path: 'a.png', listedAs: [] }] });
  expect(recordedFiles([['draw']], png)).toEqual([
    { path: 'a.png', whyNotCompared: 'it is a PNG' },
  ]);
});

test('a stale figure is not recorded', async () => {
  const { cwd, read, write, record } = project();
  write('fig.svg', 'old');
  expect(await record(DRAW)).toEqual(outcome(2, `to redraw fig.svg, run: sameview ${DRAW}`));
  expect([read('fig.svg'), existsSync(join(cwd, 'checks'))]).toEqual(['old', false]);
});

test.each([
  ['draw p.chain', 'rejected', FALSE_PROOF],
  ['expand p.chain', 'rejected', FALSE_PROOF],
  ['draw p.chain', 'invalid', 'n=3 f=1\n000 ~ xx\n'],
  ['draw p.chain', 'unfinished', 'n=3 f=1\n000 ~ 000 p0@1-p2\n'],
  ['expand p.chain | draw -', 'sketch', SKETCH],
])('%s is only recorded if the proof is known to be %s', async (line, verdict, proof) => {
  const { run, write, record } = project();
  write('p.chain', `# expect: ${verdict}\n${proof}`);
  expect((await record(line)).exit).toBe(0);

  // Neither the earlier recording nor another figure vouches for the proof.
  await run('new scenario checks/other -- draw p.chain');
  write('p.chain', proof);
  expect(await record(line)).toEqual(outcome(2, 'p.chain is not an accepted proof'));

  await run('new scenario checks/proof -- check p.chain');
  expect((await record(line)).exit).toBe(0);
});

test('a mistake after the part of a long proof that is drawn prevents the recording', async () => {
  const { write, record } = project();
  const { stdout } = await sameview('generate -n 6 -f 4');
  write('p.chain', stdout);
  expect((await record('draw p.chain --link 2')).exit).toBe(0);
  write('p.chain', `${stdout}~p0 000000\n`);
  expect(await record('draw p.chain --link 2')).toEqual(outcome(2, 'not an accepted proof'));
});

test('--update does not accept that a drawn proof has become false', async () => {
  const { run, write } = await projectWithFigure();
  write('p.chain', FALSE_PROOF);
  await run(DRAW);
  expect(await run('scenarios checks --update')).toEqual(outcome(1, 'no longer requires a proof'));
});
