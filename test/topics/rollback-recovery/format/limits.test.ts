import { describe, expect, test } from 'vitest';
import { readRun } from '../../../../src/topics/rollback-recovery/format/read.js';
import type { RunResult } from '../../../../src/topics/rollback-recovery/format/result.js';
import { SpansReader } from '../../../../src/topics/rollback-recovery/format/spans/read-spans.js';
import { slowTest } from '../../../law.js';

// test/docs/limits.e2e.test.ts exceeds the limits that the manual's table lists.

const outcome = (result: RunResult) =>
  result.kind === 'run' ? 'run' : `${result.diagnostic.at?.line}: ${result.diagnostic.code}`;

const lines = (count: number, line: (index: number) => string) =>
  Buffer.from(Array.from({ length: count }, (_, index) => `${line(index)}\n`).join(''));

const zipkinSpan = (id: number, service: string, fields = {}) =>
  JSON.stringify({
    traceId: 'a',
    id: String(id),
    timestamp: id + 1,
    duration: 100,
    localEndpoint: { serviceName: service },
    ...fields,
  });

describe('an export', () => {
  const read = (text: string, maximum: { spans: number; events: number }) => {
    const reader = new SpansReader(undefined, maximum);
    return outcome(reader.write(Buffer.from(`${text}\n`)) ?? reader.end());
  };

  test('counts each link after the first as a span', () => {
    const links = ['2', '3', '4'].map((spanId) => ({ spanId }));
    const span = { spanId: '1', startTimeUnixNano: 1, endTimeUnixNano: 2, links };
    const text = JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans: [span] }] }] });
    expect(read(text, { spans: 3, events: 9 })).toBe('run');
    expect(read(text, { spans: 2, events: 9 })).toBe('1: spans.too-large');
  });

  test('counts the checkpoints within a span, but not its other annotations', () => {
    const values = ['checkpoint', 'retry', 'checkpoint'];
    const annotations = values.map((value, timestamp) => ({ value, timestamp }));
    const text = zipkinSpan(1, 'web', { annotations });
    expect(read(text, { spans: 3, events: 9 })).toBe('run');
    expect(read(text, { spans: 2, events: 9 })).toBe('1: spans.too-large');
  });

  test('is rejected at the span whose messages or own event are too many', () => {
    const text = [
      zipkinSpan(1, 'web', { kind: 'CLIENT' }),
      zipkinSpan(2, 'shop', { kind: 'SERVER', parentId: '1' }),
      zipkinSpan(3, 'bank'),
    ].join('\n');
    expect(read(text, { spans: 9, events: 5 })).toBe('run');
    expect(read(text, { spans: 9, events: 4 })).toBe('3: run.too-large');
    expect(read(text, { spans: 9, events: 3 })).toBe('2: run.too-large');
  });
});

slowTest.each([
  ['an export', (index: number) => zipkinSpan(index, `s${index}`), undefined],
  ['a log', (index: number) => `h${index} {"h${index}":1} start`, {}],
])('%s may have 10,000 processes, and is rejected at the next one', async (_, line, log) => {
  expect(outcome(await readRun([lines(10_000, line)], log))).toBe('run');
  expect(outcome(await readRun([lines(10_002, line)], log))).toBe('10001: run.processes');
});

slowTest('the clocks of missing events count towards the size of an incomplete log', async () => {
  // Each event of b knows another missing event of a, which inherits a's large clock.
  const outsiders = Array.from({ length: 5000 }, (_, index) => `"x${index}":1`);
  const first = `a {"a":1,${outsiders}} start`;
  const log = lines(1100, (index) => (index ? `b {"a":${index + 1},"b":${index}} got` : first));
  expect(outcome(await readRun([log], { isIncomplete: true }))).toMatch(/: run.too-large$/);
});

slowTest('a run in JSON is rejected if it has too many events', async () => {
  const events = Array(2_000_001).fill('{"kind":"crash"}');
  const header = '"format":"sameview/run","version":1,"messages":[]';
  const text = `{${header},"events":[[${events}],[${events}]]}`;
  expect(outcome(await readRun([Buffer.from(text)]))).toBe('1: run.too-large');
});

slowTest.each([
  ['a run as text', 256, 'p0: []', undefined],
  ['a log', 128, 'a {"a":1} start', {}],
])('%s is rejected if it is larger than %d MiB', async (_, mebibytes, firstLine, log) => {
  const comments = Array(mebibytes).fill(Buffer.from(`#${'-'.repeat(2 ** 20)}\n`));
  const result = await readRun([Buffer.from(`${firstLine}\n`), ...comments], log);
  expect(outcome(result)).toBe('1: format.too-long');
});
