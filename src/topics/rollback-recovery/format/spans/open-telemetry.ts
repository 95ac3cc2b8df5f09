import {
  anything,
  type Infer,
  list,
  type Optional,
  object,
  record,
  type SchemaOf,
  text,
} from './schema.js';
import {
  type Attributes,
  attributesFrom,
  causeId,
  factsOf,
  type PlaceInList,
  processOf,
  spanId,
  type TracedProcess,
  type TracedSpan,
} from './traced-span.js';

const numberOrName: SchemaOf<number | string> = { anyOf: [{ type: 'integer' }, text] };
const nanoseconds: SchemaOf<number | string> = {
  anyOf: [
    { type: 'string', pattern: '^\\d{1,30}$' },
    { type: 'integer', minimum: 0 },
  ],
};

/** A value has one field, which names its type; others may be null. */
const keyValues = list(record({}, { key: text, value: object }));

const spanSchema = record(
  { spanId: text, startTimeUnixNano: nanoseconds, endTimeUnixNano: nanoseconds },
  {
    traceId: text,
    parentSpanId: text,
    name: text,
    kind: numberOrName,
    attributes: keyValues,
    events: list(record({ timeUnixNano: nanoseconds }, { name: text })),
    links: list(record({}, { spanId: text, traceId: text })),
    status: record({}, { code: anything }),
  },
);
const scopes = list(record({}, { spans: list(spanSchema) }));
const resource = record({}, { attributes: keyValues });

/**
 * The spans of one service. Java's `logging-otlp` exporter writes these without the enclosing list.
 * Before 2022, `scopeSpans` had the longer name.
 */
export const resourceSpansSchema = record(
  {},
  { resource, scopeSpans: scopes, instrumentationLibrarySpans: scopes },
);
const resources = list(resourceSpansSchema);

/** The fields that the reader needs from OpenTelemetry JSON (OTLP) and Tempo exports. */
export const openTelemetrySchema = record({}, { resourceSpans: resources });
export const tempoSchema = record({}, { batches: resources });

type OpenTelemetryExport = Infer<typeof openTelemetrySchema> & Infer<typeof tempoSchema>;
type WrittenSpan = Infer<typeof spanSchema>;

/** The relevant span kinds, by number. */
const KINDS: ReadonlyMap<string, string> = new Map([
  ['2', 'server'],
  ['3', 'client'],
  ['5', 'consumer'],
]);

export function* spansOfOpenTelemetry(json: OpenTelemetryExport): Generator<TracedSpan> {
  const name = 'resourceSpans' in json ? 'resourceSpans' : 'batches';
  for (const [r, spans] of (json[name] ?? []).entries())
    yield* spansOfResource(spans, `/${name}/${r}`);
}

export function* spansOfResource(
  json: Infer<typeof resourceSpansSchema>,
  pointer: string,
): Generator<TracedSpan> {
  const process = processOf(attributesOf(json.resource?.attributes));
  for (const field of ['scopeSpans', 'instrumentationLibrarySpans'] as const)
    for (const [s, { spans }] of (json[field] ?? []).entries()) {
      const list = `${pointer}/${field}/${s}/spans`;
      for (const [index, span] of (spans ?? []).entries())
        yield tracedSpan(span, process, { list, index });
    }
}

function tracedSpan(span: WrittenSpan, process: TracedProcess, place: PlaceInList): TracedSpan {
  const { traceId, parentSpanId } = span;
  const links = (span.links ?? []).flatMap((it) => causeId(it.traceId ?? traceId, it.spanId));
  const [kind, code] = [String(span.kind), span.status?.code];
  return {
    id: spanId(traceId, span.spanId),
    causes: [...causeId(traceId, parentSpanId), ...links],
    process,
    kind: KINDS.get(kind) ?? kind.replace('SPAN_KIND_', '').toLowerCase(),
    name: span.name ?? '',
    start: BigInt(span.startTimeUnixNano),
    duration: BigInt(span.endTimeUnixNano) - BigInt(span.startTimeUnixNano),
    events: (span.events ?? []).map((it) => ({
      name: it.name ?? '',
      time: BigInt(it.timeUnixNano),
    })),
    ...factsOf(
      attributesOf(span.attributes),
      code === 2 || code === '2' || code === 'STATUS_CODE_ERROR',
    ),
    place,
  };
}

function attributesOf(attributes: WrittenSpan['attributes']): Attributes {
  const written = (typed: Optional<object>) => Object.values(typed ?? {}).find((it) => it !== null);
  return attributesFrom(attributes?.map((it) => [it.key ?? '', written(it.value)]));
}
