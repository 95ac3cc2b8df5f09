import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commandsOf } from '../../src/scenario/command-line.js';
import { pipeline } from '../app/cli/pipeline.js';
import { sharedFolder } from '../folder.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const root = sharedFolder();
let repositories = 0;

/** A new folder with a complete proof, in which commands run. */
async function repository() {
  const cwd = join(root, String(repositories++));
  mkdirSync(cwd);
  const run = async (line: string) => {
    const { exit, stdout, stderr } = await pipeline(commandsOf(line), cwd);
    return { exit, text: stdout + stderr };
  };
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
  const edit = (file: string, change: (text: string) => string) =>
    writeFileSync(join(cwd, file), change(read(file)));
  await run('generate -n 3 -f 1 -o proof.chain');
  return { cwd, run, edit, manifest: () => JSON.parse(read('checks/a/scenario.json')) };
}

const STORED = { format: 'sameview/scenario', version: 1, title: 'T', expect: { exit: 0 } };

const breakLink = (text: string) => text.replace('~p2 000 p0@1', '~p1 000 p0@1');

test('a recorded scenario passes, and has no wording or statistics', async () => {
  const { run, manifest } = await repository();
  const { text } = await run('new scenario checks/a -- npx sameview check proof.chain');
  expect(text).toContain('exit code 0 (accepted, proves the bound)');
  expect(manifest()).toMatchObject({ run: 'check proof.chain', directory: '../..' });
  expect(Object.keys(manifest().expect.result)).toEqual(['verdict', 'claim', 'model', 'errors']);
  expect((await run('scenarios checks')).exit).toBe(0);
  await run('generate -n 3 -f 1 --strategy shortest -o proof.chain --force');
  expect((await run('scenarios checks')).exit).toBe(0);
});

test.each([
  ['is truncated', (it: string) => it.split('\n').slice(0, 9).join('\n'), 'not the lower bound'],
  ['has another f', (it: string) => it.replace('f=1', 'f=2'), '"f" of "model" is 2'],
  [
    'allows more failures',
    (it: string) => it.replace('chain 1', 'chain 2').replace('f=1', 'f=1 failures=send-omission'),
    '"failures" of "model" is "send-omission"',
  ],
])('a scenario fails if its proof %s', async (_, change, words) => {
  const { run, edit } = await repository();
  await run('new scenario checks/a -- check proof.chain');
  edit('proof.chain', change);
  expect(await run('scenarios checks')).toMatchObject({
    exit: 1,
    text: expect.stringContaining(words),
  });
});

test('GitHub and JUnit reports point to the broken line of the chain', async () => {
  const { run, edit } = await repository();
  await run('new scenario checks/a -- check proof.chain');
  edit('proof.chain', breakLink);
  expect((await run('scenarios checks --reporter github')).text).toMatch(
    /file=proof.chain,line=6\b/,
  );
  expect((await run('scenarios checks --reporter junit')).text).toMatch(
    /name="checks.a.scenario.json" time="[\d.]+">.*proof.chain:6:2/s,
  );
});

test('--update records a new result, and keeps what was written by hand', async () => {
  const { run, edit, manifest } = await repository();
  await run('new scenario checks/a -- check proof.chain --json');
  const byHand = manifest();
  byHand.title = 'Our proof';
  Object.assign(byHand.expect, { stdout: ['proof.chain'], json: { links: 15 } });
  edit('checks/a/scenario.json', () => JSON.stringify(byHand));
  edit('proof.chain', breakLink);
  expect((await run('scenarios checks --update')).text).toContain('Nothing was updated');
  const { exit, text } = await run('scenarios checks --update --no-strict');
  expect([exit, text]).toEqual([0, expect.stringContaining('"rejected", was "accepted"')]);
  expect(text).toContain('scenario.lost-proof');
  expect(manifest()).toMatchObject({ title: 'Our proof', expect: { stdout: ['proof.chain'] } });
  expect(manifest().expect.json).toEqual({ links: 1 });
  expect(manifest().expect.result).toMatchObject({
    errors: [{ code: 'link.view-differs', link: '000 p0@1-p2 ~p1 000 p0@1' }],
  });
  expect((await run('scenarios checks')).exit).toBe(0);
});

test.each([
  ['a missing file', (it: string) => it.replaceAll('proof.chain', 'lost.chain')],
  [
    'a text that was expected by hand',
    (it: string) => it.replace('"exit"', '"stdout":["?"],"exit"'),
  ],
])('--update does not record %s', async (_, change) => {
  const { run, edit, manifest } = await repository();
  await run('new scenario checks/a -- check proof.chain');
  edit('checks/a/scenario.json', change);
  const before = manifest();
  expect((await run('scenarios checks --update')).exit).toBe(1);
  expect(manifest()).toEqual(before);
});

test.each([
  ["'generate -n 4 -f 1 | sameview check -'", { result: { claim: 'bound' } }],
  ['refute floodset -n 3 -f 1 -r 1', { exit: 1, result: { verdict: 'refuted' } }],
  ['solve -n 3 -f 1', { result: { verdict: 'solved', rounds: 2 } }],
  ['generate -n 2 -f 1', { exit: 2, result: { errors: [{ code: 'bound.not-provable' }] } }],
  ['draw proof.chain', { exit: 0 }],
])('the command %s is recorded and replayed', async (command, expected) => {
  const { run, manifest } = await repository();
  await run(`new scenario checks/a -- ${command}`);
  expect(manifest().expect).toMatchObject(expected);
  expect((await run('scenarios checks')).exit).toBe(0);
});

test('code runs only with --trust, and both commands say so', async () => {
  const { cwd, run } = await repository();
  await run('new typescript -o mine.ts');
  const command = 'refute mine.ts -n 3 -f 1';
  expect((await run(`new scenario checks/a -- ${command}`)).text).toContain('add --trust');
  expect(existsSync(join(cwd, 'checks'))).toBe(false);
  expect((await run(`new scenario checks/a --trust -- ${command}`)).text).toContain('(proven)');
  expect((await run('scenarios checks')).text).toContain('add --trust');
  expect((await run('scenarios checks --trust')).exit).toBe(0);
});

test.each([
  ['new scenario checks/a', 'needs a folder'],
  ['new scenario checks/a check -n 3 -f 1', 'and then "--"'],
  ['new scenario checks/a -- check lost.chain', 'file.unreadable'],
  ['new scenario checks/a -- chek proof.chain', 'usage'],
  ["new scenario checks/a -- 'expand lost.proof | check -'", 'file.unreadable'],
])('%s is rejected with the reason', async (line, words) => {
  expect(await (await repository()).run(line)).toMatchObject({
    exit: 2,
    text: expect.stringContaining(words),
  });
});

test.each(['mine.mjs', "--exec 'node mine.mjs'"])(
  '--update does not accept that the file of %s is gone',
  async (algorithm) => {
    const { cwd, run, manifest } = await repository();
    mkdirSync(join(cwd, 'checks/a'), { recursive: true });
    const stored = { ...STORED, run: `refute ${algorithm} -n 3 -f 1 --json` };
    writeFileSync(join(cwd, 'checks/a/scenario.json'), JSON.stringify(stored));
    expect((await run('scenarios checks --trust --update')).exit).toBe(1);
    expect(manifest()).toEqual(stored);
  },
);

test('a scenario without facts rejects a sketch, and --update adds its facts', async () => {
  const { cwd, run, edit, manifest } = await repository();
  mkdirSync(join(cwd, 'checks/a'), { recursive: true });
  const stored = { ...STORED, run: 'check ../../proof.chain' };
  writeFileSync(join(cwd, 'checks/a/scenario.json'), JSON.stringify(stored));
  edit('proof.chain', () => 'n=3 f=1\nα^0 ≈ α^n');
  expect(await run('scenarios checks')).toMatchObject({
    exit: 1,
    text: expect.stringMatching(/claim\.unproven: .*had to fill 1 gap.*exit 1, expected 0/s),
  });
  await run('generate -n 3 -f 1 -o proof.chain');
  expect((await run('scenarios checks --update')).text).toContain('added the facts');
  expect(manifest()).toMatchObject({ ...stored, expect: { result: { claim: 'bound' } } });
  expect((await run('scenarios checks --update')).text).toContain('all as expected');
});

test('nothing is saved if the replay gives another result', async () => {
  const { cwd, run } = await repository();
  // The second load fails, because the folder exists by then.
  writeFileSync(join(cwd, 'once.mjs'), "import fs from 'node:fs'; fs.mkdirSync('loaded');");
  const { text } = await run('new scenario checks/a --trust -- run once.mjs 000 -f 1');
  expect([text, existsSync(join(cwd, 'checks'))]).toEqual([
    expect.stringContaining('nothing was saved'),
    false,
  ]);
});
