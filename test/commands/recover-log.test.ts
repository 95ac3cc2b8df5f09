import { expect, test } from 'vitest';
import { sameview } from '../cli/sameview.js';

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
