import { expect, test } from 'vitest';
import { readRun } from '../../../../../src/topics/rollback-recovery/format/read.js';

const PATTERN = '(?<host>\\S+) (?<clock>{.*}) (?<event>.*)\n\n';
const EVENTS = 'a {"a":1} send\nb {"a":1,"b":1} receive\n';

const read = (text: string) => readRun([Buffer.from(PATTERN + text, 'latin1')], {});

test.each(['\xfc', '\0'])('the stray byte %j is an error only in an event', async (byte) => {
  expect(await read(`${EVENTS}printed${byte}\n`)).toMatchObject({ names: ['a', 'b'] });
  expect(await read(EVENTS.replace('receive', `rec${byte}`))).toMatchObject({
    diagnostic: { code: 'format.encoding', at: { line: 4, column: 20 } },
  });
});
