import { Script } from 'node:vm';
import { afterEach, expect, test, vi } from 'vitest';
import { checkTrace } from '../../../../src/topics/replication/trace/check.js';
import { slowTest } from '../../../law.js';
import { outcome } from './log.js';

const parser = '^(?<server>(\\w+\\s?)+): (?<event>\\w+) (?<ballot>\\d+)';
const header = { servers: ['a'], mapping: { parser } };

afterEach(() => vi.restoreAllMocks());

slowTest.each([
  ['a: promise 3', '3 log.expression'],
  ['a: promise 1', '2 trace.promise-not-higher'],
])('a slow regex times out, but the earlier line "%s" is still checked', async (line, result) => {
  const run = Script.prototype.runInContext;
  vi.spyOn(Script.prototype, 'runInContext').mockImplementation(function (this: Script, on) {
    return run.call(this, on, { timeout: 500 });
  });
  expect(await outcome(`a: promise 2\n${line}\n${'x'.repeat(50)}!`, header)).toBe(result);
});

slowTest('no line is lost when a long log is parsed in batches', async () => {
  const log = Array.from({ length: 2100 }, (_, i) => `a: promise ${i + 1}`).join('\n');
  expect(await checkTrace(log, header)).toMatchObject({ summary: { events: 2100 } });
});

test('a line that fails to match only because of a look-alike character is an error', async () => {
  expect(await outcome('a: promise 1\na:\u00a0promise 2', header)).toBe('2 format.syntax');
  expect(await outcome('a: promise 1\nit’s “ready”', header)).toBe('accepted');
});
