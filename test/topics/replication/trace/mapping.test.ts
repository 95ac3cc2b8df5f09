import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkTrace, readTraceHeader } from '../../../../src/topics/replication/trace/check.js';
import type { TraceEvent, TraceHeader } from '../../../../src/topics/replication/trace/event.js';
import { EVENT_FIELDS } from '../../../../src/topics/replication/trace/paxos/shapes.js';
import { ROOT } from '../../../folder.js';
import { draws, slowLaw, slowTest } from '../../../law.js';
import { ndjson, paxos } from './log.js';
import { type Recorded, recorded } from './recorded.js';

const EXAMPLE = join(ROOT, 'examples/paxos/');

const result = await readTraceHeader([await readFile(`${EXAMPLE}header.json`)]);
if (result.kind === 'invalid') throw new Error(result.diagnostic.message);
const { header } = result;

const check = (header: TraceHeader, ...lines: readonly object[]) =>
  checkTrace(ndjson(lines), header);

slowTest('the example program’s custom log is accepted through its mapping', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [`${EXAMPLE}paxos.mjs`]);
  expect(await checkTrace([Buffer.from(stdout)], header)).toMatchObject({
    kind: 'accepted',
    summary: { servers: 3, chosen: 20 },
    passedOver: 0,
  });
});

const round = { n: 1, by: 'n1' };

test('a diagnostic points at the field in the original log', async () => {
  const accepted = { node: 'n1', msg: 'accepted', round, index: 1, command: 'x' };
  const verdict = await check(header, accepted);
  expect(verdict).toMatchObject({
    kind: 'rejected',
    diagnostic: { code: 'trace.propose-without-quorum', at: { line: 1, pointer: '/round/n' } },
  });
});

test('a command may be any JSON value, and a server name may be a number', async () => {
  const mapping = { fields: { ballot: '{term}.{server}' } };
  const servers = { servers: ['1'], mapping };
  const value = { put: ['x', 5] };
  const lines = ['promise', 'accept', 'chosen'].map((event) => ({
    event,
    server: 1,
    term: 1,
    slot: 1,
    value,
  }));
  expect(await check(servers, ...lines)).toMatchObject({
    kind: 'accepted',
    summary: { chosen: 1 },
  });
});

test('a promise’s list of slots may be mapped from a log field with a single slot', async () => {
  const lines = [6, 3].map((ballot, i) => ({ event: 'promise', server: 'a', ballot, seq: i + 1 }));
  const mapping = { fields: { slots: 'seq' } };
  expect(await check({ servers: ['a'], mapping }, ...lines)).toMatchObject({ kind: 'accepted' });
});

const KINDS = Object.keys(EVENT_FIELDS) as readonly TraceEvent['event'][];

/** What a log may call an event, or a line that is none: also what every object inherits. */
const WORDS = [...KINDS, 'constructor', 'toString', '__proto__', 'valueOf', 'listening', '', '7'];

/** Without crashes and executions, what is left of a right trace is right. */
const TOLD: readonly string[] = ['prepare', 'promise', 'propose', 'accept', 'chosen'];

/** The same with the fields of every object in another order. */
function reversed(data: unknown): unknown {
  if (typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data)) return data.map(reversed);
  return Object.fromEntries(
    Object.entries(data)
      .reverse()
      .map(([key, value]) => [key, reversed(value)]),
  );
}

/** A trace as a log in words of its own, with lines that tell no event, and commands as data. */
function retold({ header, events }: Recorded, words: readonly string[]) {
  const names = new Map(KINDS.map((kind, i) => [kind, words[i]!]));
  const lines = events.flatMap((event, i) => {
    const { event: kind, ...fields } = event;
    const line = {
      msg: names.get(kind),
      ...fields,
      ...('value' in event && event.value !== null
        ? { value: { op: event.value, to: { x: 1, y: [{ a: 2, b: 3 }] } } }
        : {}),
      ...('accepted' in event ? { accepted: event.accepted.map(withData) } : {}),
    };
    const other = { msg: words[KINDS.length + (i % (words.length - KINDS.length))], server: 'p0' };
    return [i % 2 === 0 ? line : reversed(line), other];
  });
  const mapping = {
    event: 'msg',
    events: Object.fromEntries([...names].map(([kind, word]) => [word, kind])),
  };
  return { header: { ...header, mapping }, log: ndjson(lines as object[]) };
}

function withData<T extends { readonly value: unknown }>(it: T): object {
  const { value, ...rest } = it;
  return {
    value: value === null ? null : { to: { y: [{ b: 3, a: 2 }], x: 1 }, op: value },
    ...rest,
  };
}

slowLaw([recorded, fc.shuffledSubarray(WORDS, { minLength: WORDS.length })], {
  numRuns: draws(200),
  endOnFailure: true,
})(
  'a log with custom event names gets the same verdict as in sameview’s own format',
  async (trace, words) => {
    const events = trace.events.filter(({ event }) => TOLD.includes(event));
    fc.pre(events.length > 0);
    const { header, log } = retold({ ...trace, events }, words);
    const { summary } = (await check(trace.header, ...events)) as { summary?: object };
    expect(await checkTrace([Buffer.from(log)], header)).toMatchObject({
      kind: 'accepted',
      passedOver: events.length,
      summary,
    });
  },
);

describe('a command', () => {
  const mapping = { fields: { value: 'command' } };
  const common = { server: 'a', ballot: 0, slot: 1 };
  const told = (...commands: readonly unknown[]) =>
    check(
      { servers: ['a'], mapping },
      ...commands.flatMap((command, i) => [
        { event: 'accept', ...common, slot: i + 1, command },
        { event: 'execute', ...common, slot: i + 1, command },
      ]),
    );

  test('with a client and a sequence number is a request, whatever else it has', async () => {
    const command = { client: 7, sequence: 1, op: 'add' };
    expect(await told({ client: 'a', sequence: 1 }, command)).toMatchObject({ kind: 'accepted' });
    expect(await told(command, command)).toMatchObject({
      diagnostic: { code: 'trace.request-executed-twice' },
    });
  });

  test('may repeat if its client and sequence fields cannot identify a request', async () => {
    const command = { client: null, sequence: 'first' };
    expect(await told(command, command)).toMatchObject({ kind: 'accepted' });
  });

  test('that is nested too deeply is rejected', async () => {
    const command = '['.repeat(1e5) + ']'.repeat(1e5);
    const line = `{"event":"accept","server":"a","ballot":0,"slot":1,"command":${command}}`;
    expect(await checkTrace([Buffer.from(line)], { servers: ['a'], mapping })).toMatchObject({
      diagnostic: { code: 'format.too-deep', at: { line: 1 } },
    });
  });
});

test('an event that the mapping does not list may use sameview’s own event name', async () => {
  const mapping = { events: { voted: 'accept' } } as const;
  const lines = [
    { event: 'promise', server: 'a', ballot: 1 },
    { event: 'promise', port: 7000 },
    { event: 'accept', server: 'a', ballot: 1, slot: 2, value: 'y' },
    { event: 'voted', server: 'a', ballot: 1, slot: 1, value: 'x' },
  ];
  expect(await check({ servers: ['a'], mapping }, ...lines)).toMatchObject({
    kind: 'accepted',
    summary: { events: 2, chosen: 1 },
    passedOver: 2,
  });
});

test('servers may be named after Object.prototype properties', async () => {
  const servers = ['constructor', '__proto__', 'toString'];
  const votes = servers.flatMap((server) => paxos(`${server} accept 0 1 x`));
  expect(await check({ servers }, ...votes.slice(2))).toMatchObject({ summary: { chosen: 0 } });
  expect(await check({ servers }, ...votes.slice(1))).toMatchObject({ summary: { chosen: 1 } });
});

describe('a log without any event is not accepted', () => {
  const mapping = { event: 'msg', events: { promised: 'promise' } } as const;
  test.each([
    ['it is empty', mapping, [], 'the log has no events'],
    [
      'the event names are in another field',
      mapping,
      [{ message: 'promised', host: 'a' }],
      'no line has the event field "msg"',
    ],
    [
      'the mapping lists other event names',
      mapping,
      [{ msg: 'voted' }, { msg: 'ready' }],
      'no events were found because the mapping does not list "voted" and "ready"',
    ],
  ])('if %s', async (_, own, lines, message) => {
    expect(await check({ servers: ['a'], mapping: own }, ...lines)).toMatchObject({
      kind: 'incomplete',
      diagnostic: { code: 'trace.unchecked', message },
    });
  });
});
