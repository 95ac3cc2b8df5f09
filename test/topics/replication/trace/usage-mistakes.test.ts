import { expect, test } from 'vitest';
import { verifyTrace } from '../../../../src/topics/replication/trace/check.js';
import type { TraceHeader } from '../../../../src/topics/replication/trace/event.js';

const mapping = {
  parser: '^(?<server>[a-e]) (?<event>[a-z]+)(?<rest>.*)',
  fields: {
    term: 'rest.t',
    index: 'rest.i',
    candidate: 'rest.for',
    value: 'rest.cmd',
    voters: 'rest.voters',
  },
};
const FIVE = { servers: [...'abcde'] };

async function rejection(log: string, more: Partial<TraceHeader> = {}, mayReadAhead = true) {
  const header: TraceHeader = { protocol: 'raft', servers: [...'abc'], mapping, ...more };
  const verdict = await verifyTrace(log.replaceAll('; ', '\n'), { header, mayReadAhead });
  if (verdict.kind !== 'rejected') throw new Error(`the log is ${verdict.kind}`);
  return verdict;
}

const START = 'a recover; b recover; c recover';
const ELECT = 'b vote t=1 for=a; a lead t=1';
const store = (i: number, cmd: string) =>
  `a append i=${i} t=1 cmd=${cmd}; b append i=${i} t=1 cmd=${cmd}; a execute i=${i}`;
const RUN = `${ELECT}; ${store(1, 'x')}`;
const OTHER_RUN = `${ELECT}; ${store(1, 'y')}`;
const LONG = `${RUN}; ${store(2, 'y')}; ${store(3, 'z')}`;

test.each<[string, string, Partial<TraceHeader>?]>([
  ['d and e never appear', `${ELECT}; c vote t=1 for=a`, FIVE],
  ['c, d and e never appear', RUN, { ...FIVE, without: ['vote'] }],
  ['new cluster seems to start on line 6', `${RUN}; === RUN   TestNext; ${OTHER_RUN}`],
  ['all servers restart at line 6', `${RUN}; ${START}; ${OTHER_RUN}`],
  ['log a "recover" event', `${LONG}; a execute i=1`],
  ['log a "recover" event', `${RUN}; a vote t=2 for=b; a execute i=1`],
  ['"start":{"index":2,"term":1}', 'a append i=1 t=1 voters=a,b; a append i=2 t=1'],
  ['"start":{"index":1,"term":1}', 'a append i=1 t=1; b vote t=2 for=a; a lead t=2'],
  ['quote it', `${ELECT}; a append i=1 t=1 cmd=x; b append i=1 t=1 cmd=x from a`],
])('the hint points out a likely logging mistake: %s', async (hint, log, header) => {
  expect((await rejection(log, header)).diagnostic.hint).toContain(hint);
});

test.each<[string, string, Partial<TraceHeader>?]>([
  ['the other servers appear later', `${ELECT}; c recover; d recover; e recover`, FIVE],
  ['the votes are too few in any case', 'b recover; c recover; a lead t=1', FIVE],
  ['a server elects itself', 'a lead t=1'],
  ['one server restarts', `${RUN}; a recover; ${OTHER_RUN}`],
  ['the crashes are logged', `${RUN}; a crash; b crash; ${START}; ${OTHER_RUN}`],
  ['the terms go on after a restart', `${RUN}; ${START}; b vote t=2 for=c`],
  ['the banner comes first', `Test (3B): agreement; ${START}; ${RUN}; ${OTHER_RUN}`],
  ['an entry is executed twice in a row', `${RUN}; a execute i=1`],
  ['an entry in the middle is executed again', `${LONG}; a execute i=2`],
  ['restarts are logged', `${START}; ${LONG}; a execute i=1`],
  ['the leader of the first entry comes later', `c append i=1 t=1; ${ELECT}`],
  ['no leader is logged at all', 'c append i=1 t=1 cmd=x'],
  ['two commands differ', `${RUN}; c append i=1 t=1 cmd=y 5`],
])('the hint suggests no logging mistake if %s', async (_, log, header) => {
  const { code, hint } = (await rejection(log, header)).diagnostic;
  expect(code).toMatch(/^trace\./);
  expect(hint).not.toMatch(/appear|start|cluster|recover|quote/);
});

test('a live log gets a hint about missing servers only if it has start events', async () => {
  const hintOf = async (log: string) => (await rejection(log, FIVE, false)).diagnostic.hint;
  expect(await hintOf(`${START}; ${ELECT}`)).toContain('d and e did not start');
  expect(await hintOf(ELECT)).not.toContain('cluster');
});

test('reading past the first violation to improve the hint does not change the error', async () => {
  const log = `${ELECT}; some output; c vote t=1 for=a; c vote t=broken`;
  expect(await rejection(log, FIVE)).toEqual(await rejection(log, FIVE, false));
});
