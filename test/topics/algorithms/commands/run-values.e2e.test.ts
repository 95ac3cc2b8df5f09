import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';

test.each([
  ['run floodset 2736 -f 1', 8],
  ['run floodset 0110 -f 1 --agreement 2', 3],
  ['view 2736 -f 1', 8],
])('%s has %i input values', async (line, values) => {
  const inferred = await sameview(`${line} --json`);
  expect(inferred.exit).toBe(0);
  expect(inferred).toEqual(await sameview(`${line} --json --values ${values}`));
});

test.each(['--values 2', '--problem commit'])('%s still limits the inputs', async (option) => {
  const { stderr } = await sameview(`run floodset 012 -f 1 ${option}`);
  expect(stderr).toContain('execution.input-value');
});

test('a trace names its decisions in the text, and keeps the numbers in JSON', async () => {
  const line = 'run floodset 120 -f 1 --values 3 --value-names 8,17,42 --trace';
  expect((await sameview(line)).stdout).toMatch(/ 8 +\{0, 1, 2\}\n/);
  expect((await sameview(`${line} --json`)).stdout).toContain('"decides": "0"');
});
