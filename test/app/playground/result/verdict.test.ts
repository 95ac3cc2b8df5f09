import { expect, test } from 'vitest';
import { sameview } from '../../../../src/app/cli/index.js';
import { verdictOf } from '../../../../src/app/playground/result/verdict.js';

test.each([
  ['refute floodset -n 3 -f 1', 'proven'],
  ['refute floodset -n 3 -f 1 -r 1', 'refuted'],
  ['refute floodset -n 3 -f 1 --random --limit 5 --seed 1', 'not refuted'],
  ['refute floodset -n 3', 'error'],
  ['generate -n 3 -f 1 | check -', 'accepted'],
  ['generate -n 3 -f 1 | verify -', 'verified'],
  ['generate -n 4 -f 2 -r 1 | verify -', 'not verified'],
  ['similar 000 111 -f 1', 'not similar'],
  ['solve -n 3 -f 1 -r 1', 'impossible'],
  ['graph -n 3 -f 1 -r 2', 'disconnected'],
  ['recover scenarios/recovery/recover-domino/domino.run', 'domino effect'],
  ['generate -n 3 -f 1', undefined],
])('the verdict badge for the command "%s" says "%s"', async (line, verdict) => {
  expect(verdictOf(await sameview(line))).toBe(verdict);
});
