import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readRun } from '../../../../../src/topics/rollback-recovery/format/read.js';
import { formatRun } from '../../../../../src/topics/rollback-recovery/format/write.js';
import { draws, law, slowLaw } from '../../../../law.js';

const TRACE = '1234567812345678000000ffeeddccbb';

function service(name: string, span: object) {
  const times = { startTimeUnixNano: '10', endTimeUnixNano: '20' };
  return {
    resource: { attributes: [{ key: 'service.name', value: { stringValue: name } }] },
    scopeSpans: [{ spans: [{ traceId: TRACE, name: 'a } { "b"', ...times, ...span }] }],
  };
}
const client = (span = {}) => service('web', { spanId: 'a1', kind: 3, ...span });
const server = (span = {}) => service('db', { spanId: 'b1', parentSpanId: 'a1', kind: 2, ...span });
const otlp = (...resourceSpans: object[]) => JSON.stringify({ resourceSpans });

async function read(text: string) {
  const result = await readRun([Buffer.from(text)]);
  return result.kind === 'run' ? formatRun(result.run, result.names).slice(15) : result.diagnostic;
}
const ANSWERED = 'p0 web: m1! m2?\np1 db: m1? m2!\n';

describe.each([
  'rpc.status_code',
  'rpc.response.status_code',
  'rpc.grpc.status_code',
  'rpc.connect_rpc.error_code',
])('a failed RPC span with its status in the attribute %s', (key) => {
  const failing = (stringValue: string) =>
    otlp(client({ status: { code: 2 }, attributes: [{ key, value: { stringValue } }] }), server());

  test.each(['NOT_FOUND', 'not_found', '5', '-32602'])(
    'is read as a request and a response if the status is %s',
    async (status) => {
      expect(await read(failing(status))).toBe(ANSWERED);
    },
  );

  test.each(['DEADLINE_EXCEEDED', 'canceled', 'UNAVAILABLE', '4'])(
    'is read as a request without a response if the status is %s',
    async (status) => {
      expect(await read(failing(status))).toBe('p0 web: m1!\np1 db: m1?\n');
    },
  );
});

describe('a trace id truncated to 64 bits', () => {
  const spellings = ['000000ffeeddccbb', 'ffeeddccbb', '0000000000000000000000FFEEDDCCBB'];

  law([fc.constantFrom(TRACE, ...spellings), fc.constantFrom(TRACE, ...spellings)])(
    'matches the same id in any other spelling',
    async (one, other) => {
      expect(await read(otlp(client({ traceId: one }), server({ traceId: other })))).toBe(ANSWERED);
    },
  );

  test('is not confused with a full id that differs in the high bits', async () => {
    const traceId = `9${TRACE.slice(1)}`;
    expect(await read(otlp(client(), server({ traceId })))).toBe('p0 web: .\np1 db: .\n');
    const ambiguous = otlp(client(), client({ traceId }), server({ traceId: spellings[0] }));
    expect(await read(ambiguous)).toBe('p0 web: . .\np1 db: .\n');
  });

  test('matches the full id if a Zipkin client and server share a span id', async () => {
    const span = (serviceName: string, kind: string, traceId: string) => ({
      ...{ traceId, id: 'a1', kind, timestamp: 1, duration: 5 },
      localEndpoint: { serviceName },
    });
    const spans = [span('web', 'CLIENT', TRACE), span('db', 'SERVER', TRACE.slice(16))];
    expect(await read(JSON.stringify(spans))).toBe(ANSWERED);
  });
});

describe("Java's logging-otlp output", () => {
  const prefixes = ['', 'INFO: ', '[otel.javaagent 10:00:00:567] [worker-1] INFO {é} Exporter - '];

  slowLaw(
    [
      fc.constantFrom(...prefixes),
      fc.constantFrom('', ' ', '\n', '\r\n', '\nStarted in 2 s\n'),
      fc.constantFrom(0, 2),
    ],
    { numRuns: draws(100) },
  )('is read with any prefix, separator and indentation', async (prefix, separator, indent) => {
    const [first, second] = [client(), server()].map((it) =>
      JSON.stringify(it, null, prefix ? 0 : indent),
    );
    const between = separator + (separator.includes('\n') ? prefix : '');
    expect(await read(`${prefix}${first}${between}${second}\n`)).toBe(ANSWERED);
  });

  test('reports the column of an error in a later document on the same line', async () => {
    const documents = [client(), client(), server({ name: 77 })].map((it) => JSON.stringify(it));
    const text = `INFO: ${documents.join('')}`;
    expect(await read(text)).toMatchObject({
      code: 'format.schema',
      at: { line: 1, column: text.indexOf('77') + 1 },
    });
  });
});

test.each([
  ['debug exporter', 'Starting\n2024-01-01T00:00:00Z\tinfo\tResourceSpans #0\n\t{"kind": "x"}\n'],
  ['Java', `INFO 'GET /' : ${TRACE} 00000000000000a1 SERVER [tracer: app:] {}\n`],
  ['.NET', `Activity.TraceId:            ${TRACE}\n`],
])('plain-text spans (%s) are rejected with the list of supported formats', async (name, text) => {
  expect(await read(text)).toMatchObject({
    message: expect.stringContaining(name),
    hint: expect.stringContaining('supported span formats: OTLP JSON'),
  });
});
