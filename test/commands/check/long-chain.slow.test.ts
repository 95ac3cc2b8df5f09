import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

test.each([
  '-f 3 --first 1 --why',
  '-f 3 --json --claim similar',
  '-f 3 --json --problem consensus',
  '-f 3 -r 3 --json --failures byzantine',
  '-f 5 -r 3 --json',
  '-f 3 --json --values 3 --failures general-omission',
  '-f 4 --json --problem commit',
  '-f 4 -r 4 --json --deadline 1,2,3,3,9',
])('check -n 12 %s gives the same answer with lemmas as link by link', async (options) => {
  const withLemmas = await sameview(`check -n 12 ${options}`);
  expect(withLemmas.stderr).toMatch(/proof with lemmas is checked instead.*--jobs/s);
  const walked = await sameview(`check -n 12 ${options} --jobs 1`);
  expect(walked).toMatchObject({ exit: 0, stdout: withLemmas.stdout, stderr: '' });
});
