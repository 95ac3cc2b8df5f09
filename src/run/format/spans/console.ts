import { list, type Optional, record, text } from './schema.js';
import { namesSpan, spanId } from './span-id.js';
import {
  type Attributes,
  attributesFrom,
  instanceOf,
  isAnswered,
  type TracedSpan,
} from './traced-span.js';

/* The console exporters of OpenTelemetry print one span at a time, each language in its own way. */

type Many<T> = Optional<readonly T[]>;

const date = {
  type: 'string',
  pattern:
    String.raw`^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]\d|2[0-3])(:[0-5]\d){2}` +
    String.raw`(\.\d{1,9})?(Z|[+-][01]\d:[0-5]\d)$`,
} as const;
const [object, number] = [record({}), { type: 'number', minimum: 0, maximum: 1e18 }];

/** An object that has all of these fields, and perhaps the optional ones. */
function having(fields: Record<string, object>, optional: Record<string, object> = {}): object {
  return record({ ...fields, ...optional }, ...Object.keys(fields));
}

interface PythonSpan {
  readonly name: string;
  readonly context: { trace_id: string; span_id: string };
  readonly kind: string;
  readonly parent_id?: Optional<string>;
  readonly start_time: string;
  readonly end_time: string;
  readonly status?: Optional<{ status_code?: unknown }>;
  readonly attributes?: Optional<object>;
  readonly events?: Many<{ name: string; timestamp: string }>;
  readonly links?: Many<Pick<PythonSpan, 'context'>>;
  readonly resource?: Optional<{ attributes?: Optional<object> }>;
}

const pythonContext = { context: having({ trace_id: text, span_id: text }) };

export const pythonSchema = having(
  { name: text, ...pythonContext, kind: text, start_time: date, end_time: date },
  {
    parent_id: text,
    status: object,
    attributes: object,
    events: list(having({ name: text, timestamp: date })),
    links: list(having(pythonContext)),
    resource: record({ attributes: object }),
  },
);

export function spanOfPython(span: PythonSpan, source?: string): TracedSpan {
  const { context, resource } = span;
  const causes = [{ context: { ...context, span_id: span.parent_id } }, ...(span.links ?? [])];
  return {
    id: spanId(context.trace_id, context.span_id),
    causes: causes.flatMap((it) => cause(it.context.trace_id, it.context.span_id)),
    ...processOf(mapOf(resource?.attributes ?? resource), source),
    kind: span.kind.replace('SpanKind.', '').toLowerCase(),
    name: span.name,
    start: timeOf(span.start_time),
    end: timeOf(span.end_time),
    events: (span.events ?? []).map(({ name, timestamp }) => ({ name, time: timeOf(timestamp) })),
    isAnswered: isAnswered(mapOf(span.attributes), span.status?.status_code === 'ERROR'),
  };
}

interface GoSpan {
  readonly Name: string;
  readonly SpanContext: { TraceID: string; SpanID: string };
  readonly Parent?: Optional<GoSpan['SpanContext']>;
  readonly SpanKind: number;
  readonly StartTime: string;
  readonly EndTime: string;
  readonly Status?: Optional<{ Code?: unknown }>;
  readonly Attributes?: Many<{ Key: string; Value: { Value?: unknown } }>;
  readonly Events?: Many<{ Name: string; Time: string }>;
  readonly Links?: Many<Pick<GoSpan, 'SpanContext'>>;
  readonly Resource?: GoSpan['Attributes'];
}

const goContext = having({ TraceID: text, SpanID: text });
const goAttributes = list(having({ Key: text, Value: object }));

export const goSchema = having(
  { Name: text, SpanContext: goContext, SpanKind: number, StartTime: date, EndTime: date },
  {
    Parent: goContext,
    Status: object,
    Attributes: goAttributes,
    Events: list(having({ Name: text, Time: date })),
    Links: list(having({ SpanContext: goContext })),
    Resource: goAttributes,
  },
);

/** Undefined if the exporter was told to leave out the times. */
export function spanOfGo(span: GoSpan, source?: string): TracedSpan | undefined {
  if (span.StartTime.startsWith('0001')) return undefined;
  const attributes = (all: GoSpan['Attributes']) =>
    attributesFrom(all?.map((it) => [it.Key, it.Value.Value]));
  const causes = [span.Parent, ...(span.Links ?? []).map((it) => it.SpanContext)];
  return {
    id: spanId(span.SpanContext.TraceID, span.SpanContext.SpanID),
    causes: causes.flatMap((it) => cause(it?.TraceID, it?.SpanID)),
    ...processOf(attributes(span.Resource), source),
    kind: KINDS[span.SpanKind - 1] ?? '',
    name: span.Name,
    start: timeOf(span.StartTime),
    end: timeOf(span.EndTime),
    events: (span.Events ?? []).map((it) => ({ name: it.Name, time: timeOf(it.Time) })),
    isAnswered: isAnswered(attributes(span.Attributes), span.Status?.Code === 'Error'),
  };
}

interface NodeSpan extends Pick<PythonSpan, 'name' | 'attributes' | 'resource'> {
  readonly traceId: string;
  readonly id: string;
  readonly parentId?: Optional<string>;
  readonly parentSpanContext?: Optional<{ traceId: string; spanId: string }>;
  readonly kind: number;
  /** In microseconds, like the duration. */
  readonly timestamp: number;
  readonly duration: number;
  readonly status?: Optional<{ code?: unknown }>;
  readonly events?: Many<{ name: string; time: [seconds: number, nanoseconds: number] }>;
  readonly links?: Many<{ context: NodeSpan['parentSpanContext'] }>;
}

const nodeContext = having({ traceId: text, spanId: text });

export const nodeSchema = having(
  { name: text, traceId: text, id: text, kind: number, timestamp: number, duration: number },
  {
    parentId: text,
    parentSpanContext: nodeContext,
    status: object,
    attributes: object,
    events: list(having({ name: text, time: { ...list(number), minItems: 2 } })),
    links: list(having({ context: nodeContext })),
    resource: record({ attributes: object }),
  },
);

export function spanOfNode(span: NodeSpan, source?: string): TracedSpan {
  const parent = span.parentSpanContext ?? { traceId: span.traceId, spanId: span.parentId };
  const causes = [parent, ...(span.links ?? []).map((it) => it.context)];
  const whole = (it: number) => BigInt(Math.round(it));
  const start = 1000n * whole(span.timestamp);
  return {
    id: spanId(span.traceId, span.id),
    causes: causes.flatMap((it) => cause(it?.traceId, it?.spanId)),
    ...processOf(mapOf(span.resource?.attributes), source),
    kind: KINDS[span.kind] ?? '',
    name: span.name,
    start,
    end: start + whole(1000 * span.duration),
    events: (span.events ?? []).map(({ name, time }) => ({
      name,
      time: whole(time[0]) * 10n ** 9n + whole(time[1]),
    })),
    isAnswered: isAnswered(mapOf(span.attributes), span.status?.code === 2),
  };
}

/** Node counts them from 0, Go from 1. */
const KINDS = ['internal', 'server', 'client'];

function cause(trace: Optional<string>, span: Optional<string>): readonly string[] {
  return namesSpan(span) ? [spanId(trace, span)] : [];
}

/** A process prints its own spans, so its container tells it from others. */
function processOf(resource: Attributes, source: string | undefined) {
  const service = String(resource.get('service.name') ?? source ?? 'unknown service');
  return { service, instance: instanceOf(resource) || (source ?? '') };
}

function mapOf(attributes: Optional<object>): Attributes {
  return attributesFrom(Object.entries(attributes ?? {}));
}

/** In nanoseconds, of which `Date` would keep only the millions. */
function timeOf(written: string): bigint {
  const fraction = /\.(\d+)/.exec(written)?.[1] ?? '';
  const milliseconds = Date.parse(written.replace(/\.\d+/, ''));
  return BigInt(milliseconds) * 1_000_000n + BigInt(fraction.padEnd(9, '0'));
}
