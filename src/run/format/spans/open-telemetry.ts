import type { Optional } from './schema.js';
import { namesSpan, spanId } from './span-id.js';
import {
  type Attributes,
  attributesFrom,
  instanceOf,
  isAnswered,
  type PlaceInList,
  type TracedSpan,
} from './traced-span.js';

interface KeyValue {
  readonly key?: Optional<string>;
  /** One field, which names the type of the value; others may be null. */
  readonly value?: Optional<Readonly<Record<string, unknown>>>;
}

interface Resource {
  readonly resource?: Optional<{ readonly attributes?: Optional<readonly KeyValue[]> }>;
  readonly scopeSpans?: Optional<readonly Scope[]>;
  /** The name of `scopeSpans` before 2022. */
  readonly instrumentationLibrarySpans?: Optional<readonly Scope[]>;
}

interface Scope {
  readonly spans?: Optional<readonly WrittenSpan[]>;
}

interface WrittenSpan {
  readonly traceId?: Optional<string>;
  readonly spanId: string;
  readonly parentSpanId?: Optional<string>;
  readonly name?: Optional<string>;
  readonly kind?: Optional<number | string>;
  readonly startTimeUnixNano: string | number;
  readonly endTimeUnixNano: string | number;
  readonly attributes?: Optional<readonly KeyValue[]>;
  readonly events?: Optional<
    readonly { readonly name?: Optional<string>; readonly timeUnixNano: string | number }[]
  >;
  readonly links?: Optional<
    readonly { readonly traceId?: Optional<string>; readonly spanId: string }[]
  >;
  readonly status?: Optional<{ readonly code?: Optional<number | string> }>;
}

/** An export of OpenTelemetry in JSON (OTLP), as its schema allows it. */
interface OpenTelemetryExport {
  readonly resourceSpans?: Optional<readonly Resource[]>;
  /** What Tempo calls them. */
  readonly batches?: Optional<readonly Resource[]>;
}

/** The kinds that count, by their numbers. */
const KINDS: ReadonlyMap<string, string> = new Map([
  ['2', 'server'],
  ['3', 'client'],
]);

export function* spansOfOpenTelemetry(json: OpenTelemetryExport): Generator<TracedSpan> {
  const name = 'resourceSpans' in json ? 'resourceSpans' : 'batches';
  for (const [r, { resource, ...scopes }] of (json[name] ?? []).entries()) {
    const attributes = attributesOf(resource?.attributes);
    for (const field of ['scopeSpans', 'instrumentationLibrarySpans'] as const)
      for (const [s, { spans }] of (scopes[field] ?? []).entries()) {
        const list = `/${name}/${r}/${field}/${s}/spans`;
        for (const [index, span] of (spans ?? []).entries())
          yield tracedSpan(span, attributes, { list, index });
      }
  }
}

function tracedSpan(span: WrittenSpan, resource: Attributes, place: PlaceInList): TracedSpan {
  const { traceId, parentSpanId } = span;
  const links = (span.links ?? []).map((it) => spanId(it.traceId ?? traceId, it.spanId));
  const [kind, code] = [String(span.kind), span.status?.code];
  return {
    id: spanId(traceId, span.spanId),
    causes: namesSpan(parentSpanId) ? [spanId(traceId, parentSpanId), ...links] : links,
    service: String(resource.get('service.name') ?? 'unknown service'),
    instance: instanceOf(resource),
    kind: KINDS.get(kind) ?? kind.replace('SPAN_KIND_', '').toLowerCase(),
    name: span.name ?? '',
    start: BigInt(span.startTimeUnixNano),
    end: BigInt(span.endTimeUnixNano),
    events: (span.events ?? []).map((it) => ({
      name: it.name ?? '',
      time: BigInt(it.timeUnixNano),
    })),
    isAnswered: isAnswered(
      attributesOf(span.attributes),
      code === 2 || code === '2' || code === 'STATUS_CODE_ERROR',
    ),
    place,
  };
}

function attributesOf(attributes: Optional<readonly KeyValue[]>): Attributes {
  const written = (it: KeyValue) => Object.values(it.value ?? {}).find((value) => value !== null);
  return attributesFrom(attributes?.map((it) => [it.key ?? '', written(it)]));
}
