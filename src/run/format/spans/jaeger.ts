import { spanId } from './span-id.js';
import {
  type Attributes,
  attributesFrom,
  instanceOf,
  isAnswered,
  type PlaceInList,
  type TracedSpan,
} from './traced-span.js';

interface Tag {
  readonly key: string;
  readonly value?: unknown;
}

interface WrittenSpan {
  readonly traceID?: string | null;
  readonly spanID: string;
  readonly operationName?: string | null;
  readonly references?:
    | readonly { readonly traceID?: string | null; readonly spanID: string }[]
    | null;
  /** In microseconds, like all times. */
  readonly startTime: number;
  readonly duration: number;
  readonly tags?: readonly Tag[] | null;
  readonly logs?:
    | readonly { readonly timestamp: number; readonly fields?: readonly Tag[] }[]
    | null;
  readonly processID: string;
}

interface Process {
  readonly serviceName?: string | null;
  readonly tags?: readonly Tag[] | null;
}

interface Trace {
  readonly spans: readonly WrittenSpan[];
  readonly processes: Readonly<Record<string, Process>>;
}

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
    causes: (span.references ?? []).map((it) => spanId(it.traceID ?? span.traceID, it.spanID)),
    service: process.serviceName ?? 'unknown service',
    instance: instanceOf(tagsOf(process.tags)),
    kind: String(tags.get('span.kind')).toLowerCase(),
    name: span.operationName ?? '',
    start: 1000n * BigInt(span.startTime),
    end: 1000n * (BigInt(span.startTime) + BigInt(span.duration)),
    events: (span.logs ?? []).map(({ timestamp, fields }) => {
      const texts = tagsOf(fields);
      return {
        name: String(texts.get('event') ?? texts.get('message') ?? ''),
        time: 1000n * BigInt(timestamp),
      };
    }),
    isAnswered: isAnswered(tags, isError),
    place,
  };
}

function tagsOf(tags: readonly Tag[] | null | undefined): Attributes {
  return attributesFrom(tags?.map(({ key, value }) => [key, value]));
}
