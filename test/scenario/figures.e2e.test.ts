import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { whyNotCompared } from '../../src/app/cli/scenarios/scenario-paths.js';
import { commandsOf } from '../../src/scenario/command-line.js';
import { pipeline } from '../app/cli/pipeline.js';
import { sameview } from '../app/cli/sameview.js';
import { PROGRAM, sharedFolder } from '../folder.js';
import { posixTest } from '../law.js';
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

test('without --trust, --update writes no figure, and the hint has the whole command', async () => {
  const { run, read, listed } = await projectWithFigure();
  const stored = [read('fig.svg'), read(MANIFEST)];
  await run('generate -n 4 -f 1 -o p.chain');
  const { exit, text } = await run('scenarios checks --timeout 99 --update');
  expect([exit, read('fig.svg'), read(MANIFEST)]).toEqual([1, ...stored]);
  expect(text.split('\n').slice(1, -2)).toEqual([
    '      fig.svg differs from what the command writes now',
    '      the result has changed in "model" and "executions"',
    '      if a file was edited by hand, keep a copy, because redrawing replaces it',
    `      to redraw fig.svg, run: sameview ${DRAW}`,
    expect.stringMatching(/run: sameview scenarios checks --timeout 99 --update --trust$/),
  ]);

  expect(await run('scenarios checks --update --trust')).toEqual(outcome(0, 'fig.svg was redrawn'));
  expect([(await run('scenarios checks')).exit, listed()]).toEqual([0, ['fig.svg']]);
});

test('one update redraws a proof and what is drawn from it, and keeps copies', async () => {
  const { run, read, write } = project();
  const statements = 'α_j^i ~ α_{j+1}^i\nα_{n-1}^i ~ β_{n-1}^i\nβ_j^i ~ β_{j+1}^i\n';
  write('short.chain', `n=3 f=1\n${statements}`);
  const lines = ['expand short.chain -o p.chain', DRAW, 'draw p.chain -o fig.tex', 'check p.chain'];
  for (const [index, line] of lines.entries()) {
    await run(line);
    await run(`new scenario checks/${lines.length - index} -- ${line}`);
  }
  const before = ['fig.svg', 'fig.tex', 'p.chain'].map((file) => {
    write(file, `${read(file)}% edited\n`);
    return read(file);
  });

  write('short.chain', `n=4 f=1\n${statements}`);
  expect(await run('scenarios --update --trust')).toEqual(outcome(0, 'updated: 4 of 5'));
  // A .tex file may be a key, so its copy is in a private folder of its own.
  const copies = ['2/fig.svg', '1/fig.tex', '2/p.chain'];
  expect(copies.map((copy) => read(`.sameview-backups/${copy}`))).toEqual(before);

  const { exit, text } = await run('scenarios');
  expect([exit, text.includes('backups'), read('p.chain').includes('n=4')]).toEqual([
    0,
    false,
    true,
  ]);
});

test('an update copies a .tex file only if it does not match its checksum', async () => {
  const { cwd, run, read, write, record } = project();
  await run('draw p.chain -o fig.tex');
  await record('draw p.chain -o fig.tex');
  write('fig.tex', read('fig.tex').replaceAll('\n', '\r\n'));
  expect((await run('scenarios checks')).exit).toBe(0);

  write('p.chain', (await sameview('generate -n 4 -f 1')).stdout);
  expect(await run('scenarios checks --update --trust')).toEqual(outcome(0, 'was redrawn'));
  expect(existsSync(join(cwd, '.sameview-backups'))).toBe(false);

  write('fig.tex', `% mine\n${read('fig.tex')}`);
  expect(await run('scenarios checks --update --trust')).toEqual(outcome(0, 'is a key, delete'));
});

test('a figure stays as it is if its copy cannot be made, or if there is a warning', async () => {
  const { run, read, write, record } = project();
  await record('draw p.chain -o fig.tex');
  write('fig.tex', 'mine');
  write('other.json', '{ "run": "check -n 3 -f 1", "expect": {} }');
  expect(await run('scenarios --update --trust')).toEqual(outcome(1, 'Nothing was updated'));

  write('.sameview-backups', 'a file');
  expect(await run('scenarios checks --update --trust')).toEqual(outcome(1, 'note: cannot write'));
  expect(read('fig.tex')).toBe('mine');
});

posixTest('an update does not follow a link out of the working folder', async () => {
  const outside = project();
  const { cwd, run, record } = project();
  await record(DRAW);
  symlinkSync(join(outside.cwd, 'p.chain'), join(cwd, 'fig.svg'));
  expect(await run('scenarios checks --update --trust')).toEqual(outcome(1, 'fig.svg differs'));
  expect(outside.read('p.chain')).toBe(PROOF);
});

posixTest('an update does not create the missing target of a link outside either', async () => {
  const outside = project();
  const { cwd, run, record } = project();
  await record(DRAW);
  symlinkSync(join(outside.cwd, 'new.svg'), join(cwd, 'fig.svg'));
  await run('scenarios checks --update --trust');
  expect(() => outside.read('new.svg')).toThrow('ENOENT');
});

test('two scenarios that write one figure differently end, and fail', async () => {
  const { run } = project();
  await run('new scenario checks/a -- draw -n 3 -f 1 -o fig.svg');
  await run('new scenario checks/b -- draw -n 4 -f 1 -o fig.svg');
  await run('draw -n 3 -f 1 -o fig.svg');
  expect(await run('scenarios checks --update --trust')).toEqual(
    outcome(1, '1 of 2 scenarios failed'),
  );
});

test('a figure that is not listed is compared once it exists, unless Git ignores it', async () => {
  const { cwd, run, write, record } = project();
  await record(DRAW);
  expect((await run('scenarios checks')).exit).toBe(0);

  await run('draw -n 4 -f 1 -o fig.svg');
  expect(await run('scenarios checks')).toEqual(outcome(1, 'fig.svg differs'));

  execFileSync('git', ['init', '--quiet'], { cwd });
  write('.gitignore', '*.svg\n');
  expect((await run('scenarios checks')).exit).toBe(0);
});

test('an update says that Git ignores a figure, whether or not it is listed', async () => {
  const { cwd, run, write, record, listed } = await projectWithFigure();
  const update = () => run('scenarios checks --update');
  execFileSync('git', ['init', '--quiet'], { cwd });
  write('.gitignore', '*.svg\n');
  expect(await update()).toEqual(outcome(0, 'Git ignores fig.svg, so this scenario fails in a'));
  expect(listed()).toEqual(['fig.svg']);

  await record(DRAW);
  expect(await update()).toEqual(outcome(0, 'Git ignores fig.svg, which no replay compares'));
  expect((await run('scenarios checks')).text).not.toContain('Git ignores');

  execFileSync('git', ['add', '--force', 'fig.svg'], { cwd });
  expect((await update()).text).not.toContain('Git ignores');
});

test('each reporter shows how to redraw a deleted figure, without --update', async () => {
  const { cwd, run } = await projectWithFigure();
  rmSync(join(cwd, 'fig.svg'));
  for (const reporter of ['human', 'json', 'github', 'junit', 'sarif']) {
    const { exit, text } = await run(`scenarios checks --reporter ${reporter}`);
    expect(text).toMatch(/fig.svg is missing.*sameview draw p.chain -o fig.svg/s);
    expect([exit, text.includes('add --update')]).toEqual([1, false]);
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
  expect(await run('scenarios checks --trust')).toEqual(outcome(1, message));
  expect(read('checks/fig/fig.svg')).toBe('mine');
});

test('recording says why a file is not compared', async () => {
  const { cwd, run, write, record, listed } = project();
  expect(await record(DRAW)).toEqual(outcome(0, 'Once fig.svg exists'));
  expect(listed()).toBeUndefined();

  await run(DRAW);
  execFileSync('git', ['init', '--quiet'], { cwd });
  write('.gitignore', '*.svg\n');
  expect(await record(DRAW)).toEqual(outcome(0, 'because Git ignores it'));
  expect(listed()).toBeUndefined();

  expect(whyNotCompared({ path: 'a.png', isRepeatable: true, format: 'png' }, cwd)).toBe(
    'it is a PNG',
  );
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
  expect(await record(line)).toEqual(outcome(2, '"scenarios" fails for p.chain'));

  await run('new scenario checks/proof -- check p.chain');
  expect((await record(line)).exit).toBe(0);
});

test('a mistake after the part of a long proof that is drawn prevents the recording', async () => {
  const { write, record } = project();
  const { stdout } = await sameview('generate -n 6 -f 4');
  write('p.chain', stdout);
  expect((await record('draw p.chain --link 2')).exit).toBe(0);
  write('p.chain', `${stdout}~p0 000000\n`);
  expect(await record('draw p.chain --link 2')).toEqual(outcome(2, 'fails for p.chain'));
});

test('--update does not accept that a drawn proof has become false', async () => {
  const { run, write } = await projectWithFigure();
  write('p.chain', FALSE_PROOF);
  await run(DRAW);
  expect(await run('scenarios checks --update')).toEqual(outcome(1, 'scenario.lost-proof'));
});

test('"files" follows a command that was edited', async () => {
  const { run, read, write, listed } = await projectWithFigure();
  write(MANIFEST, read(MANIFEST).replaceAll('-o fig.svg', '-o new.svg'));
  expect(await run('scenarios checks')).toEqual(outcome(1, '--update --trust'));
  expect(await run('scenarios checks --update --trust')).toEqual(outcome(0, 'new.svg was redrawn'));
  expect(listed()).toEqual(['new.svg']);
});

test('no hint suggests an update that would be refused', async () => {
  const { run, write } = await projectWithFigure();
  write('p.chain', FALSE_PROOF);
  const { exit, text } = await run('scenarios checks');
  expect([exit, text.includes('--update')]).toEqual([1, false]);
});
