import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { PROGRAM, sharedFolder, writerIn } from '../../../folder.js';

const write = writerIn(sharedFolder());

const HEAD = '{"format":"sameview/replication","version":1,"servers":3,"steps":[';
const STEPS = '{"request":"a1 x=1","to":0},'.repeat(150_000);

test.each([
  ['too many steps', `${STEPS}{"crash":0}]}`, 'steps must have at most 9999 entries'],
  ['a syntax error after many steps', `${STEPS}]}`, 'unexpected "]"'],
  ['a syntax error after many blanks', `${' '.repeat(4_000_000)}x`, 'unexpected "x"'],
  ['too many values', `${'{},'.repeat(2_000_000)}{}]}`, 'more than 2,000,000 values'],
])('a heap of 64 MB is enough to reject a story with %s', (_, rest, message) => {
  const path = write('story.json', HEAD + rest);
  const args = ['--max-old-space-size=64', PROGRAM, 'replicate', path];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stdout + stderr).toContain(message);
  expect(status).toBe(2);
});
