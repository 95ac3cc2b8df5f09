import { expect, test } from 'vitest';
import { readScenario } from '../../src/scenario/format/scenario.js';
import { ALL_CODES } from '../known-code.js';

const read = (fields: object) =>
  readScenario([Buffer.from(JSON.stringify({ run: 'check a', expect: {}, ...fields }))], ALL_CODES);

test('a scenario’s title defaults to its command line', async () => {
  expect(await read({})).toMatchObject({ scenario: { title: 'check a' } });
});

test.each([
  { expect: undefined },
  { result: {} },
  { expect: { results: {} } },
  { expect: { result: true } },
  { expect: { exit: '1' } },
  { expect: { stdout: [[]] } },
  { expect: { stderr: [[]] } },
])('the mistyped expectation %j is an error, and does not pass unchecked', async (fields) => {
  expect(await read(fields)).toMatchObject({ diagnostic: { code: 'format.schema' } });
});

test.each(['check a && check b', 'check - < a', "check 'a", 'check a |'])(
  'the command line "%s" is an error',
  async (run) => {
    expect(await read({ run })).toMatchObject({ diagnostic: { code: 'format.syntax' } });
  },
);
