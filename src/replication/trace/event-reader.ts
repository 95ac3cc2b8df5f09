import { type Invalid, invalid, refused } from '../../input/diagnostic.js';
import { locateJson } from '../../input/located.js';
import { bytesOf } from '../../input/utf8.js';
import { type Validate, validator } from '../../input/validate.js';
import type { Path } from '../../kernel/model/model.js';
import { etcdEventIn, etcdSchema } from './etcd/event.js';
import type { TraceHeader } from './event.js';
import { type EventShapes, isEventOf } from './fields.js';
import { Mapper } from './mapping.js';
import { ofOtherProtocol } from './other-protocol.js';
import type { PassedLines } from './passed-lines.js';
import { EVENT_FIELDS } from './paxos/shapes.js';
import { RAFT_FIELDS } from './raft/shapes.js';
import { type LogRecord, placeIn } from './record.js';
import { eventSchema } from './schema.js';

/** Turns the records of a log into events of the right shape. */
export interface EventReader {
  /** Undefined if the record tells no event. */
  read(
    record: LogRecord,
  ): { readonly event: object; readonly record: LogRecord } | Invalid | undefined;
  /** Where a field of an event stands in its record. */
  pathOf(event: object, path: Path): Path;
}

/** For our own events, and for those that the mapping of the header describes. */
export function eventReader(header: TraceHeader, passed: PassedLines): EventReader {
  const { shapes, validate } = header.protocol === 'raft' ? RAFT : PAXOS;
  const mapper = new Mapper(header.mapping ?? {}, shapes);
  const own: EventReader['read'] = (record) => {
    const { value } = record;
    if (isEventOf(shapes, value)) return { event: value, record };
    return (
      ofOtherProtocol(header, record, mapper.nameIn(value) ?? '', false) ??
      refused(validate({ kind: 'value', value, at: (path) => placeIn(record, path) })!)
    );
  };
  const mapped: EventReader['read'] = (record) => {
    const name = mapper.nameIn(record.value);
    const event = name === undefined ? undefined : mapper.eventIn(record.value, name);
    if (event === undefined) passed.add(record.value, name, record.line);
    const other = ofOtherProtocol(header, record, name ?? '', event !== undefined);
    if (other || event === undefined) return other;
    return isEventOf(shapes, event) ? { event, record } : incomplete(event, record, validate);
  };
  return {
    read: header.mapping ? mapped : own,
    pathOf: (event, path) => mapper.originalPath(kindOf(event), path),
  };
}

/** For a trace of etcd, whose logger may write other lines, too. */
export function etcdReader(passed: PassedLines): EventReader {
  return {
    read(record) {
      const value = etcdEventIn(record.value);
      if (value === undefined) return void passed.addText(record.line);
      const inside = value === record.value ? [] : ['event'];
      const wrong = wrongEtcd({
        kind: 'value',
        value,
        at: (path) => placeIn(record, [...inside, ...path]),
      });
      return wrong ? refused(wrong) : { event: value, record };
    },
    pathOf: () => ['event', 'name'],
  };
}

function vocabulary(shapes: EventShapes) {
  const hint = '"sameview schema replication-trace" prints the schema';
  return { shapes, validate: validator(eventSchema(shapes), hint) };
}

const [PAXOS, RAFT] = [vocabulary(EVENT_FIELDS), vocabulary(RAFT_FIELDS)];
const wrongEtcd = validator(etcdSchema, 'this is read as a TracingEvent of etcd-io/raft');

function kindOf(event: object): string {
  return (event as { readonly event: string }).event;
}

/** What a line lacks to be the event that the mapping takes it for. */
function incomplete(
  event: object,
  { line, column, text, parser }: LogRecord,
  validate: Validate,
): Invalid {
  const at = { line, column };
  const original = parser ? undefined : locateJson(bytesOf(text), at);
  if (original?.kind === 'invalid') return original;
  const wrong = validate({ kind: 'value', value: event, at: () => at })?.message ?? 'it is wrong';
  const message = `this line is an event "${kindOf(event)}", but ${wrong}`;
  return invalid(
    'trace.mapping',
    at,
    message,
    'the mapping in the header says where each field stands',
  );
}
