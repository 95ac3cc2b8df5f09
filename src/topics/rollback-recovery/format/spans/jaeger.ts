import { anything, dictionary, type Infer, list, microseconds, record, text } from './schema.js';
import {
  type Attributes,
  attributesFrom,
  causeId,
  factsOf,
  type PlaceInList,
  processOf,
  spanId,
  type TracedSpan,
} from './traced-span.js';

const tags = list(record({ key: text }, { value: anything }));
const processSchema = record({}, { serviceName: text, tags });
const spanSchema = record(
  { spanID: text, startTime: microseconds, duration: microseconds, processID: text },
  {
    traceID: text,
    operationName: text,
    references: list(record({}, { spanID: text, traceID: text })),
    tags,
    logs: list(record({ timestamp: microseconds }, { fields: tags })),
  },
);

/** The fields that the reader needs from a single Jaeger trace. */
export const jaegerTraceSchema = record({
  spans: list(spanSchema),
  processes: dictionary(processSchema),
});

/** The fields that the reader needs from an export of Jaeger's API or web UI. */
export const jaegerSchema = record({ data: list(jaegerTraceSchema) });

type Process = Infer<typeof processSchema>;
type WrittenSpan = Infer<typeof spanSchema>;
type Trace = Infer<typeof jaegerTraceSchema>;

export function* spansOfJaeger({ data }: { data: readonly Trace[] }): Generator<TracedSpan> {
  for (const [t, trace] of data.entries()) yield* spansOfTrace(trace, `/data/${t}`);
}

export function* spansOfTrace({ spans, processes }: Trace, pointer: string): Generator<TracedSpan> {
  const list = `${pointer}/spans`;
  for (const [index, span] of spans.entries())
    yield tracedSpan(span, processes[span.processID] ?? {}, { list, index });
}

function tracedSpan(span: WrittenSpan, process: Process, place: PlaceInList): TracedSpan {
  const tags = tagsOf(span.tags);
  const isError = tags.get('otel.status_code') === 'ERROR' || String(tags.get('error')) === 'true';
  return {
    id: spanId(span.traceID, span.spanID),
    causes: (span.references ?? []).flatMap((it) => causeId(it.traceID ?? span.traceID, it.spanID)),
    process: { ...processOf(tagsOf(process.tags)), service: process.serviceName ?? '' },
    kind: String(tags.get('span.kind')).toLowerCase(),
    name: span.operationName ?? '',
    start: 1000n * BigInt(span.startTime),
    duration: 1000n * BigInt(span.duration),
    events: (span.logs ?? []).map(({ timestamp, fields }) => {
      const texts = tagsOf(fields);
      return {
        name: String(texts.get('event') ?? texts.get('message') ?? ''),
        time: 1000n * BigInt(timestamp),
      };
    }),
    ...factsOf(tags, isError),
    place,
  };
}

function tagsOf(tags: Process['tags']): Attributes {
  return attributesFrom(tags?.map(({ key, value }) => [key, value]));
}
