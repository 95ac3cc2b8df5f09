import { Script } from 'node:vm';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { searchEach } from '../../../src/support/input/time-limit.js';
import type { LogOptions } from '../../../src/topics/rollback-recovery/format/log/read-log.js';
import { told } from '../../topics/rollback-recovery/format/run-in.js';

/** The limit is a 50th of the real one. */
beforeAll(() => {
  const run = Script.prototype.runInContext;
  vi.spyOn(Script.prototype, 'runInContext').mockImplementation(function (this: Script, on, how) {
    return run.call(this, on, { timeout: Math.ceil(how!.timeout! / 50) });
  });
});
afterAll(() => vi.restoreAllMocks());

const LONG = 'x'.repeat(32);

/** Spans of Zipkin, one on each line. Every other one has this name. */
function spans(length: number, name: string): string {
  const same = { traceId: 'a1', duration: 1, localEndpoint: { serviceName: 'a' } };
  const span = (i: number) => ({
    ...same,
    id: `b${i}`,
    timestamp: 1 + i,
    name: i % 2 ? name : 'get',
  });
  return Array.from({ length }, (_, i) => JSON.stringify([span(i)])).join('\n');
}

const LOG = `a {"a":1} x\na {"a":2} ${LONG}!\na {"a":3} x`;
const [parser, slow] = [/^(?<host>a) (?<clock>{.*}) (?<event>(x+)+)$/, /(x+)+y/];

test.each<[string, string, LogOptions, string]>([
  ['the parser', LOG, { parser }, '1:12'],
  ['the parser, behind prefixes', LOG.replace(/^/gm, 'a-1 | '), { parser }, '1:1'],
  ['the first line', `${parser.source}\n${LOG.slice(12)}`, {}, '1:1'],
  ['the separator', LOG, { separator: slow }, '1:1'],
  ['the one for checkpoints', LOG, { checkpoint: slow }, '2:3'],
  ['the one for crashes', LOG, { crash: slow }, '2:3'],
  ['in a few spans', spans(3, LONG), { checkpoint: slow }, '2:1'],
  ['in many spans', spans(600, LONG), { checkpoint: slow }, '2:1'],
])('a regular expression that backtracks is timed out: %s', async (_, log, options, at) => {
  expect(await told(log, options)).toContain(`${at} log.expression: a regular expression timed`);
});

test('a slow regex search of a log renews its time limit, and skips or repeats no event', () => {
  vi.restoreAllMocks();
  const searched: number[] = [];
  vi.spyOn(Date, 'now').mockImplementation(() => 60 * searched.length);
  const starts = vi.spyOn(Script.prototype, 'runInContext');
  searchEach([0, 1, 2, 3, 4], 0, (it) => searched.push(it), Number);
  expect([searched, starts.mock.calls.length]).toEqual([[0, 1, 2, 3, 4], 3]);
});

test('no checkpoint is lost between two batches of spans', async () => {
  vi.restoreAllMocks();
  expect(await told(spans(1100, 'save'), { checkpoint: /save/g })).toContain(
    'found 550 checkpoint events',
  );
});

test('no event is lost between two batches of a regular expression search', async () => {
  const log = Array.from({ length: 4100 }, (_, i) => `a {"a":${i + 1}} x`).join('\n');
  vi.restoreAllMocks();
  expect(await told(log, { parser })).toContain('(4100 events)');
});
