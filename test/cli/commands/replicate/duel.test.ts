import { expect, test } from 'vitest';
import { sameview } from '../../sameview.js';
import { refuses } from '../refuses.js';

test('with two leaders: a lasso, in words, as JSON and drawn', async () => {
  const { exit, stdout } = await sameview('replicate duel');
  expect([exit, stdout]).toEqual([
    0,
    expect.stringContaining(
      'Loop, after which all is as before, except that every ballot is 2 higher:',
    ),
  ]);
  const { prefix, loop, shift } = JSON.parse(
    (await sameview('replicate duel --format json')).stdout,
  );
  expect([prefix.length, loop.length, shift]).toEqual([11, 14, 2]);
  expect((await sameview('replicate duel --format tikz')).stdout).toContain('tikzpicture');
  expect((await sameview('replicate duel --limit 25')).exit).toBe(0);
  expect(await sameview('replicate duel --limit 24')).toMatchObject({
    exit: 3,
    stdout: expect.stringMatching(/^incomplete: 24 actions/),
  });
  expect(JSON.parse((await sameview('replicate duel --limit 24 --format json')).stdout)).toEqual({
    outcome: { kind: 'limit' },
    actions: 24,
  });
});

refuses('replicate duel', '', [
  ['--servers 2', 'It must be from 3 to 20.'],
  ['--leaders 1', 'It must be from 2 to 6.'],
  ['--leaders 4', '4 of 3 servers cannot lead'],
  ['--limit 24 --format svg', 'no loop was found in 24 actions'],
  ['--no-symmetry', 'unknown option'],
]);
