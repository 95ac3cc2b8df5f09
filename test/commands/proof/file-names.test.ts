import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

const NAMES = 'n=3 f=1\nC_k := 1^k 0^{n-k}\nA_k := C_k p0@1\nC_0 ~ C_1\n';

test.each([
  ['A_0 A_1', 0],
  ['C_0 C_1', 1],
  ['C_4 C_n -n 4', 0],
])('"similar FILE %s" exits with %i, although the file has a false link', async (names, exit) => {
  expect((await sameview(`similar - ${names}`, { stdin: NAMES })).exit).toBe(exit);
});

test.each([
  ['A_0 A_k', '', 'more than one execution'],
  ['A_0 B_1', '', 'does not define'],
  ['A_0 A_4', '', 'there is no execution'],
  ["A_0 'A_0 p1@1'", '', 'crash'],
  ["A_0 '1^2 0^n'", '', '3 inputs'],
  ['A_0 A_1 -f 2', '', 'claim.model'],
  ['A_0 A_1', 'A_0 ~ ?\n', 'format.syntax'],
])('"similar FILE %s" with the last line %j gives no verdict', async (names, line, reason) => {
  expect(await sameview(`similar - ${names}`, { stdin: NAMES + line })).toMatchObject({
    exit: 2,
    stderr: expect.stringContaining(reason),
  });
});
