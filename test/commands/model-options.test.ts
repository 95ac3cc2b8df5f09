import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';

test.each([
  ['view 000', { n: 3, f: 1, rounds: 1 }],
  ["view '0100 p0@1-p3 p1@3'", { n: 4, f: 3, rounds: 3 }],
  ["view '000 p0@1' -r 2", { n: 3, f: 2, rounds: 2 }],
  ["view '0000 p0@1' -f 2", { n: 4, f: 2, rounds: 2 }],
  ["view '020 p0/1 p1/2-p0'", { n: 3, f: 2, rounds: 2, failures: 'message-loss', values: 3 }],
  ["similar 000 '000 p0@1-p2'", { n: 3, f: 1, rounds: 1 }],
  ["similar '000 p0!1-p2' '000 p2?1-p0'", { n: 3, f: 1, rounds: 1, failures: 'general-omission' }],
])('%s infers the model parameters that no option sets', async (line, model) => {
  expect(JSON.parse((await sameview(`${line} --json`)).stdout).model).toEqual(model);
});

test('if an execution fits no model, the error is about the execution, not the model', async () => {
  expect((await sameview("view '00 p0@1 p1@1 p2@1'")).stderr).toContain('execution.');
});

test('--failures lying is a hidden alias of byzantine', async () => {
  const byzantine = await sameview('generate -n 3 -f 1 --failures byzantine');
  expect(byzantine.stdout).toContain('sameview/windows');
  expect(await sameview('generate -n 3 -f 1 --failures lying')).toEqual(byzantine);
  expect((await sameview('generate --help')).stdout).not.toContain('lying');
});
