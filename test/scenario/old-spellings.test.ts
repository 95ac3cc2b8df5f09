import { expect, test } from 'vitest';
import { readScenario } from '../../src/scenario/format/scenario.js';
import { ALL_CODES } from '../known-code.js';

async function read(run: string, expected: object = {}) {
  const result = await readScenario(
    [Buffer.from(JSON.stringify({ run, expect: expected }))],
    ALL_CODES,
  );
  if (result.kind !== 'scenario') throw new Error(result.diagnostic.message);
  return result.scenario;
}

test.each([
  ['-V', '--version'],
  ['recover a.run --cut p0.1,p1.2 --json', 'recover cut a.run --json p0.1 p1.2'],
  ["recover a.log --zigzag 'node A.2 node B.1'", "recover zigzag a.log 'node A.2' 'node B.1'"],
  ['replicate --step a.json', 'replicate story a.json --steps'],
  [
    'replicate --schedules=1 --format trace | replicate --trace -',
    'replicate schedules --format trace --count 1 | replicate trace -',
  ],
])('a scenario that runs "%s" is read as "%s", and keeps its title', async (old, run) => {
  expect(await read(old)).toMatchObject({ title: old, run });
});

test('a command line in the current spelling stays exactly as it is written', async () => {
  const run = 'npx sameview check "000 ~ 111"  --from=000 --trace';
  expect((await read(run)).run).toBe(run);
});

test.each([
  ['check a', [{ code: 'complex.open-face' }], [{ code: 'simplices.open-face' }]],
  ['check a', { code: 'model.kind' }, { code: 'model.failures' }],
  ['check a', { earlierCode: 'model.failures' }, { code: 'model.faulty' }],
  ['replicate --trace a', { code: 'replication.truncated' }, { code: 'trace.truncated' }],
  ['similar 00 01', { processes: [{ parting: null }] }, { processes: [{ difference: null }] }],
  ['replicate --explore', { places: 7 }, { localStates: 7 }],
  ['replicate simulate', { results: [{ patience: 2 }] }, { results: [{ backOff: 2 }] }],
  ['run a 01', { violations: [{ first: 1, second: 3 }] }, { violations: [{ processes: [1, 3] }] }],
  ['refute a', { verdict: 'proven', tried: 104 }, { verdict: 'proven', executions: '104' }],
  [
    'refute a',
    { verdict: 'not-found', total: '9', properties: ['agreement'] },
    { verdict: 'not-found', executions: '9', problem: { properties: ['agreement'] } },
  ],
])('for "%s", the expected JSON %j is read as %j', async (run, json, current) => {
  expect((await read(run, { json })).expect.json).toEqual(current);
});

test.each([
  ['check a', { code: 'model.failures' }],
  ['check a', { code: 'complex.unheard-of', next: { first: 1, second: 2 }, places: 1 }],
  ['refute a', { verdict: 'not-found', tried: 5, problem: { properties: ['validity'] } }],
])('for "%s", the expected JSON %j is not translated', async (run, json) => {
  expect((await read(run, { json })).expect.json).toEqual(json);
});

test('an old code is translated in expected output, but a file name is not', async () => {
  const stderr = ['replication.json:3: replication.promise-forgotten: q'];
  expect((await read('replicate trace a', { stderr })).expect.stderr).toEqual([
    'replication.json:3: trace.promise-forgotten: q',
  ]);
});
