import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';

const recover = (
  options: string,
  ...events: (readonly [text: string, host: string, clock: object])[]
) => {
  const lines = events.map(([text, host, clock]) => `${text}\n${host} ${JSON.stringify(clock)}\n`);
  return sameview(`recover - --log --crash b ${options}`, { stdin: lines.join('') });
};

const RELAY = [
  ['send', 'a', { a: 1 }],
  ['send', 'a', { a: 2 }],
  ['receive and reply', 'b', { a: 2, b: 1 }],
  ['checkpoint', 'b', { a: 2, b: 2 }],
  ['receive', 'a', { a: 3, b: 1 }],
] as const;

test('a receipt that the clocks cannot identify gets a note', async () => {
  const noted = async (text: string) =>
    (await recover('', ...RELAY, [text, 'b', { a: 2, b: 3 }])).stderr;
  expect(await noted('receive')).toContain('identify no message for "receive" on line 12');
  expect(await noted('compute')).not.toContain('identify');
});

test('checkpoints and counts are those of the log', async () => {
  const events = [...RELAY, ['compute', 'b', { a: 2, b: 3 }]] as const;
  expect((await recover('', ...events)).stdout).toMatch(
    /1 of 6 logged events.*checkpoint 1 \(line 8, time 2\)/s,
  );
  const { line } = JSON.parse((await recover('--json', ...events)).stdout);
  expect(line[1]).toMatchObject({ eventsKept: 2, undone: { events: 1, of: 3 } });
});

test('clocks with only the sender’s time are named as the cause', async () => {
  const { stderr } = await recover('--incomplete', ...RELAY, ['compute', 'b', { b: 3 }]);
  expect([stderr.includes("the sender's time"), stderr.includes('--incomplete')]).toEqual([
    true,
    false,
  ]);
});

test.each([
  ['P1: x!\nP2: x?', 'P1', 'p1'],
  ['p0 node1: x!\np1 node2: x?', 'p1', 'node2'],
  ['Bank: x!\nshop: x?', 'bank', 'Bank'],
  ['bank: x!\nshop: x?', 'p1', 'shop'],
  ['bank: x!\nshop: x?', 'bank:', 'bank'],
])('in the run %j, %s names %s', async (stdin, name, process) => {
  const { stdout } = await sameview(`recover - --json --crash ${name}`, { stdin });
  expect(JSON.parse(stdout).crashed).toEqual([process]);
});

test.each([
  ['node1: x!\nnode2: x?', 'p1', 'node1 and node2'],
  ['Bank: x!\nBANK: x?', 'bank', 'Bank and BANK'],
])('in the run %j, %s is ambiguous', async (stdin, name, names) => {
  const { stderr } = await sameview(`recover - --crash ${name}`, { stdin });
  expect(stderr).toContain(`is ambiguous: the processes are ${names}`);
});

test('a log with two readings gets a hint with a pattern', async () => {
  const stdin = 'P1 sent to P2 [1, 0]\nP2 received from P1 [1, 1]';
  const { stderr } = await sameview('recover - --log', { stdin });
  expect(stderr).toMatch(/host is "P1", use --parser .*\(\?<host>/);
});

test.each([
  ['work', '', /^strongly consistent/],
  ['work', '--incomplete', /^consistent.*in transit are unknown/s],
  ['send', '', /^consistent.*in transit are unknown/s],
])('a cut is strongly consistent only if no message is hidden: %s %s', async (text, flag, says) => {
  const stdin = `a {"a":1} ${text}\na {"a":2} checkpoint\nb {"b":1} work`;
  expect((await sameview(`recover cut - a.1 --log ${flag}`, { stdin })).stdout).toMatch(says);
});

test('events that a log lacks are not counted as logged', async () => {
  const events = [
    ['checkpoint', 'b', { b: 1 }],
    ['receive', 'a', { a: 1, b: 3, c: 1 }],
  ] as const;
  expect((await recover('--incomplete', ...events)).stdout).toMatch(
    /2 of 3 processes roll back, undoing 1 of 2 logged events.*undoes only missing events/s,
  );
});
