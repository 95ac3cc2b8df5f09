import { expect, test } from 'vitest';
import { sharedFolder, writerIn } from '../../folder.js';
import { sameview } from './sameview.js';

const write = writerIn(sharedFolder());
const HEADER = 'sameview/chain 1\nn=3 f=1 rounds=1\n';

test.each([
  ['list', '"sameview scenarios slides --list"'],
  ['list algorithms', '"sameview refute --list"'],
  ['check --all', '"sameview scenarios slides"'],
])('"sameview %s" points to %s', async (line, hint) => {
  const { exit, stderr } = await sameview(line);
  expect(exit).toBe(2);
  expect(stderr).toContain(hint);
});

test.each([
  ['view FILE D_1', 'C_k'],
  ['similar FILE D_1 C_1', 'C_k'],
  ['draw FILE D_1', 'C_k'],
  ['draw FILE nope', 'C_k'],
  ['draw FILE --at D_1', 'start'],
  ['draw FILE --strip D_1..D_2', 'start'],
  ['draw FILE --blank-executions D_1', 'start'],
  ['draw -n 3 -f 1 --at nope', 'α^0'],
])('%s lists a known name', async (line, name) => {
  const file = write('a.chain', `${HEADER}C_k := 1^k 0^{n-k}\n000 # start\n~p1 000 p0@1-p2\n`);
  const { exit, stderr } = await sameview(line.split(' ').map((it) => it.replace('FILE', file)));
  expect(exit).toBe(2);
  expect(stderr.split('hint: ')[1]).toContain(name);
});

test('a remark in a comment is not listed as the name of an execution', async () => {
  const file = write('a.chain', `${HEADER}000 # start\n~p1 000 p0@1-p2 # lose one message\n`);
  const { stderr } = await sameview(['draw', file, '--at', 'nope']);
  expect(stderr).toMatch(/names such as start\n$/);
});

test('the hint for a generated chain suggests a name that is in that chain', async () => {
  const line = 'draw -n 3 -f 1 --validity commit --at';
  const { stderr } = await sameview(`${line} α^0`);
  const [, name] = /a name such as (\S+)/.exec(stderr) ?? [];
  expect(await sameview(`${line} ${name}`)).toMatchObject({ exit: 0 });
});
