import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { LogOptions } from '../../../../../src/topics/rollback-recovery/format/log/read-log.js';
import { readRun } from '../../../../../src/topics/rollback-recovery/format/read.js';
import { SpansReader } from '../../../../../src/topics/rollback-recovery/format/spans/read-spans.js';
import { formatRun } from '../../../../../src/topics/rollback-recovery/format/write.js';
import { draws, law } from '../../../../law.js';
import {
  codesWithoutRow,
  found,
  type RejectionCase,
  testMessages,
  testRejections,
} from '../../../../refusals.js';
import { wordsOn } from '../run-in.js';

const FILES = fileURLToPath(new URL('files/', import.meta.url));

async function answer(text: string | Uint8Array, log?: LogOptions) {
  const result = await readRun([Buffer.from(text)], log);
  return result.kind === 'run'
    ? { run: formatRun(result.run, result.names).slice(15), notes: result.notes }
    : found(result.diagnostic);
}

/** web calls shop, shop saves a checkpoint and calls bank; their clocks are hours apart. */
const STORY = {
  run: 'p0 web: m1! m2?\np1 shop: m1? [] m3! m4? m2!\np2 bank: m3? [] . m4!\n',
  notes: [
    'read spans from 3 processes, with 4 messages',
    'found 2 checkpoint events: "checkpoint written"',
  ],
};

test.each(['opentelemetry.json', 'collector.jsonl', 'jaeger.json'])(
  'the requests and responses in %s are read as messages',
  async (file) => {
    expect(await answer(readFileSync(FILES + file))).toEqual(STORY);
  },
);

law([fc.constantFrom('opentelemetry.json', 'collector.jsonl'), fc.integer({ min: 1, max: 5000 })], {
  numRuns: draws(100),
})('a trace export can be read in chunks of any size', async (file, size) => {
  const bytes = readFileSync(FILES + file);
  const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) =>
    bytes.subarray(i * size, (i + 1) * size),
  );
  expect(await readRun(chunks)).toMatchObject({ kind: 'run', notes: STORY.notes });
});

interface Fields {
  readonly parent?: string;
  readonly process?: string;
  readonly tags?: Readonly<Record<string, unknown>>;
  readonly start?: number;
  readonly duration?: number;
}

function span(spanID: string, kind: string, fields: Fields = {}) {
  const { parent, process = 'p1', tags = {}, start = 10, duration = 5 } = fields;
  return {
    spanID,
    operationName: spanID,
    references: parent === undefined ? [] : [{ refType: 'CHILD_OF', spanID: parent }],
    startTime: start,
    duration,
    processID: process,
    tags: Object.entries({ 'span.kind': kind, ...tags }).map(([key, value]) => ({ key, value })),
  };
}

/** What tells the processes of a service apart, the surest last. */
const TAGS = ['hostname', 'host.name', 'k8s.pod.name', 'service.instance.id'];
const marks = (...names: readonly string[]) => names.map((value, i) => ({ key: TAGS[i], value }));
const PROCESSES = {
  p1: { serviceName: 'a', tags: marks('x') },
  p2: { serviceName: 'b', tags: marks('x') },
  p3: { serviceName: 'b', tags: marks('y') },
};

const trace = (...spans: readonly object[]) => JSON.stringify({ spans, processes: PROCESSES });

describe('a client', () => {
  const call = (tags: Readonly<Record<string, unknown>>) =>
    trace(
      span('call', 'client', { tags }),
      span('work', 'server', { parent: 'call', process: 'p2' }),
    );

  test.each([{ error: true }, { 'otel.status_code': 'ERROR' }])(
    'that gives up gets no response: %o',
    async (tags) => {
      expect(await answer(call(tags))).toMatchObject({ run: 'p0 a: m1!\np1 b: m1?\n' });
    },
  );

  test('that gets an error from the server has a response', async () => {
    const run = 'p0 a: m1! m2?\np1 b: m1? m2!\n';
    expect(await answer(call({ error: true, 'http.status_code': 500 }))).toMatchObject({ run });
  });
});

test('a message through a broker has no response, even within one service', async () => {
  const text = trace(
    span('put', 'producer', { process: 'p2' }),
    span('take', 'consumer', { parent: 'put', process: 'p3' }),
    span('late', 'consumer', { parent: 'unknown', process: 'p3', start: 20 }),
  );
  expect(await answer(text)).toEqual({
    run: 'p0 b x: m1!\np1 b y: m1? .\n',
    notes: [
      'read spans from 2 processes, with 1 message',
      'no checkpoint events found',
      '1 parent or linked span is not in the export',
    ],
  });
});

law([fc.array(fc.nat(1e12), { minLength: 3, maxLength: 3 })], { numRuns: draws(100) })(
  'the clocks of different services need not agree',
  async (shifts) => {
    const json = JSON.parse(readFileSync(`${FILES}jaeger.json`, 'utf8'));
    for (const it of json.data[0].spans) {
      const shift = shifts[Number(it.processID.slice(1)) - 1]!;
      it.startTime += shift;
      for (const log of it.logs) log.timestamp += shift;
    }
    expect(await answer(JSON.stringify(json))).toEqual(STORY);
  },
);

/** Some traces of calls from one service to another: for each call the ids of its two spans. */
const traces = fc.array(
  fc.uniqueArray(fc.nat(9), { minLength: 2, maxLength: 10 }).map((ids) => ids.map(String)),
  { minLength: 2, maxLength: 5 },
);

law([traces], { numRuns: draws(100) })(
  'span ids may be reused in different traces',
  async (traces) => {
    const exported = (idOf: (trace: number, id: string) => string) =>
      trace(...traces.flatMap((ids, t) => callsOf(t, ids, (id) => idOf(t, id))));
    const reused = await answer(exported((_, id) => id));
    expect(reused).toEqual(await answer(exported((t, id) => `${t} ${id}`)));
  },
);

/** The spans of a trace: a client and its server in turn. Every third one is a checkpoint. */
function callsOf(number: number, ids: readonly string[], idOf: (id: string) => string) {
  const traceID = `t${number}`;
  return ids.map((id, i) => {
    const [kind, process] = i % 2 === 0 ? ['client', 'p1'] : ['server', 'p2'];
    const references = i % 2 === 0 ? [] : [{ traceID, spanID: idOf(ids[i - 1]!) }];
    const operationName = i % 3 === 0 ? 'checkpoint' : 'call';
    const timed = span(idOf(id), kind!, { start: 100 * number + 10 * i, process: process! });
    return { ...timed, traceID, references, operationName };
  });
}

/**
 * Writes a part of an export of OpenTelemetry in another way that means the same: the letters of
 * ids, numbers as strings, kinds by name, null for a field that is left out, unknown fields.
 */
function respelled(value: unknown, choose: () => boolean): unknown {
  if (Array.isArray(value)) return value.map((it) => respelled(it, choose));
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([key, field]) => {
    if (!choose()) return [key, respelled(field, choose)];
    if (/^(trace|span|parentSpan)Id$/.test(key)) return [key, field.toUpperCase()];
    if (key === 'kind') return [key, KIND_NAMES[field] ?? field];
    if (isEmpty(field)) return [key, null];
    return [key, respelled(field, choose)];
  });
  const known = Object.fromEntries(fields);
  return choose() ? { ...known, aFieldOfTheFuture: [{ spanId: 5 }] } : known;
}

const KIND_NAMES = ['UNSPECIFIED', 'INTERNAL', 'SERVER', 'CLIENT'].map((it) => `SPAN_KIND_${it}`);

function isEmpty(field: unknown): boolean {
  return field === '' || (typeof field === 'object' && Object.keys(field ?? {}).length === 0);
}

law([fc.infiniteStream(fc.boolean())], { numRuns: draws(100) })(
  'an export parses to the same run in every encoding that OpenTelemetry allows',
  async (choices) => {
    const json = JSON.parse(readFileSync(`${FILES}opentelemetry.json`, 'utf8'));
    const text = JSON.stringify(respelled(json, () => choices.next().value));
    expect(await answer(text)).toEqual(STORY);
  },
);

/** A span of OpenTelemetry from 1 to 9 ns, in a service. */
function otlpSpan(spanId: string, fields: object, service?: string) {
  const key = 'service.name';
  const resource = service && { attributes: [{ key, value: { stringValue: service } }] };
  const span = { spanId, startTimeUnixNano: 1, endTimeUnixNano: 9, ...fields };
  return { ...(resource && { resource }), scopeSpans: [{ spans: [span] }] };
}

const otlp = (...resourceSpans: readonly object[]) => JSON.stringify({ resourceSpans });

/** A call from one service to another, with this status of the client. */
const calling = (status: object, attributes: readonly object[] = []) =>
  otlp(
    otlpSpan('call', { kind: 'SPAN_KIND_CLIENT', status, attributes }, 'a'),
    otlpSpan('work', { kind: 'SPAN_KIND_SERVER', parentSpanId: 'call' }, 'b'),
  );
const grpc = (code: number) => [{ key: 'rpc.grpc.status_code', value: { intValue: code } }];

/** A process without a name or a tag, and one with several texts for an event. */
const SPARSE = {
  spans: [
    { spanID: '1', startTime: 1, duration: 2, processID: 'p1' },
    { spanID: '2', references: null, startTime: 5, duration: 2, tags: null, processID: 'p2' },
    {
      spanID: '3',
      operationName: 'call',
      startTime: 10,
      duration: 9,
      logs: [
        { timestamp: 12, fields: [{ key: 'message', value: 'checkpoint saved' }] },
        { timestamp: 11, fields: [{ key: 'event', value: 'checkpoint taken' }] },
        { timestamp: 13, fields: [{ key: 'event', value: 'cache miss' }] },
        { timestamp: 14 },
      ],
      processID: 'p2',
    },
  ],
  processes: { p2: { serviceName: 'shop', tags: null } },
};

/** The file of words has the run and the notes of each. */
const EXPORTS: readonly (readonly [what: string, text: string, log?: LogOptions])[] = [
  ['Jaeger, with everything left out that may be', JSON.stringify(SPARSE)],
  ['Jaeger, where what has no name is a checkpoint', JSON.stringify(SPARSE), { checkpoint: /^$/ }],
  [
    'two spans that begin at once and both send: that of the cause is first',
    trace(
      span('x', 'consumer', { parent: 'effect', process: 'p2' }),
      span('y', 'consumer', { parent: 'cause', process: 'p2', start: 11 }),
      span('cause', 'producer'),
      span('effect', 'producer', { parent: 'cause' }),
    ),
  ],
  [
    'a service of which one process has no name of its own',
    JSON.stringify({
      spans: [span('1', 'internal'), span('2', 'internal', { process: 'p2' })],
      processes: { p1: { serviceName: 'a' }, p2: { serviceName: 'a', tags: marks('x') } },
    }),
  ],
  [
    'the processes of a service have the name that is the surest',
    JSON.stringify({
      spans: ['1', '2', '3', '4', '5', '6'].map((process) =>
        span(process, 'internal', { process }),
      ),
      processes: {
        1: { serviceName: 'a', tags: marks('x', 'y', 'z', '1') },
        2: { serviceName: 'a', tags: marks('x', 'y', 'z', '2') },
        3: { serviceName: 'b', tags: marks('x', 'y', '3') },
        4: { serviceName: 'b', tags: marks('x', 'y', '4') },
        5: { serviceName: 'c', tags: marks('x', '5') },
        6: { serviceName: 'c', tags: marks('x', '6') },
      },
    }),
  ],
  [
    'OpenTelemetry, with everything left out that may be',
    otlp({}, { scopeSpans: [{}] }, otlpSpan('1', { events: [{ timeUnixNano: 2 }] })),
  ],
  [
    'OpenTelemetry, where what has no name is a checkpoint',
    otlp(otlpSpan('1', { events: [{ timeUnixNano: 2 }] })),
    { checkpoint: /^$/ },
  ],
  [
    'OpenTelemetry before 2022',
    otlp({
      instrumentationLibrarySpans: [
        {
          spans: [
            { spanId: '1', name: 'checkpoint', startTimeUnixNano: '1', endTimeUnixNano: '2' },
          ],
        },
      ],
    }),
  ],
  [
    'a link to a span of another service, and two to spans that are not there',
    otlp(
      otlpSpan('put', { kind: 'SPAN_KIND_PRODUCER' }, 'a'),
      otlpSpan('take', { kind: 99, links: ['put', 'x', 'y'].map((spanId) => ({ spanId })) }, 'b'),
    ),
  ],
  ['a call that ends well', calling({ code: 1 })],
  ['a call without an answer', calling({ code: 2 })],
  ['a call without an answer, in words', calling({ code: 'STATUS_CODE_ERROR' })],
  ['a call by gRPC that the server refuses', calling({ code: 2 }, grpc(5))],
  ['a call by gRPC that takes too long', calling({ code: 2 }, grpc(4))],
  ['an export over several lines', JSON.stringify(SPARSE, null, 2)],
];

testMessages(
  'exports',
  EXPORTS.map(([what, text, log]) => [what, () => wordsOn(text, log)]),
);

const BACKWARDS = trace(
  span('call', 'client', { start: 10 }),
  span('work', 'server', { parent: 'call', process: 'p2', start: 10 }),
  span('back', 'client', { parent: 'work', process: 'p2', start: 11 }),
  span('more', 'server', { parent: 'back', start: 5, duration: 0 }),
);

const WRONG: readonly RejectionCase<string>[] = [
  ['an export without spans', '{"resourceSpans":[]}', 'spans.empty', '1:1'],
  [
    'a span without timestamps',
    '{"resourceSpans":[{"scopeSpans":[{"spans":[{"spanId":"1"}]}]}]}',
    'format.schema',
    '1:44 #/resourceSpans/0/scopeSpans/0/spans/0',
  ],
  [
    'a line that ends too early',
    '{"resourceSpans":[]}\n{"resourceSpans":[',
    'format.syntax',
    '2:19',
  ],
  ['a response before its request', BACKWARDS, 'run.cycle', '1:531 #/spans/3'],
  [
    'a response before its request, in the second trace',
    JSON.stringify({ data: [{ spans: [], processes: {} }, JSON.parse(BACKWARDS)] }),
    'run.cycle',
    '1:568 #/data/1/spans/3',
  ],
  [
    'a response before its request, in OpenTelemetry',
    otlp(
      otlpSpan('call', { kind: 3 }),
      otlpSpan('work', { kind: 2, parentSpanId: 'call' }, 'b'),
      otlpSpan('back', { kind: 3, parentSpanId: 'work', startTimeUnixNano: 2 }, 'b'),
      otlpSpan('more', { kind: 2, parentSpanId: 'back', startTimeUnixNano: 0 }),
    ),
    'run.cycle',
    '1:540 #/resourceSpans/3/scopeSpans/0/spans/0',
  ],
  [
    'a trace without processes',
    '{"data":[{"spans":[{"spanID":"1"}]}]}',
    'format.schema',
    '1:10 #/data/0',
  ],
];

testRejections('in an export', WRONG, async (text) => {
  const result = await readRun([Buffer.from(text)]);
  return result.kind === 'run' ? undefined : found(result.diagnostic);
});

test('exceeding the span limit is reported at the first span over the limit', () => {
  const reader = new SpansReader(undefined, { spans: 2, events: 10 });
  const line = Buffer.from(`${otlp(otlpSpan('1', {}))}\n`);
  expect([reader.write(line), reader.write(line)]).toEqual([undefined, undefined]);
  expect(reader.write(line)).toMatchObject({
    diagnostic: { code: 'spans.too-large', at: { line: 3, column: 1 } },
  });
});

/** Exports with every field that is read, and nothing that may have any type. */
const FULL = {
  OpenTelemetry: JSON.parse(
    otlp(
      {},
      otlpSpan(
        '1',
        {
          parentSpanId: '2',
          name: 'x',
          kind: 1,
          attributes: [{ key: 'x', value: {} }],
          events: [{ name: 'x', timeUnixNano: '2' }],
          links: [{ spanId: '3' }],
          status: {},
        },
        'a',
      ),
    ).replace('{"stringValue":"a"}', '{}'),
  ),
  Jaeger: {
    data: [
      { spans: [span('0', 'internal')], processes: {} },
      {
        spans: [
          {
            spanID: '1',
            operationName: 'x',
            references: [{ spanID: '2' }],
            startTime: 1,
            duration: 1,
            tags: [{ key: 'x' }],
            logs: [{ timestamp: 1, fields: [{ key: 'x' }] }],
            processID: 'p1',
          },
        ],
        processes: { p1: { serviceName: 'a', tags: [{ key: 'x' }] } },
      },
    ],
  },
};

test.each(Object.entries(FULL))('a wrongly typed field is rejected: %s', async (_, full) => {
  expect(await readRun([Buffer.from(JSON.stringify(full))])).toMatchObject({ kind: 'run' });
  const [[key, [first, second]]] = Object.entries(full) as [[string, [object, object]]];
  for (const [slip, pointer] of slipsIn(second, `/${key}/1`)) {
    const result = await readRun([Buffer.from(JSON.stringify({ [key]: [first, slip] }))]);
    expect(result).toMatchObject({ diagnostic: { code: 'format.schema', at: { pointer } } });
  }
});

/** A value with one part replaced by a fraction, and where that is. */
function* slipsIn(part: object, pointer: string): Generator<readonly [slip: object, at: string]> {
  for (const [key, value] of Object.entries(part)) {
    const within = (slip: unknown) =>
      Array.isArray(part) ? part.with(Number(key), slip) : { ...part, [key]: slip };
    const here = `${pointer}/${key}`;
    yield [within(0.5), here];
    if (typeof value === 'object')
      for (const [slip, at] of slipsIn(value, here)) yield [within(slip), at];
  }
}

test('every spans.* error code has a test case', () => {
  expect(
    codesWithoutRow(/^spans\./, ['spans.too-large', ...WRONG.map(([, , code]) => code)]),
  ).toEqual([]);
});

test('an export may have a key with a backslash', async () => {
  const exported = JSON.parse(readFileSync(`${FILES}jaeger.json`, 'utf8'));
  expect(await answer(JSON.stringify({ ...exported, 'C:\\logs': 1 }))).toEqual(STORY);
});
