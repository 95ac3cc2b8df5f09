import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkTrace } from '../../../../src/topics/replication/trace/check.js';
import { draws, slowLaw, slowTest } from '../../../law.js';
import { ndjson, outcome } from './log.js';

const HEADER = {
  format: 'sameview/replication-trace',
  version: 1,
  protocol: 'raft',
  servers: ['a', 'b', 'λ'],
};
const vote = (candidate: string) => ({
  event: 'vote',
  server: 'a',
  note: '} \\" {',
  term: 1,
  candidate,
});
const RIGHT = [HEADER, vote('b'), vote('b')];
const WRONG = [...RIGHT, vote('λ')];

type Lines = readonly object[];
const eachLine = (change: (line: string) => string) => (lines: Lines) =>
  ndjson(lines).replace(/.+/g, change);
const pretty = (it: object) => JSON.stringify(it, undefined, 2);

const LAYOUTS: Readonly<Record<string, (lines: Lines) => string>> = {
  'one object per line': ndjson,
  'an array in one line': (lines) => JSON.stringify(lines),
  'an indented array': pretty,
  'indented objects': (lines) => lines.map(pretty).join('\n'),
  'plain lines in between': eachLine((it) => `[main] log: [{0 <nil>}]\n{1 2}\n${it}`),
  'a date before each object': eachLine((it) => `2026/01/02 10:00:00 ${it}`),
  'colours and compose': eachLine((it) => `\u001b[36mnode-1  |\u001b[0m ${it}`),
  'compose and indented objects': (lines) => pretty(lines).replace(/^/gm, 'node-1  | '),
  'the header in each file': (lines) => ndjson(lines.flatMap((it) => [HEADER, it])),
};

test.each(Object.entries(LAYOUTS))('with %s, an error has the right position', async (_, write) => {
  expect(await checkTrace(write(RIGHT))).toMatchObject({
    kind: 'accepted',
    summary: { events: 2 },
  });
  const lines = write(WRONG).split('\n');
  const line = lines.findLastIndex((it) => it.includes('"λ"'));
  expect(await checkTrace(write(WRONG))).toMatchObject({
    diagnostic: {
      code: 'trace.voted-twice',
      at: { line: line + 1, column: lines[line]!.lastIndexOf('"λ"') + 1 },
    },
  });
});

test("Docker's own log files are unwrapped", async () => {
  const write = eachLine((log) => JSON.stringify({ log, stream: 'stdout' }));
  expect(await outcome(write(WRONG))).toBe('4 trace.voted-twice');
});

slowTest.each([ndjson, LAYOUTS['indented objects']!])(
  'a last event that is cut off at any byte is skipped with a remark (%#)',
  async (write) => {
    const bytes = Buffer.from(write(WRONG).trimEnd());
    const before = `${write(RIGHT).trimEnd()}\n`;
    const remark = `Skipped line ${before.split('\n').length}, which is cut off.`;
    for (let end = Buffer.byteLength(before) + 1; end < bytes.length; end++)
      // After a brace, the line looks whole.
      if (bytes[end - 1] !== '}'.charCodeAt(0))
        expect(await checkTrace([bytes.subarray(0, end)])).toMatchObject({
          kind: 'accepted',
          remarks: expect.arrayContaining([remark]),
        });
  },
);

slowTest('an event truncated at either end is an error if another event follows', async () => {
  const line = JSON.stringify({ time: 1, ...vote('λ') });
  const ends = Array.from(line.slice(1), (_, i) => line.slice(0, i + 1));
  for (const part of [...ends, line.slice(1), line.slice(9), line.replaceAll('"', "'")])
    expect(await outcome(`${ndjson(RIGHT)}${part}\n${ndjson([vote('b')])}`)).toBe(
      '4 format.syntax',
    );
});

test.each(['', ' '])(
  'an indented object without its closing brace is an error, and hides no later events (%#)',
  async (more) => {
    const later = pretty(vote('λ')).replace(/^/gm, more);
    const log = `${ndjson(RIGHT)}${pretty(vote('b')).slice(0, -1)}${later}`;
    expect(await outcome(log)).toContain('format.syntax');
  },
);

test('a whole last line that lacks a quote is not taken as cut off', async () => {
  expect(await outcome(ndjson(WRONG).replace('"λ"}', '"λ}'))).toBe('4 format.syntax');
});

test('a rejection also lists the lines that were skipped', async () => {
  expect(await checkTrace(`starting\n\nready\n${ndjson(WRONG)}`)).toMatchObject({
    remarks: ['Skipped as plain text: line 1 and 1 more line.'],
  });
});

const junk = fc.constantFrom('', ...'{}[]",:\\\n x', '{"', 'null', '"level":1,', '\u001b[');

slowLaw(
  [
    fc.constantFrom(...Object.values(LAYOUTS)),
    fc.array(fc.tuple(junk, fc.noBias(fc.nat()), fc.nat(3)), { maxLength: 3 }),
  ],
  { numRuns: draws(1000) },
)('corrupting a log never drops an event silently', async (write, changes) => {
  const text = changes.reduce(
    (all, [what, at, over]) =>
      all.slice(0, at % all.length) + what + all.slice((at % all.length) + over),
    write(RIGHT),
  );
  const verdict = await checkTrace(text);
  if (verdict.kind !== 'accepted')
    expect(verdict.diagnostic.at?.line).toBeLessThanOrEqual(text.split('\n').length);
  else if (verdict.remarks === undefined) expect(verdict.summary.events).toBe(2);
});

const EVENT = JSON.stringify(vote('λ'));
const between = (line: string) => outcome(`${ndjson(RIGHT)}${line}\n${ndjson([vote('b')])}`);

test.each([
  ...['”', '’', '＂', '`', '\\"', '""', '&quot;'].map((it) => EVENT.replaceAll('"', it)),
  `10:00:00 ${EVENT.replaceAll('"', '“')}`,
  'ote","server":"a","term":1,"candidate":"b"}',
  "{ server: 'a', event: 'vote' }",
])('a damaged event is an error: %j', async (line) => {
  expect(await between(line)).toBe('4 format.syntax');
});

test.each(['the “event” loop is up', "{'port': 80}", 'event: tick', '}', 'state {term:1}'])(
  'a line that is not an event is skipped: %s',
  async (line) => {
    expect(await between(line)).toBe('accepted');
  },
);

test('a key with a backslash is read like any other key', async () => {
  const event = { ...vote('b'), 'C:\\logs': 1 };
  expect(await checkTrace(ndjson([HEADER, event]))).toMatchObject({
    diagnostic: { code: 'format.schema', at: { pointer: '/C:\\logs' } },
  });
});
