import { mkdtempSync } from 'node:fs';
import { join, relative } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bundledNamed } from '../../src/app/cli/scenarios/bundled.js';
import { pipeline } from '../app/cli/pipeline.js';
import { sameview } from '../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../folder.js';
import { law } from '../law.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const folder = emptyFolder();
const write = writerIn(folder);

const MINIMAL = { run: 'check -n 3 -f 1', expect: {} };
const DECLARED = { format: 'sameview/scenario', version: 1, ...MINIMAL };

const place = fc
  .tuple(
    fc.constantFrom('', 'a/', 'a/b/', '.hidden/', 'with space/'),
    fc.constantFrom('scenario.json', 'second.json', 'THIRD.JSON', 'senario.json'),
  )
  .map((parts) => parts.join(''));

const spelling = fc.constantFrom(
  JSON.stringify(DECLARED),
  JSON.stringify(MINIMAL),
  JSON.stringify({ run: MINIMAL.run, expected: {} }),
  JSON.stringify({ ...MINIMAL, version: 1, format: DECLARED.format }, null, 2),
  JSON.stringify({ title: 'long '.repeat(20_000), ...DECLARED }),
  JSON.stringify({ ...DECLARED, version: 2 }),
  JSON.stringify(DECLARED).slice(0, -10),
  `\uFEFF${JSON.stringify(DECLARED, null, 2).replaceAll('\n', '\r\n')}`,
);

law([fc.dictionary(place, spelling, { minKeys: 1 })])(
  'each file that may be a scenario is listed, rejected or noted',
  async (files) => {
    const root = mkdtempSync(join(folder, 'project-'));
    for (const [path, text] of Object.entries(files)) writerIn(root)(path, text);
    const { stdout, stderr } = await sameview(['scenarios', root, '--list', '--reporter', 'json']);
    for (const [path, text] of Object.entries(files)) {
      const isDeclared = text.includes(DECLARED.format);
      expect(isDeclared ? stdout : stdout + stderr).toContain(join(root, path));
    }
  },
);

test('a folder with only misnamed scenarios is an error that names each of them', async () => {
  for (const name of ['a.json', 'b.json']) write(name, { run: MINIMAL.run, expected: {} });
  const { exit, stderr } = await sameview(['scenarios', folder]);
  expect(exit).toBe(2);
  for (const name of ['a.json', 'b.json']) expect(stderr).toContain(join(folder, name));
});

test('a scenario with another name is replayed, unless one takes it as input', async () => {
  write('second.json', { ...DECLARED, expect: { exit: 1 } });
  write('scenario.json', MINIMAL);
  expect(await sameview(['scenarios', folder])).toMatchObject({
    exit: 1,
    stdout: expect.stringMatching(/FAIL .*second\.json[\s\S]*1 of 2 scenarios failed/),
  });
  write('scenario.json', { run: 'check second.json', expect: { exit: 2 } });
  expect((await sameview(['scenarios', folder])).stdout).toContain('all as expected: 1 scenario\n');
});

test('a named proof must be a scenario, even if its folder is named too', async () => {
  write('scenario.json', MINIMAL);
  const proof = write('plain.chain', 'n=3 f=1\n000\n');
  expect((await sameview(['scenarios', folder, '--no-forbid-unchecked'])).exit).toBe(0);

  const { exit, stdout } = await sameview(['scenarios', folder, proof]);
  expect(exit).toBe(1);
  expect(stdout).toContain('1 of 2 scenarios failed');
});

test('a scenario is replayed once, however its path is spelled', async () => {
  const manifest = write('scenario.json', MINIMAL);
  const spellings = [folder, `${folder}/./scenario.json`, relative('.', manifest)];
  const { stdout } = await sameview(['scenarios', ...spellings]);
  expect(stdout).toContain('all as expected: 1 scenario\n');
});

test('a scenario without an exit code expects 0', async () => {
  write('scenario.json', { run: 'similar 000 111 -f 1', expect: {} });
  expect((await sameview(['scenarios', folder])).stdout).toContain('exit 1, expected 0');
});

test.each([
  ['check -n 3 -f 1 --strategy textbook', true],
  ['check -n 3 -f 1 -', false],
  ['check mine.chain', true],
  ['check', false],
  ['view 000', true],
])('a pipeline that ends in "%s" gets a warning: %s', async (command, isNoted) => {
  write('mine.chain', (await sameview('generate -n 3 -f 1')).stdout);
  write('scenario.json', { run: `generate -n 3 -f 1 | ${command}`, expect: {} });
  const { exit, stderr } = await sameview(['scenarios', folder, '--no-forbid-unchecked']);
  expect([exit, stderr.includes('does not read the output')]).toEqual([Number(isNoted), isNoted]);
});

test('check points to scenarios if it is given their folder', async () => {
  write('a/scenario.json', MINIMAL);
  const { stdout, stderr } = await sameview(['check', folder]);
  expect(stdout + stderr).toContain(`sameview scenarios ${folder}`);
});

describe('a bundled group', () => {
  const scenarios = (...words: string[]) => pipeline([['scenarios', ...words]], folder);
  const listed = async () => (await scenarios('slides', '--list')).stdout;

  test('never silently replaces a path of that name', async () => {
    write('similarity/notes.json', {});
    write('lemmas', MINIMAL);
    expect((await scenarios('similarity', '--list')).stderr).toContain('has no scenario');
    expect((await scenarios('similarity/', '--list')).exit).toBe(2);
    expect((await scenarios('similarity', '--update')).exit).toBe(2);
    expect((await scenarios('lemmas', '--list')).stdout).toBe('.  check -n 3 -f 1\n');
    expect((await scenarios('lemmas/', '--list')).exit).toBe(2);
  });

  test('is found by its name, even next to a folder of that name', async () => {
    write('slides/notes.json', {});
    const [heading, ...rows] = (await listed()).trimEnd().split('\n');
    expect(heading).toBe('The lower bound lecture, slide by slide (slides)');
    expect(rows.map((it) => it.split(' ')[0])).toEqual(
      bundledNamed('slides').map(({ name }) => name),
    );
  });

  test('gives way to a folder of that name that holds a scenario', async () => {
    write('slides/mine/scenario.json', MINIMAL);
    expect(await listed()).toBe('slides/mine  check -n 3 -f 1\n');
  });

  test('gives way to a folder of that name that holds a proof', async () => {
    write('similarity/mine.chain', 'n=3 f=1\n000\n');
    expect(await scenarios('similarity')).toMatchObject({
      exit: 1,
      stdout: expect.stringContaining('mine.chain'),
    });
  });

  test.each(['checks/a/scenario.json', 'scenarios/a.json', 'a.json'])(
    'is not replayed without an argument if there is %s',
    async (path) => {
      write('elsewhere/scenario.json', MINIMAL);
      write(path, { ...DECLARED, expect: { exit: 1 } });
      expect((await scenarios()).stdout).toContain('1 of 2 scenarios failed');
      expect((await scenarios('--update')).exit).toBe(0);
    },
  );

  test('is not listed without an argument next to a proof', async () => {
    write('mine.chain', 'n=3 f=1\n000\n');
    expect((await scenarios('--list')).stdout).toBe('mine.chain  check mine.chain --claim bound\n');
  });

  test('is never updated', async () => {
    expect(await scenarios('--update')).toMatchObject({
      exit: 2,
      stderr: expect.stringContaining('requires a folder'),
    });
  });
});

test.each(['human', 'json', 'github', 'junit', 'sarif'])(
  'the %s reporter gives the cause of each failure with its hint',
  async (reporter) => {
    const expected = { result: { verdict: 'accepted', claim: 'bound', errors: [] } };
    const mistakes = {
      witness: 'α_j^i ~p_i α_{j+1}^i',
      link: 'α_j^i ~ α_{j+1}^i\nβ_j^i ~ β_{j+1}^i',
    };
    for (const [name, text] of Object.entries(mistakes)) {
      write(`${name}/a.chain`, `sameview/chain 1\nn=4 f=1\n${text}\n`);
      write(`${name}/scenario.json`, { run: 'check a.chain', expect: expected });
    }
    const { exit, stdout } = await sameview(['scenarios', folder, '--reporter', reporter]);
    expect(exit).toBe(1);
    expect(stdout).toContain('did you mean to leave out the witness, which is p1 or p2 here');
    expect(stdout).toContain('no statement gives α_3^0 ~ β_3^0');
    // JSON also lists every difference as data.
    if (reporter !== 'json') expect(stdout).not.toContain('/errors/0');
  },
);
