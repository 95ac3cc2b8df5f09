import { inspect } from 'node:util';
import { Ajv2020 } from 'ajv/dist/2020.js';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { printedAsJson } from '../../../../../src/topics/rollback-recovery/format/spans/console.js';
import { EXPORTERS } from '../../../../../src/topics/rollback-recovery/format/spans/exporters.js';
import { draws, law, slowTest } from '../../../../law.js';
import { told } from '../run-in.js';

/** web calls shop, which saves a checkpoint a microsecond before it calls bank. */
const SPANS = [
  { id: 'a1', parent: undefined, service: 'web', kind: 'CLIENT', from: 1, to: 9, saves: [] },
  { id: 'a2', parent: 'a1', service: 'shop', kind: 'SERVER', from: 2, to: 8, saves: [3] },
  { id: 'a3', parent: 'a2', service: 'shop', kind: 'CLIENT', from: 4, to: 7, saves: [] },
  { id: 'a4', parent: 'a3', service: 'bank', kind: 'SERVER', from: 1, to: 2, saves: [] },
];
const RUN = 'p0 web: m1! m2?\np1 shop: m1? [] m3! m4? m2!\np2 bank: m3? m4!\n';

type Sample = Omit<(typeof SPANS)[number], 'parent'> & { parent: string | undefined };
const [name, traceId] = ['checkpoint', 'ff'];
const date = (time: number) => `2024-03-28T10:00:00.00000${time}+01:00`;

const resources = (it: Sample) => [
  {
    resource: { attributes: [{ key: 'service.name', value: { stringValue: it.service } }] },
    scopeSpans: [
      {
        spans: [
          {
            spanId: it.id,
            parentSpanId: it.parent ?? 'AAAAAAAAAAA=',
            kind: `SPAN_KIND_${it.kind}`,
            startTimeUnixNano: it.from,
            endTimeUnixNano: it.to,
            events: it.saves.map((timeUnixNano) => ({ name, timeUnixNano })),
          },
        ],
      },
    ],
  },
];

const zipkin = (it: Sample) => ({
  traceId,
  id: it.id,
  parentId: it.parent,
  kind: it.kind,
  timestamp: it.from,
  duration: it.to - it.from,
  localEndpoint: { serviceName: it.service },
  annotations: it.saves.map((timestamp) => ({ timestamp, value: name })),
});

const WRITERS: Readonly<Record<string, (it: Sample) => object>> = {
  Tempo: (it) => ({ batches: resources(it) }),
  'Tempo 2': (it) => ({ trace: { resourceSpans: resources(it) } }),
  'Jaeger 3': (it) => ({ result: { resourceSpans: resources(it) } }),
  Zipkin: zipkin,
  'Zipkin with shared ids': (it) => [
    zipkin({
      ...it,
      ...(it.id < 'a3' ? { id: 'a1', parent: undefined } : { id: 'a3', parent: 'a1' }),
    }),
  ],
  Python: (it) => ({
    name: '',
    context: { trace_id: '0xff', span_id: `0x${it.id}` },
    kind: `SpanKind.${it.kind}`,
    parent_id: it.parent ? `0x${it.parent}` : null,
    start_time: date(it.from),
    end_time: date(it.to),
    events: it.saves.map((time) => ({ name, timestamp: date(time) })),
    resource: { attributes: { 'service.name': it.service } },
  }),
  Go: (it) => ({
    Name: '',
    SpanContext: { TraceID: traceId, SpanID: it.id },
    Parent: { TraceID: traceId, SpanID: it.parent ?? '0'.repeat(16) },
    SpanKind: it.kind === 'SERVER' ? 2 : 3,
    StartTime: date(it.from),
    EndTime: date(it.to),
    Events: it.saves.map((time) => ({ Name: name, Time: date(time) })),
    Resource: [{ Key: 'service.name', Value: { Value: it.service } }],
  }),
  Node: (it) => ({
    resource: { attributes: { 'service.name': it.service } },
    traceId,
    parentSpanContext: it.parent && { traceId, spanId: it.parent },
    name: "it's {",
    id: it.id,
    kind: it.kind === 'SERVER' ? 1 : 2,
    timestamp: it.from,
    duration: it.to - it.from,
    attributes: { stack: 'a long line\n'.repeat(20), all: new Array(101).fill([[[]]]) },
    events: it.saves.map((time) => ({ name, time: [0, 1000 * time] })),
  }),
};

describe.each(Object.entries(WRITERS))('spans exported by %s', (exporter, write) => {
  const values = SPANS.map(write);
  const printed = values.map((it) =>
    exporter === 'Node' ? inspect(it, { depth: 3, colors: true }) : JSON.stringify(it, null, 2),
  );

  test('parse to the same run as JSON lines, as an array and pretty-printed', async () => {
    for (const parts of [
      values.map((it) => JSON.stringify(it)),
      [JSON.stringify(values)],
      printed,
    ]) {
      const answer = await told(parts.join('\n'));
      expect(answer).toContain(RUN);
      expect(answer).not.toMatch(/passed|not in the export/);
    }
  });

  test('are found among other log output, even if the last span is truncated', async () => {
    const log = ['[INFO] up', '{"level":"info"}', ...printed, printed[0]!.slice(0, 30)].join('\n');
    const last = printed.join('\n').split('\n').length + 3;
    expect(await told(log)).toContain(RUN);
    expect(await told(log)).toMatch(new RegExp(`line 1 .*line 2 .*line ${last} \\(cut off\\)`));
  });

  test('are found in interleaved container logs', async () => {
    const logs = [printed.slice(0, 3).join('\n'), `${'\n'.repeat(999)}${printed[3]}`];
    const [first, second] = logs.map((it) => it.split('\n'));
    const mixed = second!.slice(-first!.length).map((it, i) => `a-1 | ${first![i]}\nb-1 | ${it}`);
    expect(await told(mixed.join('\n'))).toContain(RUN);
  });

  const damage = fc.constantFrom(
    '',
    'null',
    '{"toString":0}',
    '[]',
    '1e99',
    '-1',
    '"x"',
    '\n{',
    '"',
  );
  law([fc.nat(), damage], { numRuns: draws(120) })(
    'never crash the reader',
    async (place, token) => {
      const tokens = printed.join('\n').split(/("[^"]*"|\d+|[{}[\]])/);
      const answer = await told(tokens.with(place % tokens.length, token).join(''));
      expect(answer).toMatch(/^sameview\/run|^\d+:\d+ /);
    },
  );
});

law([fc.string({ maxLength: 60 }), fc.integer()])('Node’s inspect output is parsed', (text, n) => {
  const value = { a: text, 'b.c': [n, true, null] };
  expect(JSON.parse(printedAsJson(inspect(value)))).toEqual(value);
});

test('a truncated line does not swallow the line after it', async () => {
  const lines = SPANS.map((it) => JSON.stringify(zipkin(it)));
  expect(await told(lines.toSpliced(1, 0, '{"traceId":"f').join('\n'))).toContain(RUN);
  expect(await told(lines.toSpliced(1, 0, '{"traceId":').join('\n'))).toContain('format.syntax');
});

test.each([0, 2])('a duplicate key is rejected, with an indent of %i', async (indent) => {
  const span = JSON.stringify({ ...zipkin(SPANS[0]!), name: '\\":' }, null, indent);
  expect(await told(`${span}\n${span.replace('"kind"', '"id"')}`)).toMatch(
    indent ? /^16:3 format.duplicate-key/ : /^2:27 format.duplicate-key/,
  );
});

test('a Zipkin call without a duration has no response message', async () => {
  const [call, work] = SPANS.map(zipkin);
  const spans = [{ ...call, duration: null }, work, { ...call, id: 'f', timestamp: null }];
  expect(await told(JSON.stringify(spans))).toMatch(/web: m1!\n.*1 span without timestamps/s);
});

test.each([
  ['{"traceEvents":[]}', 'Chrome or Perfetto'],
  ['[{"traceId":"1","id":"1","binaryAnnotations":[]}]', 'Zipkin v1'],
  ['{"hello":1}', 'another tool'],
])('the error for %s names the tool that probably wrote it', async (json, tool) => {
  expect(await told(json)).toContain(`a trace from ${tool}`);
});

slowTest('the schemas of all exporters are valid', () => {
  expect(new Ajv2020().validateSchema({ anyOf: EXPORTERS.map((it) => it.schema) })).toBe(true);
});
