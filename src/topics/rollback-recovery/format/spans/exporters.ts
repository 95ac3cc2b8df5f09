import { type Invalid, invalid, type Position } from '../../../../support/input/diagnostic.js';
import { type Validate, validator } from '../../../../support/input/json/validate.js';
import { TEXT_EXPORTERS } from '../../../../support/input/recognition/recognize.js';
import {
  goSchema,
  nodeSchema,
  pythonSchema,
  spanOfGo,
  spanOfNode,
  spanOfPython,
} from './console.js';
import { jaegerSchema, jaegerTraceSchema, spansOfJaeger, spansOfTrace } from './jaeger.js';
import {
  openTelemetrySchema,
  resourceSpansSchema,
  spansOfOpenTelemetry,
  spansOfResource,
  tempoSchema,
} from './open-telemetry.js';
import type { SchemaOf } from './schema.js';
import type { TracedSpan } from './traced-span.js';
import { spanOfZipkin, zipkinSchema } from './zipkin.js';

type Fields = Readonly<Record<string, unknown>>;

/** A program that writes spans. */
interface Exporter {
  readonly schema: object;
  readonly hasWritten: (fields: Fields) => boolean;
  readonly validate: Validate;
  /** The spans in a validated value, with undefined for each span that has no timestamp. */
  readonly spans: (value: never, source?: string) => Iterable<TracedSpan | undefined>;
}

export const SUPPORTED =
  "supported span formats: OTLP JSON (including Java's logging-otlp), OpenTelemetry's console " +
  'exporters for Python, Go and Node, Jaeger, Zipkin v2 and Tempo';

function exporter<T>(
  schema: SchemaOf<T>,
  spans: (value: NoInfer<T>, source?: string) => Iterable<TracedSpan | undefined>,
  hasWritten: Exporter['hasWritten'],
): Exporter {
  return { schema, hasWritten, spans, validate: validator(schema, SUPPORTED) };
}

function singleSpan<T>(span: (value: T, source?: string) => TracedSpan | undefined) {
  return (value: T, source?: string) => [span(value, source)];
}

function has(value: unknown, ...fields: readonly string[]): value is Fields {
  return typeof value === 'object' && value !== null && fields.every((it) => it in value);
}

export const EXPORTERS: readonly Exporter[] = [
  exporter(openTelemetrySchema, spansOfOpenTelemetry, (it) => 'resourceSpans' in it),
  exporter(
    resourceSpansSchema,
    (it) => spansOfResource(it, ''),
    (it) => 'scopeSpans' in it || 'instrumentationLibrarySpans' in it,
  ),
  exporter(tempoSchema, spansOfOpenTelemetry, (it) => Array.isArray(it['batches'])),
  exporter(
    jaegerSchema,
    spansOfJaeger,
    ({ data }) => Array.isArray(data) && data.some((it) => has(it, 'spans')),
  ),
  exporter(
    jaegerTraceSchema,
    (it) => spansOfTrace(it, ''),
    (it) =>
      'spans' in it &&
      ('processes' in it || [it['spans']].flat().some((span) => has(span, 'spanID'))),
  ),
  exporter(pythonSchema, singleSpan(spanOfPython), (it) => has(it, 'context', 'start_time')),
  exporter(goSchema, singleSpan(spanOfGo), (it) => has(it, 'SpanContext', 'StartTime')),
  exporter(nodeSchema, singleSpan(spanOfNode), (it) => has(it, 'traceId', 'id', 'attributes')),
  exporter(
    zipkinSchema,
    singleSpan(spanOfZipkin),
    (it) => has(it, 'traceId', 'id') && ['localEndpoint', 'kind', 'tags'].some((key) => key in it),
  ),
];

interface Exported {
  readonly value: unknown;
  readonly path: readonly (string | number)[];
  /** Undefined if the value comes from no known exporter. */
  readonly exporter: Exporter | undefined;
}

/** The exports in a document: the document itself, list items, or an API response's payload. */
export function* exportsIn(value: unknown, path: Exported['path'] = []): Generator<Exported> {
  const exporter = has(value) ? EXPORTERS.find((it) => it.hasWritten(value)) : undefined;
  const wrapper = ['result', 'trace'].find((field) => has(value, field));
  const isOpened = exporter === undefined && path.length < 2;
  if (isOpened && Array.isArray(value))
    for (const [i, item] of value.entries()) yield* exportsIn(item, [...path, i]);
  else if (isOpened && wrapper) yield* exportsIn((value as Fields)[wrapper], [...path, wrapper]);
  else yield { value, path, exporter };
}

/** Fields that identify an unsupported trace format. */
const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [/"binaryAnnotations"|"value":\s*"(?:cs|sr)"/, 'Zipkin v1'],
  [/"traceEvents"|"ph":/, 'Chrome or Perfetto'],
  [/"Segments"|"subsegments"|"trace_id":\s*"1-/, 'AWS X-Ray'],
  [/"_dd\./, 'Datadog'],
  [/"resource_spans"/, 'OpenTelemetry (protobuf field names)'],
  [/"preferredVisualisationType"/, 'Grafana (data frame)'],
  [/"rootServiceName"/, 'Tempo (search result)'],
  [/"event":\s*"(?:prepare|promise|accept)"|"(?:ballot|term)":/, 'Raft or Paxos (header missing)'],
];

/** Rejects JSON from an unknown exporter. */
export function unknownExport(text: string, at: Position): Invalid {
  const other = UNSUPPORTED.find(([fields]) => fields.test(text))?.[1] ?? 'another tool';
  const message = `this JSON is neither a run nor a known export; it may be a trace from ${other}`;
  return invalid('format.schema', at, message, `a run has "format": "sameview/run"; ${SUPPORTED}`);
}

/** Explains a line from an exporter that writes plain text. Undefined for any other line. */
export function textExport(line: string, at: Position): Invalid | undefined {
  const exporter = TEXT_EXPORTERS.find(({ pattern }) => pattern.test(line));
  if (exporter === undefined) return undefined;
  const message = `cannot read the output of ${exporter.name}`;
  return invalid('format.syntax', at, message, `use ${exporter.instead}; ${SUPPORTED}`);
}
