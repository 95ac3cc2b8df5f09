import { expect, test } from 'vitest';
import { readRun } from '../../../../../src/topics/rollback-recovery/format/read.js';

const SPAN = {
  traceId: 'ff',
  id: 'a1',
  name: 'pay',
  timestamp: 1,
  duration: 2,
  localEndpoint: { serviceName: 'bank' },
};

function readWithStrayByteAfter(word: string) {
  const text = JSON.stringify([SPAN]).replace(word, `${word}\xfc`);
  return readRun([Buffer.from(text, 'latin1')]);
}

test("a stray byte in a span's text does no harm", async () => {
  expect(await readWithStrayByteAfter('pay')).toMatchObject({ names: ['bank'] });
});

test.each(['bank', 'a1', 'ff'])('a stray byte in the name or id %s is an error', async (word) => {
  expect(await readWithStrayByteAfter(word)).toMatchObject({
    diagnostic: { code: 'format.encoding', message: expect.stringContaining('unreadable') },
  });
});
