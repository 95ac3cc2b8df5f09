import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as names from './names.js';
import { program } from './program.js';

test('a program written for the first release’s API still gets the same results', async () => {
  // Written by this program with the library of commit be407ac.
  const expected = readFileSync(new URL('program.json', import.meta.url), 'utf8');
  // It counts the kinds of failures, and one has come since.
  const added = { failures: [...'012345'], omissions: 6 };
  // It prints the title of the chain schema, which names the versions.
  const titled = expected.replace('sameview/chain 1 and 2', 'sameview/chain 1 to 3');
  const today = JSON.parse(titled, (_, it) => (it?.omissions === 5 ? { ...it, ...added } : it));
  expect(JSON.parse(JSON.stringify(await program()))).toEqual(today);
  expect(Object.values(names).filter((it) => it !== undefined)).toHaveLength(132);
});

test.each([
  ['text', 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p1 000\n~p1 000\n'],
  [
    'JSON',
    JSON.stringify({
      format: 'sameview/chain',
      version: 1,
      model: { n: 3, f: 1, rounds: 1 },
      executions: [0, 1, 2].map(() => ({ inputs: '000' })),
    }),
  ],
])(
  'readChain still calls a callback with the old name isToReadOn for %s chains',
  async (_, text) => {
    let calls = 0;
    const sink = { model() {}, execution: () => [], isToReadOn: () => ++calls > 0 };
    expect(await names.readChain([Buffer.from(text)], sink)).toMatchObject({ kind: 'complete' });
    expect(calls).toBe(3);
  },
);
