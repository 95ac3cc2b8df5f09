import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Run } from '../../../../../src/model/events/run.js';
import { readRun } from '../../../../../src/topics/rollback-recovery/format/read.js';
import { formatRun } from '../../../../../src/topics/rollback-recovery/format/write.js';
import { withCrashes } from '../../../../../src/topics/rollback-recovery/index.js';
import { recover } from '../../../../../src/topics/rollback-recovery/recovery.js';
import { draws, slowLaw } from '../../../../law.js';
import { aCase } from '../../runs.js';

interface Span {
  readonly service: string;
  readonly id: string;
  readonly start: number;
  readonly end?: number;
  readonly name?: string;
  readonly operation?: string;
  readonly parent?: string;
  readonly links?: readonly (string | undefined)[];
  readonly namespace?: string;
}

function attributesOf(values: Record<string, string | undefined>) {
  return Object.entries(values)
    .filter(([, stringValue]) => stringValue !== undefined)
    .map(([key, stringValue]) => ({ key, value: { stringValue } }));
}

/** One line of OTLP for each span. */
function otlp(spans: readonly Span[]): string {
  const lines = spans.map(({ service, namespace, id, start, end = start + 1, ...rest }) => {
    const span = {
      spanId: id,
      name: rest.name,
      parentSpanId: rest.parent,
      links: rest.links?.map((spanId) => ({ spanId })),
      startTimeUnixNano: start,
      endTimeUnixNano: end,
      attributes: attributesOf({ 'messaging.operation.type': rest.operation }),
    };
    const attributes = attributesOf({ 'service.name': service, 'service.namespace': namespace });
    return { resourceSpans: [{ resource: { attributes }, scopeSpans: [{ spans: [span] }] }] };
  });
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

async function read(text: string, checkpoint?: RegExp) {
  const result = await readRun([Buffer.from(text)], checkpoint && { checkpoint });
  if (result.kind !== 'run') throw new Error(result.diagnostic.message);
  return result;
}

async function linesOf(text: string, checkpoint?: RegExp) {
  const { run, names } = await read(text, checkpoint);
  return formatRun(run, names).trim().split('\n').slice(1);
}

/** Each message is created at the start of the run, and each poll waits from then on. */
function spansOf({ events }: Run): Span[] {
  return events.flatMap((log, process) => {
    const service = `s${process}`;
    const spans = log.flatMap((event, index): Span[] => {
      const time = 100 + 10 * index;
      const span = { service, id: `${service}.${index}`, start: time };
      if (event.kind === 'checkpoint') return [{ ...span, name: 'checkpoint' }];
      if (!('message' in event)) return [];

      const links = [`m${event.message}`];
      if (event.kind === 'receive')
        return [{ ...span, start: 0, end: time, operation: 'receive', links }];
      const creation = { service, id: `m${event.message}`, start: 0, operation: 'create' };
      return [creation, { ...span, operation: 'publish', links }];
    });
    return [{ service, id: service, start: 0 }, ...spans];
  });
}

/** For each process, the number of the state that it is rolled back to. */
function lineOf(run: Run, crashed: readonly number[]) {
  return recover(withCrashes(run, crashed)).line;
}

const COMPUTE = { kind: 'compute' } as const;

const withRecords = aCase.chain((drawn) => {
  const spans = spansOf(drawn.run);
  return fc
    .subarray(spans)
    .map((repeated) => [...spans, ...repeated])
    .chain((all) => fc.shuffledSubarray(all, { minLength: all.length }))
    .map((records) => ({ ...drawn, records }));
});

slowLaw([withRecords], { numRuns: draws(1500) })(
  'spans in any order, with any repeats, have the recovery line of their run',
  async ({ run, crashed, records }) => {
    const { run: readBack, names } = await read(otlp(records));
    const numberOf = (process: number) => names.indexOf(`s${process}`);
    const line = lineOf(readBack, crashed.map(numberOf));
    // In the export, each process starts with a span of its own.
    const events = run.events.map((log) => [COMPUTE, ...log.filter(({ kind }) => kind !== 'init')]);
    const messages = run.messages.map((message) => ({ ...message, control: false }));
    const expected = lineOf({ events, messages }, crashed);
    expect(events.map((_, process) => line[numberOf(process)])).toEqual(expected);
    const receipts = run.events.flat().filter(({ kind }) => kind === 'receive');
    expect(readBack.messages).toHaveLength(receipts.length);
  },
);

describe('a message through a broker', () => {
  const put = { service: 'a', id: 'put', start: 1, operation: 'publish' };
  const poll = { service: 'b', id: 'poll', start: 1, end: 9, operation: 'receive', links: ['put'] };
  const work = { service: 'b', id: 'work', operation: 'process', parent: 'poll', links: ['put'] };
  const checkpoint = { service: 'b', id: 'save', start: 5, name: 'checkpoint' };

  test('arrives once, however many operations link to it', async () => {
    const settle = { ...work, id: 'ack', start: 20, operation: 'settle' };
    const spans = [put, poll, checkpoint, { ...work, start: 10 }, settle];
    expect(await linesOf(otlp(spans))).toEqual(['p0 a: m1!', 'p1 b: [] m1? . .']);
  });

  test('has arrived when it is processed, even if its poll goes on', async () => {
    const spans = [put, poll, checkpoint, { ...work, start: 3 }];
    expect(await linesOf(otlp(spans))).toEqual(['p0 a: m1!', 'p1 b: m1? . []']);
  });

  test('may be both parent and link, next to a link without an id', async () => {
    const spans = [put, { ...work, start: 3, parent: 'put', links: ['put', undefined] }];
    expect(await linesOf(otlp(spans))).toEqual(['p0 a: m1!', 'p1 b: m1?']);
  });
});

test('a span that passes a message on receives it first, in either order of records', async () => {
  const first = { service: 'a', id: 'a', start: 1 };
  const relay = { service: 'b', id: 'b', start: 1, parent: 'a' };
  const last = { service: 'c', id: 'c', start: 1, parent: 'b' };
  expect(await linesOf(otlp([last, relay, first]))).toContainEqual(
    expect.stringMatching(/b: m\d\? m\d!$/),
  );
});

test('a namespace is named only if it tells two services apart', async () => {
  const spans = [
    { service: 'api', namespace: 'shop', id: '1', start: 1 },
    { service: 'api', namespace: 'staff', id: '2', start: 1 },
    { service: 'mail', namespace: 'staff', id: '3', start: 1 },
  ];
  expect((await read(otlp(spans))).names).toEqual(['shop/api', 'staff/api', 'mail']);
});

describe('in Zipkin', () => {
  const record = (id: string, serviceName: string, fields: object, port?: number) => ({
    traceId: '1',
    id,
    localEndpoint: { serviceName, ipv4: '192.0.2.1', port },
    ...fields,
  });

  test.each([
    [
      [8001, 8002],
      ['api 192.0.2.1:8001', 'api 192.0.2.1:8002'],
    ],
    [[8001, undefined], ['api']],
  ])('the ports %j are the processes %j', async (ports, names) => {
    const records = ports.map((port, i) => record(String(i), 'api', { timestamp: 1 }, port));
    expect((await read(JSON.stringify(records))).names).toEqual(names);
  });

  const parts = [
    record('1', 'web', { kind: 'CLIENT', timestamp: 10 }),
    record('1', 'web', { duration: 9 }),
    record('1', 'web', { annotations: [{ timestamp: 12, value: 'checkpoint' }] }),
    record('1', 'web', { annotations: [{ timestamp: 12, value: 'checkpoint' }] }),
    record('1', 'shop', { kind: 'SERVER', timestamp: 10, duration: 1 }),
  ];

  slowLaw([fc.shuffledSubarray(parts, { minLength: parts.length }), fc.boolean()])(
    'the parts of a span add up in any order, including a late error',
    async (records, hasFailed) => {
      const late = hasFailed ? [{ traceId: '1', id: '1', tags: { error: 'timeout' } }] : [];
      expect(await linesOf(JSON.stringify([...late, ...records]), /checkpoint/)).toContainEqual(
        expect.stringMatching(hasFailed ? /web: m1! \[\]$/ : /web: m1! \[\] m2\?$/),
      );
    },
  );
});
