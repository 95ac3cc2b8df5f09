import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { slowTest } from '../../law.js';
import { graded, ONE, SHEET } from './graded.js';

test('a seed requires --edition, and the hint says where to find it', async () => {
  const { exit, stderr } = await graded({ 'in/ada/answer1.chain': ONE }, `grade 7 in ${SHEET}`);
  expect(exit).toBe(2);
  expect(stderr).toMatch(/a seed requires --edition.*footer/s);
});

describe.each([
  ['continue', 7, 'using at least 3 links', '1000 p0@1\n~p1 1000 p0@1:p2\n~p2 1000\n'],
  ['mistake', 8, 'without making it shorter', '1110 p3@1:p0\n~p1 1111 p3@1:p0\n~p0 1111\n'],
])('the minimum chain length in the exercise "%s"', (name, seed, words, chain) => {
  const sheet = `-n 4 -f 1 --exercises ${name}`;

  test.each([
    ['--edition 1', 1],
    ['--edition 2', 0],
  ])('with the option %j, a valid but too short chain earns %s points', async (option, earned) => {
    const wrong = chain.replace(/~p\d/, '~');
    const files = { 'in/ada/answer1.chain': chain, 'in/bob/answer1.chain': wrong };
    const { points } = await graded(files, `grade ${seed} in ${sheet} ${option}`);
    expect(points).toEqual({ ada: [earned], bob: [0] });
  });

  test('is printed on the worksheet with --edition 2, but not with --edition 1', async () => {
    const printed = async (edition: number): Promise<string> => {
      const { stdout } = await graded({}, `worksheet --seed ${seed} ${sheet} --edition ${edition}`);
      return stdout.replace(/\s+/g, ' ');
    };
    expect(await printed(2)).toContain(words);
    expect(await printed(1)).not.toContain(words);
  });
});

test.each([
  ['view', 'Whom does $1 hear in', /Who does (p\d) hear from in/g],
  ['line', 'goes on from', /restarts from/g],
])('a blank %s form with an earlier release’s wording earns 0', async (name, earlier, current) => {
  const sheet = `-n 4 -f 1 --exercises ${name}`;
  const { stdout: form } = await graded(
    {},
    `worksheet --seed 7 --edition 2 ${sheet} --format form`,
  );
  expect(form).toMatch(current);
  const files = { 'in/ada/answer1.txt': form.replace(current, earlier) };
  expect((await graded(files, `grade 7 in --edition 2 ${sheet}`)).points).toEqual({ ada: [0] });
});

slowTest.each([
  [3, ' --edition 2'],
  [3, ' --edition 2 --partial'],
  [2, ' --edition 3'],
  [4, ' --edition 2'],
  [4, ' --edition 3'],
  [2, ' --edition 4'],
])(
  'a perfect answer to edition %i loses no points when graded with "%s"',
  async (edition, option) => {
    let open = 0;
    for (let seed = 1; seed <= 8; seed++) {
      const line = `worksheet --seed ${seed} --edition ${edition} --solution --format form`;
      const files = { 'in/ada/answers.txt': (await graded({}, line)).stdout };
      const { points, stdout } = await graded(files, `grade ${seed} in${option}`);
      const others = points['ada']!.filter((it) => it !== 1);
      expect(others).toEqual(others.map(() => null));
      // If edition 4 has the same exercises as edition 3, the earlier one is named.
      const inThird = await graded({}, line.replace(/--edition \d/, '--edition 3'));
      const isLikeThird =
        inThird.stdout.replace(/#.*/g, '') === files['in/ada/answers.txt'].replace(/#.*/g, '');
      expect(stdout.includes(`fits edition ${isLikeThird ? Math.min(3, edition) : edition}`)).toBe(
        others.length > 0,
      );
      open += others.length;
    }
    expect(open).toBeGreaterThan(0);
  },
);

// A printed sheet needs its key, so a change of these exercises requires a new edition.
slowTest.each([
  [1, '11300bcefe68'],
  [2, '11300bcefe68'],
  [3, '31dd6184ef67'],
  [4, 'd6079d7f3aed'],
])('edition %i keeps its answers for 20 seeds', async (edition, digest) => {
  const hash = createHash('sha256');
  for (let seed = 1; seed <= 20; seed++) {
    const sheet = `-n 4 -f 2 --seed ${seed} --edition ${edition}`;
    const { stdout } = await graded({}, `worksheet ${sheet} --solution --format form`);
    hash.update(stdout.replace(/#.*|\s/g, ''));
  }
  expect(hash.digest('hex').slice(0, 12)).toBe(digest);
});
