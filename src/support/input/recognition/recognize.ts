import { readableText } from '../bytes.js';
import { type Position, START } from '../diagnostic.js';
import { positionOf } from '../encoding/encoding.js';
import { type FormatName, formatNamed } from '../format.js';

/** A detected format, and the position of the evidence for it. */
export interface Recognized {
  readonly name: FormatName;
  readonly at: Position;
  /** True if the input declares its format, false if the format was inferred. */
  readonly isDeclared: boolean;
}

/** Maximum number of bytes to inspect. */
const MAX_BYTES = 1 << 16;

/**
 * Detects the format from the start of an input. Returns undefined if the format is unknown, and
 * `unclear` if more input is needed. Expects every line to end with a line feed.
 * @param isWhole whether `head` is the entire input
 * @param isStrict disables the search for a header below a title
 */
export function recognize(
  head: Uint8Array,
  isJson: boolean,
  isWhole: boolean,
  isStrict = false,
): Recognized | undefined | 'unclear' {
  const text = readableText(head.subarray(0, MAX_BYTES));
  const found = isJson
    ? (recognizeJson(text) ?? undeclaredJson(text))
    : recognizeText(text, isStrict);
  const isDeclared = found !== 'unclear' && found?.isDeclared;
  if (!isDeclared && TRACE.test(text))
    return { name: 'replication-trace', at: START, isDeclared: false };
  if (found !== 'unclear' || (!isWhole && head.length < MAX_BYTES)) return found;
  // The format is unclear, but no more input will be inspected, so settle for weaker evidence.
  if (isJson) return undeclaredJson(text);
  // Include the unfinished line, because a run's first line can be longer than MAX_BYTES.
  const partial = recognizeText(`${text}\n`, isStrict);
  return partial === 'unclear' ? namedRun(text) : partial;
}

/** Matches a name followed by a checkpoint, a send or a receive, such as `Pi: [] a!`. */
const NAMED_PROCESS =
  /^\s*[\p{L}\p{N}][^\s:]*\s*:\s*(?:(?:\.|=\S+)\s+)*(?:\[(?![\d ]+,)|[^\s!?]+[!?])/u;

/** Detects a run whose processes have only names. A title can look the same, so this comes last. */
function namedRun(text: string): Recognized | undefined {
  const lines = text.split('\n');
  const index = lines.findIndex((it) => /^\s*[^\s#]/.test(it));
  const isRun = !text.includes('sameview/') && NAMED_PROCESS.test(lines[index] ?? '');
  return isRun ? { name: 'run', at: { line: index + 1, column: 1 }, isDeclared: false } : undefined;
}

/** Matches a trace header inside an array or other text, or an etcd Raft event. */
const TRACE = /"format\\?": ?\\?"sameview\/replication-trace\\?"|"nid": ?"\d+",\s*"state":/;

/** Matches a possibly unterminated string, or a punctuation character. */
const TOKEN = /"(?:[^"\\]|\\.)*(?:"|$)|[{}[\]:,]/gs;

const DEPTH_CHANGES: ReadonlyMap<string, number> = new Map([
  ['{', 1],
  ['[', 1],
  ['}', -1],
  [']', -1],
]);

/** Looks for the field "format" of the outermost object. */
function recognizeJson(text: string): Recognized | undefined | 'unclear' {
  // `before` is the previous token at depth 1. A key and its colon count as one token.
  let [depth, before] = [0, ''];
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    depth += DEPTH_CHANGES.get(token) ?? 0;
    if (depth === 0) return undefined;
    if (depth > 1) continue;
    if (before === '"format":' && /^".*"$/s.test(token))
      return declared(token.slice(1, -1), {
        ...positionOf(text, index, START),
        pointer: '/format',
      });
    before = token === ':' ? `${before}:` : token;
  }
  return 'unclear';
}

/** Fields that identify a JSON log with vector clocks, or a span export. */
const CLOCK_FIELD = /"(?:vector[_-]?|v)?(?:clock|c)" ?: ?\{\s*"[^"]*" ?: ?\d+\s*[,}]/i;
const SPAN_FIELD = /"(?:resourceSpans|spanID)"\s*:/;

/** Identifies spans even among other text: OTLP, Zipkin, Go, Python and Node. */
const SPANS =
  /"(?:endTimeUnixNano|localEndpoint|SpanKind)\\?"\s*:|"SpanKind\.| {2}traceId: \S{0,9}'/;

/** Span exporters that write plain text. Recognising them lets the error name an alternative. */
export const TEXT_EXPORTERS: readonly { pattern: RegExp; name: string; instead: string }[] = [
  {
    pattern: /\bResourceSpans #\d|^ +Trace ID +: \w{32}/m,
    name: "the OpenTelemetry Collector's debug exporter",
    instead: "the Collector's file exporter",
  },
  {
    pattern: /' : \w{32} \w{16} [A-Z]+ \[tracer: /,
    name: "OpenTelemetry's console exporter for Java",
    instead: 'OTEL_TRACES_EXPORTER=logging-otlp',
  },
  {
    pattern: /\bActivity\.TraceId: +\w{32}/,
    name: "OpenTelemetry's console exporter for .NET",
    instead: "the OTLP exporter with the Collector's file exporter",
  },
];

function isTextExport(text: string): boolean {
  return !text.includes('sameview/') && TEXT_EXPORTERS.some(({ pattern }) => pattern.test(text));
}

/** Infers the format of JSON that has no `format` field. */
function undeclaredJson(text: string): Recognized | undefined {
  const isLog = CLOCK_FIELD.test(text);
  const isExport = SPAN_FIELD.test(text) || (!isLog && SPANS.test(text));
  const name = isExport ? 'spans' : isLog ? 'log' : undefined;
  return name && { name, at: START, isDeclared: false };
}

function declared(name: string, at: Position): Recognized | undefined {
  const format = formatNamed(name);
  return format && { name: format, at, isDeclared: true };
}

/** Finds a header line, ignoring case, below a title or inside quoted text. */
function belowTitle(lines: readonly string[]): Recognized | undefined {
  const line = lines.findIndex((it) => /^[^\w#]*sameview\/[a-z-]+\s+\d/iu.test(it));
  const name = /sameview\/[a-z-]+/i.exec(lines[line] ?? '');
  return name
    ? declared(name[0].toLowerCase(), { line: line + 1, column: name.index + 1 })
    : undefined;
}

/** A Byzantine impossibility proof has lines that start like `p0=1 hears`. @internal */
export const WINDOW_LINE = /^[ \t]*p\d+=\d[a-z]? hears /m;

/** Matches a vector clock in a log. */
const CLOCK = /\{\\?"[^"\n]*" ?: ?\d+[,}]/;

/** Detects the format from the first non-comment line. Runs and logs need no header line. */
function recognizeText(text: string, isStrict: boolean): Recognized | undefined | 'unclear' {
  const lines = text.split('\n').slice(0, -1);
  const index = lines.findIndex((it) => /^\s*[^\s#]/.test(it));
  const line = lines[index];
  if (line === undefined) return 'unclear';
  const at = { line: index + 1, column: line.search(/\S/) + 1 };
  const name = /^\s*(sameview\/\S*)/.exec(line)?.[1];
  if (name !== undefined) return declared(name, at);
  // A run lists each process's events, as in `p0: [] a!`.
  if (/^\s*p\d+\s*:/.test(line)) return { name: 'run', at, isDeclared: false };
  if (!text.includes('sameview/') && WINDOW_LINE.test(text))
    return { name: 'windows', at, isDeclared: false };
  // Tracing spans among other output, or a JSON array of objects.
  if (!text.includes('sameview/') && (SPANS.test(text) || /^\s*\[[\s[]*\{\s*"/.test(text)))
    return undeclaredJson(text) ?? 'unclear';
  // A damaged sameview document contains a model, which looks like a clock.
  const isLog = CLOCK.test(text) && !text.includes('"sameview/');
  if (isLog) return { name: 'log', at: START, isDeclared: false };
  if (isTextExport(text)) return { name: 'spans', at: START, isDeclared: false };
  // A looser match for a run, which allows `P0:` and words before the colon.
  if (/^\s*p\d+(?:[ \t].*)?:(?!\S)/i.test(line)) return { name: 'run', at, isDeclared: false };
  return (isStrict ? undefined : belowTitle(lines)) ?? 'unclear';
}
