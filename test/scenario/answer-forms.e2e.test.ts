import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../folder.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const folder = emptyFolder();
const write = writerIn(folder);

const formFor = async (options: string): Promise<string> =>
  (await sameview(`worksheet -n 4 -f 1 --seed 1 --edition 4 --format form ${options}`.trim()))
    .stdout;

const PROOF = (await sameview('generate -n 3 -f 1')).stdout;
const FORM = await formFor('');
const FORMS = {
  'a blank form': FORM,
  'a solved form': await formFor('--solution'),
  'a form that starts with questions': await formFor('--exercises orphans,witness'),
  'a form without a chain': await formFor('--exercises orphans'),
  'a form that starts with a teacher’s own part': FORM.replace('# answer1:', '# bound:'),
  'a form that Windows has saved': `\uFEFF${FORM.replaceAll('\n', '\r\n')}`,
};

async function report(...words: string[]) {
  const { exit, stdout } = await sameview([...words, '--reporter', 'json']);
  return { exit, ...JSON.parse(stdout) };
}

test.each(Object.entries(FORMS))('the search lists %s as skipped', async (_, text) => {
  write('proof.chain', PROOF);
  const file = write('form.txt', text);
  expect(await report('scenarios', folder)).toMatchObject({
    exit: 0,
    skipped: [{ file, reason: 'answer-form' }],
  });
});

test.each([
  ['a.chain', FORM],
  ['a.chain.txt', FORM],
  ['a.txt', `# (draft)\n\n# idea: one step\n${PROOF}~p0 000\n`],
])('the search still replays %s', async (name, text) => {
  write(name, text);
  const { exit, scenarios } = await report('scenarios', folder);
  expect([exit, scenarios.length]).toEqual([1, 1]);
});

test('a form on the command line is replayed, even if its folder is searched too', async () => {
  const file = write('form.txt', FORM);
  const { exit, scenarios, skipped } = await report('scenarios', folder, file);
  expect([exit, scenarios.length, skipped]).toEqual([1, 1, undefined]);
});

test.each(['check', 'verify'])('%s does not skip a form in a folder', async (command) => {
  write('proof.chain', PROOF);
  write('form.txt', FORM);
  expect((await report(command, folder)).files).toHaveLength(2);
});
