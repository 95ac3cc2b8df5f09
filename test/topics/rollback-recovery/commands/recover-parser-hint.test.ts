import { describe, expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { told } from '../format/run-in.js';

describe.each([
  ['Python', 'LEVEL:root:'],
  ['Logback', '12:00:01.123 [main] LEVEL com.example.Shop - '],
  ['Logback in a numbered thread', '12:00:01.123 [Thread-0] LEVEL com.example.Shop -- '],
])('a log with the default prefix of %s', (_, prefix) => {
  test.each([
    ["P1 {'P1': 1} checkpoint", "P1 {'P1': 2} pay", "P2 {'P1': 2, 'P2': 1} checkpoint"],
    ['P1 [1, 0] checkpoint', 'P1 [2, 0] pay', 'P2 [2, 1] checkpoint'],
  ])('gets a hint whose pattern reads it: %s', async (...events) => {
    const levels = ['INFO', 'DEBUG', 'ERROR'];
    const lines = events.map((event, i) => prefix.replace('LEVEL', `${levels[i]}`) + event);
    const log = lines.join('\n');

    const { exit, stderr } = await sameview('recover - --log', { stdin: log });
    expect(exit).toBe(2);
    const hint = /host is "P1", use --parser '(.*)'/;
    expect(stderr).toMatch(hint);

    const parser = new RegExp(hint.exec(stderr)?.[1] ?? '');
    const answer = await told(log, { parser, checkpoint: /^(?!ERROR).*checkpoint/ });
    expect(answer).toContain('p0 P1: [] m1!\np1 P2: m1?\n');
  });
});

test('a log with one malformed clock gets the general hint', async () => {
  const stdin = 'a {"a":1} start\na {"a":x} stop\n';
  const { stderr } = await sameview('recover - --log', { stdin });
  expect(stderr).toContain('correct the clock, or describe the event format with --parser');
});

test('a log with another prefix that hides every clock gets a pattern too', async () => {
  const stdin = 'INFO [main] a {"a":1} start\nINFO [main] a {"a":2} stop\n';
  const { stderr } = await sameview('recover - --log', { stdin });
  expect(stderr).toContain('host is "a", use --parser');
});
