import { readdirSync } from 'node:fs';
import { beforeAll, expect, test, vi } from 'vitest';
import { sharedFolder } from '../../folder.js';
import { WAIT } from '../../wait.js';
import { LONG_WORK, WAITING, writeLargeFiles } from './long-work.js';
import { Running } from './running.js';

/**
 * Processor time in milliseconds: a command is at work after the first, and ends within the second.
 */
const [AT_WORK, WITHIN] = [300, 500];

/** Where another process works for a command, it is at work after it has told its time so often. */
const WAITS = 50;

const folder = sharedFolder();
beforeAll(() => writeLargeFiles(folder));

/** Interrupts a command once the processor has worked so long for it. */
async function interrupted(line: string, atWork: number) {
  const running = new Running(line.split(' '), folder);
  const isAtWork = () => running.time > atWork || running.told > WAITS;
  await vi.waitUntil(isAtWork, WAIT);
  return running.interrupt('SIGINT');
}

/** `npx jiti test/fuzz/signals.ts` sends others, at any moment. */
test.each(LONG_WORK)('Ctrl-C kills "%s" promptly while it is computing', async (line) => {
  const { status, after } = await interrupted(line, AT_WORK);
  expect(status).toBe('SIGINT');
  expect(after).toBeLessThan(WITHIN);
  expect(readdirSync(folder).filter((name) => /new|tmp/.test(name))).toEqual([]);
});

test.each(WAITING)('Ctrl-C kills "%s" while it waits for input', async (line) => {
  expect((await interrupted(line, 0)).status).toBe('SIGINT');
});
