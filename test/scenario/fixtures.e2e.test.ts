import { expect, test } from 'vitest';
import { sharedFolder } from '../folder.js';
import { posixTest } from '../law.js';
import { RIGHT, repositoryIn, WITHOUT_MODEL, WRONG } from './repository.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const root = sharedFolder();
const repository = (files: Record<string, string | object>) => repositoryIn(root, files);
const outcome = (exit: number, text: string) => ({ exit, text: expect.stringContaining(text) });

const HOMEWORK = {
  format: 'sameview/assignment',
  version: 1,
  title: 'Homework',
  parts: [{ name: 'proof', model: { n: 3, f: 1, rounds: 1 }, claim: 'bound', points: 1 }],
};

test.each([
  [['data/a.chain'], false],
  [['data'], false],
  [['./data/'], false],
  [['.'], false],
  [['dat'], true],
  [['a.chain'], true],
])('with the fixtures %j, data/a.chain is replayed: %s', async (fixtures, isReplayed) => {
  const { planned } = repository({
    'data/a.chain': WRONG,
    'checks/scenario.json': { run: 'draw data/a.chain', directory: '..', fixtures, expect: {} },
  });
  expect((await planned()).includes('data/a.chain')).toBe(isReplayed);
});

test('a listed folder turns off neither an "# expect" line nor a scenario', async () => {
  const failing = { run: 'check -n 3 -f 1', expect: { exit: 1 } };
  const { planned, edit } = repository({
    'a.chain': `# expect: accepted\n${WRONG}`,
    'b.chain': `# Output: none\n# options\n${WRONG}`,
    'other/scenario.json': failing,
    'scenario.json': { run: 'check a.chain b.chain', fixtures: ['.'], expect: {} },
  });
  expect(await planned()).toEqual(['a.chain', 'other', '.']);

  edit('scenario.json', (text) => text.replace('"."', '".","a.chain","other/scenario.json"'));
  expect(await planned()).toEqual(['a.chain', '.']);
});

test.each([
  ['lost.chain', 'it does not exist'],
  ['other', 'the command reads nothing there'],
])('the entry %s is a warning, because %s', async (entry, reason) => {
  const { run } = repository({
    'data/a.chain': RIGHT,
    'other/b.chain': RIGHT,
    'scenario.json': { run: 'verify data', fixtures: ['data', entry], expect: {} },
  });
  const { exit, text } = await run('scenarios');
  expect([exit, text.match(/scenario\.fixtures.*/g)]).toEqual([
    1,
    [`scenario.fixtures: "fixtures" lists ${entry}, but ${reason}`],
  ]);
});

test('recording a figure leaves the options of its proof in force', async () => {
  const { record, run } = repository({ 'a.chain': `# options: -n 3..5\n${RIGHT}` });
  expect(await record('checks/a', 'draw a.chain')).toMatchObject(outcome(2, 'fails for a.chain'));

  const byHand = repository({
    'a.chain': `# options: -n 3..5\n${RIGHT}`,
    'scenario.json': { run: 'draw a.chain', expect: { result: { status: 'proof' } } },
  });
  expect(await byHand.run('scenarios')).toMatchObject(outcome(1, '1 of 2 scenarios failed'));
  expect((await run('scenarios')).exit).toBe(1);
});

test.each([
  ['verify data', ['data/wrong.chain']],
  ['check data/right.chain data/wrong.chain', ['data/wrong.chain']],
  ['check data/wrong.chain', undefined],
  ['verify bare -n 3 -f 1', ['bare/a.chain']],
])('recording "%s" lists %j, and says so', async (line, fixtures) => {
  const { record, scenario } = repository({
    'data/right.chain': RIGHT,
    'data/wrong.chain': WRONG,
    'bare/a.chain': WITHOUT_MODEL,
  });
  const { exit, text } = await record('checks/a', line);
  expect([exit, scenario('checks/a').fixtures]).toEqual([0, fixtures]);
  expect(text.includes('"fixtures"')).toBe(fixtures !== undefined);
});

test('a recorded grade lists its submissions, and no other proofs', async () => {
  const { record, run, scenario, write } = repository({
    'homework.json': HOMEWORK,
    'class/ada/proof.chain': RIGHT,
    'class/bob/proof.chain': WRONG,
    'class/eve.txt': WRONG,
  });
  await record('checks/class', 'grade homework.json class');
  expect(scenario('checks/class').fixtures).toEqual(['class']);
  expect((await run('scenarios')).exit).toBe(0);

  write('proof.chain', RIGHT);
  write('lectures/week2.chain', WRONG);
  await record('checks/own', 'grade homework.json . --single');
  expect(scenario('checks/own').fixtures).toBeUndefined();
  expect(await run('scenarios')).toMatchObject(outcome(1, 'FAIL  lectures/week2.chain'));
});

test.each([
  ['explore a.chain -o a.html', WRONG, '"# expect: rejected link.view-differs"'],
  ['view a.chain 000', WRONG, '"# expect: rejected link.view-differs"'],
  ['check a.chain | view 000 -f 1', WRONG, '"# expect: rejected link.view-differs"'],
  ['draw a.chain', `# expect: accepted\n${WRONG}`, 'replace line 1 with'],
  ['draw a.chain -n 3 -f 1', WITHOUT_MODEL, '"# options: -n N -f F"'],
  ['check a.chain', WITHOUT_MODEL, 'a.chain has no model'],
  ['verify .', `sameview/chain 1\n${WITHOUT_MODEL}`, 'a.chain has no model'],
  ['draw a.chain', `# options: -n 3 -f 1\n${WITHOUT_MODEL}`, 'a.chain has no model'],
])('"%s" is not recorded, and the error says what to add (%#)', async (line, proof, advice) => {
  const { record, has } = repository({ 'a.chain': proof });
  expect(await record('checks/a', line)).toMatchObject(outcome(2, advice));
  expect(has('checks')).toBe(false);
});

test('--update neither accepts a new wrong proof nor changes the fixtures', async () => {
  const { record, run, write, scenario } = repository({ 'data/a.chain': WITHOUT_MODEL });
  await record('checks/a', 'verify data -n 3 -f 1');
  const before = scenario('checks/a');

  write('data/b.chain', WRONG);
  expect(await run('scenarios ./checks --update')).toMatchObject(outcome(1, 'scenario.lost-proof'));
  expect(scenario('checks/a')).toEqual(before);

  expect((await run('scenarios ./checks --update --no-strict')).exit).toBe(0);
  expect(scenario('checks/a')).toMatchObject({ fixtures: ['data/a.chain'], expect: { exit: 1 } });
});

test.each(['human', 'github'])('the %s reporter has one hint about test data', async (reporter) => {
  const { run, write } = repository({ 'a.chain': `# expect: accepted\n${WRONG}` });
  const hints = async () =>
    (await run(`scenarios --reporter ${reporter}`)).text.match(/"fixtures"/g)?.length;
  expect(await hints()).toBeUndefined();

  write('b.chain', WRONG);
  write('c.txt', WRONG);
  expect(await hints()).toBeUndefined();

  write('checks/scenario.json', {
    run: 'check b.chain c.txt',
    directory: '..',
    expect: { exit: 1 },
  });
  expect(await hints()).toBe(1);
  expect((await run('scenarios')).text).toContain('add "b.chain" to the list "fixtures" in checks');
});

test.each([
  ['a.chain', RIGHT, 0],
  ['a.chain', WRONG, 1],
  ['a.txt', `# options: -n 3 -f 1\nsameview/chain 1\n${WITHOUT_MODEL}`, 0],
  ['a.txt', `# output: 16 links\n${RIGHT}`, 1],
])('"scenarios %s" replays the proof as the search does (%#)', async (name, text, exit) => {
  const { run } = repository({ [name]: text });
  const withoutTimes = async (line: string) => (await run(line)).text.replace(/\(.* s\)/, '');
  expect((await run(`scenarios ${name}`)).exit).toBe(exit);
  expect(await withoutTimes(`scenarios ${name}`)).toBe(await withoutTimes('scenarios'));
});

posixTest('a submodule that is not checked out is named, and replaces nothing', async () => {
  const { run, shell, write } = repository({});
  const entry = `160000,${'1'.repeat(40)},slides`;
  shell(`git init --quiet && mkdir slides empty && git update-index --add --cacheinfo ${entry}`);
  for (const line of ['scenarios', 'scenarios ./slides', 'scenarios slides']) {
    const { exit, text } = await run(line);
    expect([exit, text]).toEqual([2, expect.stringMatching(/1 submodule.*git submodule update/s)]);
  }

  write('a.chain', RIGHT);
  const note = '1 submodule that Git has not checked out: slides; found 1 empty folder: empty';
  expect(await run('scenarios')).toMatchObject(outcome(0, note));
});

posixTest.each(['LITERAL', 'GLOB', 'NOGLOB', 'ICASE'])(
  'GIT_%s_PATHSPECS does not change what Git ignores',
  (kind) => {
    const { shell } = repository({
      'a.chain': RIGHT,
      'build/b.chain': WRONG,
      '.gitignore': 'build/',
    });
    const line = `git init --quiet && export GIT_${kind}_PATHSPECS=1 && sameview scenarios --list`;
    expect(shell(line)).toBe('a.chain  check a.chain --claim bound\n');
  },
);
