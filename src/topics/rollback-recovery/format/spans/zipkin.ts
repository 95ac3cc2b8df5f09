import { type Infer, list, microseconds, object, record, text } from './schema.js';
import {
  attributesFrom,
  causeId,
  instanceOf,
  isAnswered,
  spanId,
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
    localEndpoint: record({}, { serviceName: text, ipv4: text, ipv6: text }),
    annotations: list(record({ timestamp: microseconds, value: text })),
    tags: object,
  },
);

/**
 * Returns undefined for a span without any time. A span with neither its own timestamp nor a kind
 * only adds to a span that was reported earlier. A call without a duration is unanswered.
 */
export function spanOfZipkin(span: Infer<typeof zipkinSchema>): TracedSpan | undefined {
  const { traceId, parentId, localEndpoint: endpoint } = span;
  const time = span.timestamp ?? span.annotations?.[0]?.timestamp;
  if (time === undefined) return undefined;
  const isAddition = typeof span.timestamp !== 'number' && !span.kind;
  const tags = attributesFrom(Object.entries(span.tags ?? {}));
  return {
    id: spanId(traceId, isAddition ? `${span.id} addition` : span.id),
    causes: isAddition ? [] : causeId(traceId, parentId),
    mayShareId: span.kind === 'SERVER',
    service: endpoint?.serviceName ?? 'unknown service',
    instance: endpoint?.ipv4 ?? endpoint?.ipv6 ?? instanceOf(tags),
    kind: span.kind?.toLowerCase() ?? '',
    name: isAddition ? '' : (span.name ?? ''),
    start: 1000n * BigInt(time),
    end: 1000n * (BigInt(time) + BigInt(span.duration ?? 0)),
    events: (span.annotations ?? []).map((it) => ({
      name: it.value,
      time: 1000n * BigInt(it.timestamp),
    })),
    isAnswered: typeof span.duration === 'number' && isAnswered(tags, tags.has('error')),
  };
}
