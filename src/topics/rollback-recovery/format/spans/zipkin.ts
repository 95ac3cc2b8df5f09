import {
  anything,
  type Infer,
  list,
  microseconds,
  type Optional,
  object,
  record,
  text,
} from './schema.js';
import {
  type Attributes,
  attributesFrom,
  causeId,
  factsOf,
  processOf,
  spanId,
  type TracedProcess,
  type TracedSpan,
} from './traced-span.js';

/** A span in version 2 of Zipkin's JSON. */
export const zipkinSchema = record(
  { traceId: text, id: text },
  {
    parentId: text,
    name: text,
    kind: text,
    timestamp: microseconds,
    duration: microseconds,
    localEndpoint: record({}, { serviceName: text, ipv4: text, ipv6: text, port: anything }),
    annotations: list(record({ timestamp: microseconds, value: text })),
    tags: object,
  },
);

type ZipkinSpan = Infer<typeof zipkinSchema>;

/**
 * OpenTelemetry's exporters append an event's attributes to its name, as `"name":{…}` in Java,
 * `{"name": {…}}` in Python and `name: {…}` in Go.
 */
const EVENT_WITH_ATTRIBUTES = /^(?:\{?")?([^"]*?)"?: ?\{["}]/;

export function spanOfZipkin(span: ZipkinSpan): TracedSpan {
  const { traceId, parentId } = span;
  const tags = attributesFrom(Object.entries(span.tags ?? {}));
  return {
    id: spanId(traceId, span.id),
    causes: causeId(traceId, parentId),
    mayShareId: span.kind === 'SERVER',
    process: processAt(span.localEndpoint, tags),
    kind: span.kind?.toLowerCase() ?? '',
    name: span.name ?? '',
    start: nanoseconds(span.timestamp),
    duration: nanoseconds(span.duration),
    events: (span.annotations ?? []).map((it) => ({
      name: EVENT_WITH_ATTRIBUTES.exec(it.value)?.[1] ?? it.value,
      time: 1000n * BigInt(it.timestamp),
    })),
    ...factsOf(tags, tags.has('error')),
  };
}

/** OpenTelemetry's exporters write no port, but tag each span with the id of its instance. */
function processAt(endpoint: ZipkinSpan['localEndpoint'], tags: Attributes): TracedProcess {
  const { namespace, instance } = processOf(tags);
  const address = endpoint?.ipv4 ?? endpoint?.ipv6;
  return {
    namespace,
    service: endpoint?.serviceName ?? '',
    instance: address ?? instance,
    port: String(tags.get('service.instance.id') ?? (endpoint?.port || '')),
  };
}

function nanoseconds(microseconds: Optional<number>): bigint | undefined {
  return typeof microseconds === 'number' ? 1000n * BigInt(microseconds) : undefined;
}
