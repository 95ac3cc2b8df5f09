import { expectCorrect, sometimes } from 'sameview/testing';
import { expect, test } from 'vitest';
import { newest, oldest } from './last-voting.js';

/** Any of the six messages of a round may be lost. Then nobody needs to decide. */
const LOSSY = {
  n: 3,
  f: 6,
  failures: 'message-loss',
  properties: ['agreement', 'validity'],
} as const;

test('LastVoting is safe over lossy links, and its second phase can decide', async ({ signal }) => {
  const late = sometimes('all decide in phase 2', (it) => it.decidedAfter.every((r) => r === 8));
  await expectCorrect(newest, { ...LOSSY, checks: [late], signal });
});

test('taking the oldest vote survives a crash, but not lossy links', async ({ signal }) => {
  await expectCorrect(oldest, { n: 3, f: 1, signal });
  await expect(expectCorrect(oldest, { ...LOSSY, signal })).rejects.toThrow('violates agreement');
});
