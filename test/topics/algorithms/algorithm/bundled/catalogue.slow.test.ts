import { expect, test } from 'vitest';
import { bundled } from '../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import { sameview } from '../../../../app/cli/sameview.js';
import { searchInTestProcess } from '../../isolation/in-test-process.js';

searchInTestProcess();

const { algorithms } = JSON.parse((await sameview('refute --list --json')).stdout) as {
  algorithms: { name: string; command: string; verdict: string }[];
};

test('refute --list has every bundled algorithm once', () => {
  expect(algorithms.map((it) => it.name).sort()).toEqual([...bundled.keys()].sort());
});

test.each(algorithms)('the listed command for $name gives the verdict $verdict', async (it) => {
  const { stdout } = await sameview(it.command.replace('sameview ', ''));
  const lines = stdout.trimEnd().split('\n');
  expect(lines[0]).toMatch(new RegExp(`^${it.verdict}: `));
  expect(stdout).not.toMatch(/^ {2}sameview refute/m);
  const details = lines.filter((line) => !line.startsWith('The problem is'));
  if (it.verdict === 'proven')
    expect(details.length).toBeLessThanOrEqual(it.command.includes('byzantine') ? 9 : 5);
});
