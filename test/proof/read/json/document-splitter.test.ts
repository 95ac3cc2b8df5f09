import { expect, test } from 'vitest';
import { found, type RejectionCase, testRejections } from '../../../refusals.js';
import { read } from '../reading.js';

const HEAD = '{"format":"sameview/chain","version":1,"model":{"n":3,"f":1,"rounds":1}';

/** "executions" in as many characters as it can take. */
const ESCAPED = Array.from(
  'executions',
  (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
).join('');

const ROWS: readonly RejectionCase<string>[] = [
  ['a mistake, not the end', `${HEAD},"executions":[\n{"inputs":tru,`, 'format.syntax', '2:11'],
  ['a mistake after the list', `${HEAD},"executions":[]\n,"a":tru,`, 'format.syntax', '2:6'],
  ['an end in the list', `${HEAD},"executions":[\n{"inputs":"000"},\n`, 'format.syntax', '2:18'],
  ['an end in an execution', `${HEAD},"executions":[\n{"inputs":"0`, 'format.syntax', '2:13'],
  [
    'a field before a list of several lines',
    `${HEAD},"new":1,\n"executions":[\n{"inputs":"000"}\n]}`,
    'format.schema',
    '1:79 #/new',
  ],
  [
    'a field behind a list of several lines',
    `${HEAD},"executions":[\n{"inputs":"000"}\n],"new":1}`,
    'format.schema',
    '3:9 #/new',
  ],
  [
    'a key that only begins right',
    `${HEAD},\n"${ESCAPED}x":[1]}`,
    'format.schema',
    '2:65 #/executionsx',
  ],
  [
    'a list in an object',
    `${HEAD},\n"executions":{"a":[{}]}}`,
    'format.schema',
    '2:14 #/executions',
  ],
];

testRejections('a document with a chain is rejected for', ROWS, async (text) => {
  const { result } = await read([Buffer.from(text)]);
  return result.kind === 'invalid' ? found(result.diagnostic) : undefined;
});

test('brackets and quotes inside names do not affect where a document is split', async () => {
  const names = ['a"]}', '[{', '\\', '\\"', ',"executions":['];
  const executions = names.map((name) => ({ inputs: '000', crashes: [], name }));
  const text = `${HEAD},"${ESCAPED}":${JSON.stringify(executions)}}`;
  const { result, steps } = await read([Buffer.from(text)]);
  expect([result.kind, steps.length]).toEqual(['complete', names.length]);
});
