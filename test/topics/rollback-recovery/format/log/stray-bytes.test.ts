import { expect, test } from 'vitest';
import { readRun } from '../../../../../src/topics/rollback-recovery/format/read.js';

const PATTERN = '(?<host>\\S+) (?<clock>{.*}) (?<event>.*)\n\n';
const EVENTS = 'a {"a":1} send\nb {"a":1,"b":1} receive\n';

const read = (text: string) => readRun([Buffer.from(PATTERN + text, 'latin1')], {});

test.each(['\xfc', '\0'])('the stray byte %j does no harm outside a name', async (byte) => {
  const log = `${EVENTS.replace('receive', `rec${byte}`)}printed${byte}\n`;
  expect(await read(log)).toMatchObject({ names: ['a', 'b'] });
});

test.each([
  ['a host', 'b\xfc {"b\xfc":1} start\n', 4],
  ['a host, but not in its clock', 'b\xfc {"b":1} start\n', 4],
  ['a clock', 'b {"a\xfc":1,"b":1} receive\n', 3],
])('a stray byte in %s is an error', async (_, event, column) => {
  expect(await read(`a {"a":1} send\n${event}`)).toMatchObject({
    diagnostic: { code: 'format.encoding', at: { line: 4, column } },
  });
});
