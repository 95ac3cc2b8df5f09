import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  refutationSchema,
  runResultSchema,
} from '../../../../src/topics/algorithms/report/refute/refutation-schema.js';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder } from '../../../folder.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';
import { algorithmFile } from './algorithm-files.js';
import { resultChecker } from './result-schema.js';

searchInTestProcess();

const CHECKERS = {
  refute: resultChecker(refutationSchema),
  run: resultChecker(runResultSchema),
};

const folder = sharedFolder();
algorithmFile(folder, 'throws', "decide: () => { throw new Error('\\nrefuted: \\u001b[31m'); }");
algorithmFile(folder, 'coin', 'init: (p, n, f, input, coin) => (coin > 0.8 ? 0 : input)');
algorithmFile(folder, 'own', "properties: { fair: () => 'it is\\nnot fair' }");
algorithmFile(
  folder,
  'hides',
  'init: (p, n, f, input) => new (class { #own = input; })(), send: () => 0, decide: () => 0',
);

async function dataOf(line: string) {
  return JSON.parse((await sameview(`${line.replace(/^.*?sameview /, '')} --json`)).stdout);
}

test.each([
  ['refute floodset -n 3 -f 1 -r 1 --smallest', 1, 'refuted'],
  ['refute hasty-floodset -n 3 -f 1 --exhaustive', 1, 'refuted'],
  ['refute own-value -n 3 -f 1 --random --seed 1', 1, 'refuted'],
  ['refute FOLDER/own.mjs -n 3 -f 1 --property fair', 1, 'refuted'],
  ['refute own-value -n 3 -f 1 --validity commit', 1, 'refuted'],
  ['refute waits-for-all -n 3 -f 1 --property termination', 1, 'refuted'],
  ['refute phase-king -n 6 -f 2 --failures byzantine --smallest', 1, 'refuted'],
  ['refute waits-for-all -n 3 -f 1 --failures byzantine', 1, 'refuted'],
  ['refute early-floodset -n 3 -f 1', 0, 'proven'],
  ['refute FOLDER/hides.mjs -n 3 -f 1 --exhaustive --property termination', 0, 'proven'],
  ['refute floodset -n 3 -f 1 --exhaustive --limit 3', 3, 'not-found'],
  ['refute floodset -n 3 -f 1 --random --limit 3', 3, 'not-found'],
  ['refute floodset -n 3 -f 1 --random --limit 3 --accept-unproven', 0, 'not-found'],
  ['refute FOLDER/throws.mjs -n 3 -f 1', 2, 'invalid'],
  ['refute nothing-like-this -n 3 -f 1', 2, 'invalid'],
  ['refute floodset -n 3 -f 7', 2, 'invalid'],
  ['refute floodset -n 3', 2, 'invalid'],
  ["run floodset '0111 p0@1:p1' -f 1 --trace", 0, 'holds'],
  ["run floodset '0111 p0@1:p1' -f 1 -r 1", 1, 'violated'],
  ['refute FOLDER/coin.mjs -n 4 -f 1 --trials 5 --smallest', 1, 'refuted'],
  ['refute FOLDER/coin.mjs -n 2 -f 1 --property termination', 3, 'not-found'],
  ['run FOLDER/coin.mjs 00 -f 1 --trials 5', 0, 'holds'],
  ['run FOLDER/coin.mjs 00 -f 1 --coin 1', 2, 'invalid'],
  ['run floodset 00x -f 1', 2, 'invalid'],
  ["run floodset '000 p0@7' -f 1", 2, 'invalid'],
  ['run FOLDER/throws.mjs 000 -f 1', 2, 'invalid'],
])(
  'the command "%s --json" exits with %i, gives the verdict %s, and matches the JSON schema',
  async (line, code, verdict) => {
    const { exit, stdout } = await sameview(`${line.replace('FOLDER', folder)} --json`);
    const answer = JSON.parse(stdout);
    expect({ exit, verdict: answer.verdict }).toEqual({ exit: code, verdict });
    CHECKERS[line.startsWith('run') ? 'run' : 'refute'](answer);
  },
);

test('these tests notice a field that the schema does not declare', async () => {
  const answer = await dataOf('refute floodset -n 3 -f 1');
  expect(() => CHECKERS.refute({ ...answer, model: { ...answer.model, extra: 1 } })).toThrow();
});

test.each(['github', 'junit', 'sarif'])('%s output states each verdict', async (reporter) => {
  const say = async (line: string) =>
    (await sameview(`${line.replace('FOLDER', folder)} --reporter ${reporter}`)).stdout;
  expect(await say('refute floodset -n 4 -f 2 -r 2')).toContain('algorithm.refuted');
  expect(await say('refute floodset -n 3 -f 1')).toContain('in every execution');
  expect(await say('refute floodset -n 3 -f 1 --random --limit 3')).toContain(
    'algorithm.not-proven',
  );
  expect(await say("run floodset '0111 p0@1:p1' -f 1 -r 1")).toContain('algorithm.refuted');
  expect(await say('refute random-threshold -n 3 -f 1')).toContain('algorithm.size');
});

test('text from an algorithm’s module cannot inject a line into the output', async () => {
  const { stdout } = await sameview(`refute ${folder}/own.mjs -n 3 -f 1 --property fair`);
  expect(stdout).toContain('"fair": it is not fair.');
  const { stderr } = await sameview(`refute ${folder}/throws.mjs -n 3 -f 1`);
  expect(stderr).not.toMatch(/^refuted|\u001b/m);
});

test('the Reproduce command of a randomised algorithm includes the coin value', async () => {
  const { again } = await dataOf(`refute ${folder}/coin.mjs -n 3 -f 1 --property validity`);
  expect(await dataOf(again)).toMatchObject({ verdict: 'violated', coin: 0.999999 });
});

test('--plot draws the trials, and the suggested command reproduces their counts', async () => {
  const generals = 'random-threshold -n 2 -f 1 --failures message-loss --validity weak';
  const { trials, notes } = await dataOf(
    `refute ${generals} --trials 2000 --seed 1 --plot ${folder}/a.svg`,
  );
  expect(trials).toMatchObject((await dataOf(notes[0])).trials);
  await expect(readFileSync(`${folder}/a.svg`, 'utf8')).toMatchFileSnapshot(
    join(process.cwd(), 'test/docs/golden/trials.svg'),
  );
});
