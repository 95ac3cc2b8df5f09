import { expect, test } from 'vitest';
import { checkDigits } from '../../src/exercises/salted-seed.js';
import { graded } from './graded.js';

const OPTIONS = '--salt tea -n 4 -f 2 --exercises recovery,paxos,views,chain';

/** The first edition's solution of the last exercise, which depends on all before it. */
const FILES = {
  'in/ada/answer15.chain': `
0000 p0@1:p1 p1@2
~p3 1000 p0@1 p1@2:p2
`,
};

test('a sheet of the first edition is graded as it was, without its short answers', async () => {
  const { points, stdout } = await graded(FILES, `grade 11 in ${OPTIONS}`);
  expect(points).toEqual({ ada: [0, 0, 0, 0, 0, 1] });
  expect(stdout).toContain('Not graded: answer1, answer2');
  expect((await graded(FILES, `grade 11 in ${OPTIONS} --edition 2`)).data).toMatchObject({
    points: 15,
  });
});

test('its solution can be printed again, and a note says how', async () => {
  const line = `worksheet --seed 11 ${OPTIONS} --count 5 --solution`;
  expect((await graded({}, line)).stderr).toContain('add --edition 1');
  expect((await graded({}, `${line} --edition 1`)).stdout).toContain(
    'Slot 1: b1. Slot 2: c2. Slot 3: b3. Slot 4: c4. Slot 5: c5.',
  );
});

test('the sheets of a class stay as they are, until there is a new edition', async () => {
  const { stdout } = await graded(
    {},
    `worksheet --seed 11 ${OPTIONS} --variants 3 --solution --format form`,
  );
  expect(checkDigits(stdout.replace(/#.*|\s/g, ''), 9)).toBe('740768596');
});
