import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

const HEADER = JSON.stringify({
  format: 'sameview/replication-trace',
  version: 1,
  protocol: 'raft',
  servers: ['S0', 'S1', 'S2'],
  mapping: {
    parser: '(?<server>S\\d) T(?<term>\\d+) (?<event>\\w+)(?<rest>.*)',
    fields: { candidate: 'rest.for', index: 'rest.index', value: 'rest.cmd' },
  },
});

async function verdictOn(stored: string, executed: string) {
  const lines = [
    HEADER,
    'S1 T1 vote for=S0',
    'S0 T1 lead',
    `S0 T1 append index=1 ${stored}`,
    `S1 T1 append ${stored} index=1`,
    `S0 T1 execute index=1 ${executed}`,
  ];
  const { exit, stdout } = await sameview('replicate trace -', { stdin: `${lines.join('\n')}\n` });
  expect(exit, stdout).toBe(0);
  return stdout;
}

test('the verdict vouches for commands that were compared', async () => {
  expect(await verdictOn('cmd="set x=5"', 'cmd="set x=5"')).toContain('or executed commands');
});

test('it names an execution without a command', async () => {
  const verdict = await verdictOn('cmd=1', 'command=2');
  expect(verdict).toContain('Not checked without "value": the command executed on line 6.');
  expect(verdict).not.toContain('or executed commands');
});

test('it shows two commands that differ only after the point where they were cut', async () => {
  const verdict = await verdictOn('cmd=set x=5', 'cmd=set x=6');
  expect(verdict).toMatch(/only up to "x", and differ.*\n +line 4: .*x=5\n +line 6: .*x=6\n/);
  expect(verdict).not.toContain('or executed commands');

  const same = await verdictOn('cmd=set x=5', 'cmd=set x=5');
  expect(same).toContain('was read only up to "x"');
  expect(same).not.toContain('differ');
});
