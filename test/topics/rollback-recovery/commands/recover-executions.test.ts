import { expect, test } from 'vitest';
import { sameview } from '../../../../src/app/cli/index.js';

const execution = (name: string, ...lines: string[]) => `=== ${name} ===\n${lines.join('\n')}\n`;
const FILES = {
  'shop.log':
    execution('first', 'shop {"shop":1} send', 'shop {"shop":2} checkpoint') +
    execution('second', 'shop {"shop":1} checkpoint', 'shop {"shop":2} send'),
  'bank.log':
    execution('first', 'bank {"bank":1, "shop":1} receive') +
    execution('second', 'bank {"bank":1, "shop":2} receive'),
};

function recover(options: string, files = FILES) {
  const line = `recover shop.log bank.log --log --crash shop ${options}`.trim().split(' ');
  return sameview([...line, '--separator', '=== (?<trace>.*) ==='], { files });
}

test.each([
  ['first', /bank +its current state/],
  ['second', /bank +its initial state/],
  ['2', /bank +its initial state/],
])("--execution %s is cut out of each host's log", async (name, result) => {
  const { stdout, stderr } = await recover(`--execution ${name}`);
  expect(stdout).toMatch(result);
  expect(stderr).not.toContain('ignored');
});

test('logs with different numbers of executions need a name', async () => {
  const files = { ...FILES, 'bank.log': execution('second', 'bank {"bank":1, "shop":2} receive') };
  expect((await recover('--execution 1', files)).stderr).toMatch(/shop\.log:1:1: .*another has 1/);
  expect((await recover('--execution second', files)).exit).toBe(0);
});

test.each([
  'bank {"shop":1, "bank":1, "shop":0} receive',
  'bank {"shop":1, "bank":1, "sh\\u006fp":1} receive',
  'bank [{shop,1},{bank,1},{shop,1}] receive',
  '{"host":"bank","clock":{"shop":1,"bank":1,"shop":1},"event":"receive"}',
])('a host that occurs twice in a clock is an error: %s', async (line) => {
  const { exit, stderr } = await sameview('recover a.log --log', {
    files: { 'a.log': `${line}\n` },
  });
  expect([exit, stderr]).toEqual([2, expect.stringContaining('two entries for "shop"')]);
});
