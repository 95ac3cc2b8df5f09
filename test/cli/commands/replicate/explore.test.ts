import { expect, test } from 'vitest';
import { BREAKABLE_RULES } from '../../../../src/replication/protocol/rule.js';
import { sameview } from '../../sameview.js';
import { refuses } from '../refuses.js';

test('says what it looks at and how many states there are', async () => {
  const { exit, stdout } = await sameview('replicate explore --slots 1 --crashes 0');
  expect(exit).toBe(0);
  expect(stdout).toContain(
    'Multi-Paxos: 3 servers; 2 of them may lead, with 1 command each; 1 slot,',
  );
  expect(stdout).toContain(
    'safe: 1,917 states, 4,599 transitions, none further than 15 actions from the ' +
      'start: these are all.',
  );
});

test('draws a shortest run to a violation, and writes it as a story of the same end', async () => {
  const { exit, stdout } = await sameview('replicate explore --break own-value');
  expect(exit).toBe(1);
  expect(stdout).toContain(
    `Broken on purpose: own-value, that is, ${BREAKABLE_RULES['own-value']}.`,
  );
  expect(stdout).toContain('violated: agreement: for slot 1, p0 takes a1 as chosen, and p1 b1.');
  expect(stdout).toContain('p0 ──•──●───────▲');
  const story = await sameview('replicate explore --break own-value --format story');
  const again = await sameview('replicate -', { stdin: story.stdout });
  expect([again.exit, again.stdout]).toEqual([
    1,
    expect.stringContaining('violated: agreement: for slot 1, p0 takes a1'),
  ]);
  expect((await sameview('replicate explore --break own-value --format svg')).stdout).toContain(
    '</svg>',
  );
});

test('is interrupted by Ctrl-C', async () => {
  const abort = new AbortController();
  abort.abort();
  expect((await sameview('replicate explore', { signal: abort.signal })).exit).not.toBe(0);
});

refuses('replicate explore', '', [
  ['x.json', 'too many arguments'],
  ['--servers 8', 'It must be from 1 to 7.'],
  ['--servers 2 --leaders 3', '3 of 2 servers cannot lead'],
  ['--slots 0', 'It must be from 1 to 99.'],
  ['--slots 1 --crashes 0 --format svg', 'no violation was found'],
  ['--break everything', 'Allowed choices are'],
]);
