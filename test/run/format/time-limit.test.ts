import { Script } from 'node:vm';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { LogOptions } from '../../../src/run/format/log/read-log.js';
import { told } from './run-in.js';

/** The limit is a 50th of the real one. */
beforeAll(() => {
  const run = Script.prototype.runInContext;
  vi.spyOn(Script.prototype, 'runInContext').mockImplementation(function (this: Script, on, how) {
    return run.call(this, on, { timeout: Math.ceil(how!.timeout! / 50) });
  });
});
afterAll(() => vi.restoreAllMocks());

const LOG = `a {"a":1} x\na {"a":2} ${'x'.repeat(32)}!\na {"a":3} x`;
const [parser, slow] = [/^(?<host>a) (?<clock>{.*}) (?<event>(x+)+)$/, /(x+)+y/];

test.each<[string, string, LogOptions, string]>([
  ['the parser', LOG, { parser }, '1:12'],
  ['the parser, behind prefixes', LOG.replace(/^/gm, 'a-1 | '), { parser }, '1:1'],
  ['the first line', `${parser.source}\n${LOG.slice(12)}`, {}, '1:1'],
  ['the separator', LOG, { separator: slow }, '1:1'],
  ['the one for checkpoints', LOG, { checkpoint: slow }, '1:1'],
  ['the one for crashes', LOG, { crash: slow }, '1:1'],
])('an expression that backtracks is stopped: %s', async (_, log, options, at) => {
  expect(await told(log, options)).toContain(`${at} log.expression: a regular expression takes`);
});

test('no event is lost between two slices of a search', async () => {
  const log = Array.from({ length: 4100 }, (_, i) => `a {"a":${i + 1}} x`).join('\n');
  vi.restoreAllMocks();
  expect(await told(log, { parser })).toContain('(4100 events)');
});
