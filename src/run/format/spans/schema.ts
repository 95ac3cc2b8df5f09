/** A field that may be left out, or null, which means the same. */
export type Optional<T> = T | null | undefined;

export const text = { type: 'string' } as const;
export const list = (items: object) => ({ type: 'array', items }) as const;
const nanoseconds = {
  anyOf: [
    { type: 'string', pattern: '^\\d{1,30}$' },
    { type: 'integer', minimum: 0 },
  ],
} as const;
export const microseconds = { type: 'integer', minimum: 0 } as const;

/**
 * An object with these fields, of which some are required. The others may be left out or null,
 * which means the same: OpenTelemetry says so, and Jaeger writes null for an empty list. Other
 * fields mean nothing.
 */
export function record(fields: Readonly<Record<string, object>>, ...required: readonly string[]) {
  const properties = Object.fromEntries(
    Object.entries(fields).map(([name, schema]) => [
      name,
      required.includes(name) ? schema : { anyOf: [schema, { type: 'null' }] },
    ]),
  );
  return { type: 'object', properties, required } as const;
}

const keyValues = list(record({ key: text, value: { type: 'object' } }));
const tags = list(record({ key: text }, 'key'));

const otlpSpan = record(
  {
    traceId: text,
    spanId: text,
    parentSpanId: text,
    name: text,
    kind: { anyOf: [{ type: 'integer' }, text] },
    startTimeUnixNano: nanoseconds,
    endTimeUnixNano: nanoseconds,
    attributes: keyValues,
    events: list(record({ name: text, timeUnixNano: nanoseconds }, 'timeUnixNano')),
    links: list(record({ traceId: text, spanId: text }, 'spanId')),
    status: { type: 'object' },
  },
  'spanId',
  'startTimeUnixNano',
  'endTimeUnixNano',
);

const scopes = list(record({ spans: list(otlpSpan) }));

const resources = list(
  record({
    resource: record({ attributes: keyValues }),
    scopeSpans: scopes,
    instrumentationLibrarySpans: scopes,
  }),
);

/** What the reader needs of an export of OpenTelemetry; everything else may be there. */
export const openTelemetrySchema = record({ resourceSpans: resources });
export const tempoSchema = record({ batches: resources });

const jaegerSpan = record(
  {
    traceID: text,
    spanID: text,
    operationName: text,
    references: list(record({ traceID: text, spanID: text }, 'spanID')),
    startTime: microseconds,
    duration: microseconds,
    tags,
    logs: list(record({ timestamp: microseconds, fields: tags }, 'timestamp')),
    processID: text,
  },
  'spanID',
  'startTime',
  'duration',
  'processID',
);

/** The same of a single trace of Jaeger. */
export const jaegerTraceSchema = record(
  {
    spans: list(jaegerSpan),
    processes: {
      type: 'object',
      additionalProperties: record({
        serviceName: text,
        tags,
      }),
    },
  },
  'spans',
  'processes',
);

/** The same of Jaeger: what its interface and its page export. */
export const jaegerSchema = record({ data: list(jaegerTraceSchema) }, 'data');
