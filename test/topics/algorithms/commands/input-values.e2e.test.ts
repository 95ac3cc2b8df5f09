import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder } from '../../../folder.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';
import { algorithmFile } from './algorithm-files.js';

searchInTestProcess();

const folder = sharedFolder();

/** Correct for two values, and wrong for three. */
const ZERO_OR_OWN = `rounds: (n, f) => f + 1,
  init: (p, n, f, own) => ({ own, hasZero: own === 0 }),
  send: (state) => state.hasZero,
  receive: (state, round, inbox) =>
    ({ ...state, hasZero: state.hasZero || inbox.some((it) => it.message) }),
  decide: (state) => (state.hasZero ? 0 : state.own)`;

test('a proof for fewer values than names says so, and its hint finds the bug', async () => {
  const file = algorithmFile(folder, 'colours', ZERO_OR_OWN);
  for (const values of ['', ' --values 2']) {
    const line = `refute '${file}' -n 3 -f 1 --value-names red,green,blue${values}`;
    const { stdout } = await sameview(line);
    expect(stdout).toMatch(/^proven.*blue was never an input.*input values are red and green\./s);
    const [, hint] = /^ {2}sameview (.*)$/m.exec(stdout)!;
    expect((await sameview(hint!)).stdout).toMatch(/^refuted.*violates agreement/);
  }
});

test.each([
  ['floodset -n 3 -f 1', '0 and 1'],
  ['floodset -n 2 -f 0 --values 3 --value-names a,b', 'a, b and 2'],
  ['floodset -n 2 -f 0 --values 5', '0 to 4'],
  ['floodmin -n 3 -f 1 --agreement 2', '0, 1 and 2'],
  ['floodset -n 3 -f 0 --problem commit', 'abort and commit'],
  ['eig -n 2 -f 0 --failures byzantine', '0 and 1'],
])('every report of the proof for %s names the values %s', async (line, values) => {
  for (const reporter of ['', ' --reporter junit']) {
    const { stdout } = await sameview(`refute ${line}${reporter}`);
    expect(stdout).toContain(`The input values are ${values}.`);
    expect(stdout).not.toContain('never an input');
  }
});
