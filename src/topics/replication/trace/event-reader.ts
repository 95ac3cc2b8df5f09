import type { Path } from '../../../kernel/model/model.js';
import { bytesOf } from '../../../support/input/bytes.js';
import { type Invalid, invalid, toInvalid } from '../../../support/input/diagnostic.js';
import { locateJson } from '../../../support/input/json/located.js';
import { type Validate, validator } from '../../../support/input/json/validate.js';
import { quote } from '../../../support/text/json.js';
import { replicationCode } from '../codes.js';
import { etcdEventIn, etcdSchema } from './etcd/event.js';
import { withVoterLog } from './etcd/vote-line.js';
import type { TraceHeader } from './event.js';
import type { EventSources } from './event-sources.js';
import { type EventShapes, isEventOf } from './fields.js';
import { withExactIntegers } from './large-integers.js';
import type { LogRecord } from './line-parser.js';
import { Mapper } from './mapping.js';
import type { Logged } from './order.js';
import { EVENT_FIELDS } from './paxos/shapes.js';
import { mappedRaftFields } from './raft/opt-in.js';
import { RAFT_FIELDS } from './raft/shapes.js';
import { fieldPosition } from './record-splitter.js';
import { eventSchema } from './schema.js';
import type { SkippedLines } from './skipped-lines.js';

/** Converts log records to well-formed events. */
export interface EventReader {
  /** Returns undefined if the record is not an event. */
  read(record: LogRecord): Logged<object> | Invalid | undefined;
  /** Maps the path of an event field to its path in the original record. */
  pathOf(event: object, path: Path): Path;
}

/** Reads native events, or the events that the header's mapping describes. */
export function eventReader(
  header: TraceHeader,
  skipped: SkippedLines,
  sources: EventSources,
): EventReader {
  const { shapes, validate } = header.protocol === 'raft' ? RAFT : PAXOS;
  // A shape lists an event's fields. Raft's opt-in events are mapped only if the header has them.
  const mappedShapes = header.protocol === 'raft' ? mappedRaftFields(header) : shapes;
  const mapper = new Mapper(header.mapping ?? {}, mappedShapes);
  /** Completes an event that lacks only its server, if the name of its file gives that. */
  const withServer = <E extends object>(event: E, { line }: LogRecord): E => {
    const lacksServer =
      !('server' in event) &&
      !isEventOf(shapes, event) &&
      isEventOf(shapes, { ...event, server: header.servers[0] });
    const server = lacksServer ? sources.serverAt(line, header.servers) : undefined;
    return server === undefined ? event : { ...event, server };
  };
  const readNative: EventReader['read'] = (record) => {
    const { value } = record;
    if (isEventOf(shapes, withServer(value, record)))
      return { event: withServer(exactValue(record), record), record };
    return (
      otherProtocolError(header, record, mapper.nameIn(value) ?? '', false) ??
      toInvalid(validate({ kind: 'value', value, at: (path) => fieldPosition(record, path) })!)
    );
  };
  const readMapped: EventReader['read'] = (record) => {
    const value = exactValue(record);
    const name = mapper.nameIn(value);
    const found =
      name === undefined ? undefined : mapper.eventIn(value, name, (it) => withServer(it, record));
    // In etcd's text log, a vote's line also gives the voter's last entry.
    const event = found && record.parser ? withVoterLog(found, record.text) : found;
    if (event === undefined) skipped.add(record.value, name, record.line);
    else if (mapper.cut) skipped.commands.addCut(event, record, mapper.cut);
    const other = otherProtocolError(header, record, name ?? '', event !== undefined);
    if (other || event === undefined) return other;
    return isEventOf(shapes, event) ? { event, record } : mappedEventError(event, record, validate);
  };
  return {
    read: header.mapping ? readMapped : readNative,
    pathOf: (event, path) => mapper.originalPath(kindOf(event), path),
  };
}

/** Reads an etcd trace, which may be mixed with other lines from the logger. */
export function etcdReader(skipped: SkippedLines): EventReader {
  return {
    read(record) {
      const value = etcdEventIn(record.value);
      if (value === undefined) return void skipped.addText(record.line);
      const inside = value === record.value ? [] : ['event'];
      const wrong = validateEtcd({
        kind: 'value',
        value,
        at: (path) => fieldPosition(record, [...inside, ...path]),
      });
      return wrong ? toInvalid(wrong) : { event: value, record };
    },
    pathOf: () => ['event', 'name'],
  };
}

function vocabulary(shapes: EventShapes) {
  const hint = 'run "sameview schema replication-trace" to see the schema';
  return { shapes, validate: validator(eventSchema(shapes), hint) };
}

const [PAXOS, RAFT] = [vocabulary(EVENT_FIELDS), vocabulary(RAFT_FIELDS)];
const validateEtcd = validator(etcdSchema, 'write each event as an etcd-io/raft TracingEvent');

/** The groups of a parser are text, so only JSON can have been rounded. */
function exactValue({ value, text, parser }: LogRecord): object {
  return parser ? value : withExactIntegers(text, value);
}

function kindOf(event: object): string {
  return (event as { readonly event: string }).event;
}

/** Reports what is missing or invalid in a mapped event. */
function mappedEventError(
  event: object,
  { line, column, text, parser }: LogRecord,
  validate: Validate,
): Invalid {
  const at = { line, column };
  const original = parser ? undefined : locateJson(bytesOf(text), at);
  if (original?.kind === 'invalid') return original;
  const wrong = validate({ kind: 'value', value: event, at: () => at })?.message ?? 'it is invalid';
  const message = `this line maps to the event "${kindOf(event)}", but ${wrong}`;
  return invalid(
    replicationCode('trace.mapping'),
    at,
    message,
    'check "mapping.fields" in the header',
  );
}

/** Event names unique to one protocol, each with the fields that confirm the match. */
type Markers = readonly { readonly name: RegExp; readonly fields: readonly RegExp[] }[];

const PAXOS_MARKERS: Markers = [
  { name: /^(?:prepared?|promised?|proposed?|accept(?:ed)?|chosen)$/i, fields: [/^ballot$/i] },
];

const VOTE_MARKERS: Markers = [
  { name: /vot|grant/i, fields: [/term$/i, /^(?:candidate|voted_?for|for$)/i] },
];

const RAFT_MARKERS: Markers = [
  ...VOTE_MARKERS,
  { name: /^lead$/, fields: [/^server$/, /^term$/] },
  { name: /^append$/, fields: [/^index$/, /^term$/] },
];

/**
 * Rejects a line that uses the other protocol's vocabulary. A second vote in one term would go
 * unnoticed if it were read as a promise or skipped. `isEvent` is true if the mapping recognises
 * the line.
 */
function otherProtocolError(
  { protocol }: TraceHeader,
  { value, line, column }: LogRecord,
  name: string,
  isEvent: boolean,
): Invalid | undefined {
  // A header that names Multi-Paxos explicitly may map Raft's terms. If Multi-Paxos is only the
  // default, a mapped line is still rejected when it looks like a Raft vote.
  if (protocol === 'multi-paxos' && isEvent) return undefined;
  const markers = protocol === 'raft' ? PAXOS_MARKERS : isEvent ? VOTE_MARKERS : RAFT_MARKERS;
  const marker = markers.find((it) => it.name.test(name));
  const keys = marker ? keysOf(value, 2) : [];
  if (!marker?.fields.every((field) => keys.some((key) => field.test(key)))) return undefined;
  const [other, declared] = protocol === 'raft' ? ['Multi-Paxos', 'Raft'] : ['Raft', 'Multi-Paxos'];
  const ifMapped = isEvent
    ? ', or "protocol":"multi-paxos" if the log only borrows Raft terms'
    : '';
  return invalid(
    replicationCode('trace.protocol'),
    { line, column },
    `${quote(name)} looks like a ${other} event, but the header is for ${declared}`,
    protocol === 'raft'
      ? 'delete "protocol":"raft" from the header'
      : `add "protocol":"raft" to the header${ifMapped}`,
  );
}

/** The field names up to this depth, including those written as `key=` or `key:` in a string. */
function keysOf(value: unknown, levels: number): readonly string[] {
  if (levels === 0 || value === null) return [];
  if (typeof value === 'string') return value.match(/\b\w+(?="?[=:])/g) ?? [];
  return Object.entries(value as object).flatMap(([key, it]) =>
    it === undefined ? [] : [key, ...(COMMAND.test(key) ? [] : keysOf(it, levels - 1))],
  );
}

/** Keys whose values are commands, which may contain any words. */
const COMMAND = /^(?:value|command|cmd|op)$/i;
