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
  processOf,
  spanId,
  type TracedProcess,
  type TracedSpan,
} from './traced-span.js';

/*
 * OpenTelemetry's console exporters print one span at a time, in a different format per language.
 */

const date: SchemaOf<string> = {
  type: 'string',
  pattern:
    String.raw`^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]\d|2[0-3])(:[0-5]\d){2}` +
    String.raw`(\.\d{1,9})?(Z|[+-][01]\d:[0-5]\d)$`,
};
const number: SchemaOf<number> = { type: 'number', minimum: 0, maximum: 1e18 };

type PythonSpan = Infer<typeof pythonSchema>;
type GoSpan = Infer<typeof goSchema>;
type NodeSpan = Infer<typeof nodeSchema>;

const pythonContext = { context: record({ trace_id: text, span_id: text }) };

export const pythonSchema = record(
  { name: text, ...pythonContext, kind: text, start_time: date, end_time: date },
  {
    parent_id: text,
    status: record({}, { status_code: anything }),
    attributes: object,
    events: list(record({ name: text, timestamp: date })),
    links: list(record(pythonContext)),
    resource: record({}, { attributes: object }),
  },
);

/** Here and below, `source` is the container that printed the span, if known. */
export function spanOfPython(span: PythonSpan, source?: string): TracedSpan {
  const { context, resource } = span;
  const causes = [{ context: { ...context, span_id: span.parent_id } }, ...(span.links ?? [])];
  return {
    id: spanId(context.trace_id, context.span_id),
    causes: causes.flatMap((it) => causeId(it.context.trace_id, it.context.span_id)),
    process: printingProcess(mapOf(resource?.attributes ?? resource), source),
    kind: span.kind.replace('SpanKind.', '').toLowerCase(),
    name: span.name,
    start: timeOf(span.start_time),
    duration: timeOf(span.end_time) - timeOf(span.start_time),
    events: (span.events ?? []).map(({ name, timestamp }) => ({ name, time: timeOf(timestamp) })),
    ...factsOf(mapOf(span.attributes), span.status?.status_code === 'ERROR'),
  };
}

const goContext = record({ TraceID: text, SpanID: text });
const goAttributes = list(record({ Key: text, Value: record({}, { Value: anything }) }));

export const goSchema = record(
  { Name: text, SpanContext: goContext, SpanKind: number, StartTime: date, EndTime: date },
  {
    Parent: goContext,
    Status: record({}, { Code: anything }),
    Attributes: goAttributes,
    Events: list(record({ Name: text, Time: date })),
    Links: list(record({ SpanContext: goContext })),
    Resource: goAttributes,
  },
);

/** Returns undefined if the exporter was configured to omit timestamps. */
export function spanOfGo(span: GoSpan, source?: string): TracedSpan | undefined {
  if (span.StartTime.startsWith('0001')) return undefined;
  const attributes = (all: GoSpan['Attributes']) =>
    attributesFrom(all?.map((it) => [it.Key, it.Value.Value]));
  const causes = [span.Parent, ...(span.Links ?? []).map((it) => it.SpanContext)];
  return {
    id: spanId(span.SpanContext.TraceID, span.SpanContext.SpanID),
    causes: causes.flatMap((it) => causeId(it?.TraceID, it?.SpanID)),
    process: printingProcess(attributes(span.Resource), source),
    kind: KINDS[span.SpanKind - 1] ?? '',
    name: span.Name,
    start: timeOf(span.StartTime),
    duration: timeOf(span.EndTime) - timeOf(span.StartTime),
    events: (span.Events ?? []).map((it) => ({ name: it.Name, time: timeOf(it.Time) })),
    ...factsOf(attributes(span.Attributes), span.Status?.Code === 'Error'),
  };
}

const nodeContext = record({ traceId: text, spanId: text });

/** Start and duration are in microseconds. Event times are in seconds and nanoseconds. */
export const nodeSchema = record(
  { name: text, traceId: text, id: text, kind: number, timestamp: number, duration: number },
  {
    parentId: text,
    parentSpanContext: nodeContext,
    status: record({}, { code: anything }),
    attributes: object,
    events: list(record({ name: text, time: { ...list(number), minItems: 2 } })),
    links: list(record({ context: nodeContext })),
    resource: record({}, { attributes: object }),
  },
);

export function spanOfNode(span: NodeSpan, source?: string): TracedSpan {
  const parent = span.parentSpanContext ?? { traceId: span.traceId, spanId: span.parentId };
  const causes = [parent, ...(span.links ?? []).map((it) => it.context)];
  const toBigInt = (it: number) => BigInt(Math.round(it));
  return {
    id: spanId(span.traceId, span.id),
    causes: causes.flatMap((it) => causeId(it?.traceId, it?.spanId)),
    process: printingProcess(mapOf(span.resource?.attributes), source),
    kind: KINDS[span.kind] ?? '',
    name: span.name,
    start: 1000n * toBigInt(span.timestamp),
    duration: toBigInt(1000 * span.duration),
    events: (span.events ?? []).map(({ name, time }) => ({
      name,
      time: toBigInt(time[0]!) * 10n ** 9n + toBigInt(time[1]!),
    })),
    // Status code 2 means an error.
    ...factsOf(mapOf(span.attributes), span.status?.code === 2),
  };
}

/** Node numbers the span kinds from 0, and Go from 1. */
const KINDS = ['internal', 'server', 'client', 'producer', 'consumer'];

/** A process prints its own spans, so its container identifies it. */
function printingProcess(resource: Attributes, source = ''): TracedProcess {
  const { namespace, service, instance } = processOf(resource);
  return { namespace, service: service || source, instance: instance || source };
}

function mapOf(attributes: Optional<object>): Attributes {
  return attributesFrom(Object.entries(attributes ?? {}));
}

/** Parses a time to nanoseconds. `Date` alone would keep only milliseconds. */
function timeOf(written: string): bigint {
  const fraction = /\.(\d+)/.exec(written)?.[1] ?? '';
  const milliseconds = Date.parse(written.replace(/\.\d+/, ''));
  return BigInt(milliseconds) * 1_000_000n + BigInt(fraction.padEnd(9, '0'));
}

/**
 * Converts an object as Node prints it to JSON, preserving line numbers. Only the first line of a
 * multiline string is kept. Nothing is evaluated.
 */
export function printedAsJson(text: string): string {
  return text.replace(TOKEN, (token, continuation?: string, quoted?: string, key?: string) => {
    if (continuation !== undefined) return '\n';
    if (key !== undefined) return `"${key}"`;
    if (quoted === undefined) return /^(?:true|false|-?\d)/.test(token) ? token : 'null';
    return JSON.stringify(quoted.slice(1, -1).replace(/\\(.)/g, (_, it) => ESCAPES[it] ?? it));
  });
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t' };

/** An unterminated string extends to the end of its line, so that nothing is scanned twice. */
const STRING = [...'\'"`'].map((q) => String.raw`${q}(?:[^${q}\\\n]|\\.){0,20000}${q}?`).join('|');

const TOKEN = new RegExp(
  [
    // A string (group 2). Group 1 is the ` +` that joins it to the previous line's string.
    String.raw`( \+[ \t]*\n\s*)?(${STRING})(?:\.\.\. \d+ more characters?)?`,
    // An unquoted key (group 3).
    String.raw`([A-Za-z_$][\w$]*)(?=:)`,
    // A placeholder such as `[Object]`, or a TraceState instance. These become null.
    String.raw`\[[A-Z]\w*\]|\.\.\. \d+ more items?`,
    String.raw`_?TraceState\w{0,9} \{[^{}]*(?:\{[^{}]*\}\s*)?\}`,
    // A number or a boolean, which is kept, or any other word, which becomes null.
    String.raw`-?[\w$][\w$.+-]*`,
  ].join('|'),
  'g',
);
