import { isClockOf } from './clock.js';
import type { Layout, Span, WrittenEvent } from './layout.js';

interface Field {
  /** As the log writes it. */
  readonly key: string;
  readonly value: unknown;
}

/** The fields of an object by their names in small letters, without `_` and `-`. */
type Fields = ReadonlyMap<string, Field>;

/** What loggers call the parts of an event, the more telling names first. */
const NAMES = {
  clock: ['clock', 'vectorclock', 'vclock', 'vc', 'vector', 'vectortime', 'timestamp', 'time'],
  host: ['host', 'hostname', 'node', 'process', 'server', 'replica', 'actor', 'pid', 'id', 'name'],
  text: ['event', 'text', 'message', 'msg', 'action', 'type', 'name'],
} as const;

/** One JSON object per line, with a field for each part of an event. */
export const jsonLines: Layout = { title: 'a JSON object per line', events };

function* events(whole: string, { start, end }: Span): Generator<WrittenEvent> {
  for (let [from, to] = [start, 0]; from < end; from = to + 1) {
    to = whole.indexOf('\n', from);
    if (to < 0 || to > end) to = end;
    const event = eventOf(whole.slice(from, to));
    if (event) yield { ...event, start: from, end: to, clockStart: from + event.clockStart };
  }
}

/** The first clock that counts events of a host in the same line. Others tell the time of day. */
function eventOf(line: string): Omit<WrittenEvent, keyof Span> | undefined {
  const fields = fieldsOf(line);
  const hosts = valuesOf(fields, NAMES.host);
  const [text = line] = valuesOf(fields, NAMES.text);
  for (const { key, value } of NAMES.clock.flatMap((name) => fields.get(name) ?? [])) {
    const clock = typeof value === 'string' ? value : JSON.stringify(value);
    const host = hosts.find((it) => isClockOf(clock, it));
    if (host !== undefined)
      return { host, clock, text, clockStart: line.indexOf(JSON.stringify(key)) };
  }
  return undefined;
}

function fieldsOf(line: string): Fields {
  if (!line.trimStart().startsWith('{')) return new Map();
  try {
    const entries = Object.entries(JSON.parse(line) as object);
    return new Map(
      entries.map(([key, value]) => [key.toLowerCase().replace(/[_-]/g, ''), { key, value }]),
    );
  } catch {
    return new Map();
  }
}

function valuesOf(fields: Fields, names: readonly string[]): readonly string[] {
  return names
    .map((name) => fields.get(name)?.value)
    .filter((value) => typeof value === 'string' || typeof value === 'number')
    .map(String);
}
