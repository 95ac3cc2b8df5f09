import { integer, name } from '../fields.js';

/** The fields read from an etcd-io/raft `TracingEvent` (state_trace.go, build tag `with_tla`). */
export interface EtcdEvent {
  readonly name: string;
  readonly nid: string;
  readonly role: string;
  readonly state: { readonly term: number; readonly vote?: string; readonly commit: number };
  /** The index of the last entry. */
  readonly log: number;
  /** The voters and, during joint consensus, the old voters. */
  readonly conf: readonly (readonly string[])[];
  readonly msg?: {
    readonly type: string;
    readonly term: number;
    readonly from?: string;
    readonly to: string;
    readonly index: number;
    readonly logTerm?: number;
    readonly reject?: boolean;
  };
}

/** An event as etcd traced it, and the server that logged it. */
export interface EtcdLine {
  readonly server: string;
  readonly traced: EtcdEvent;
}

/** Extracts a line's event, bare or in a logger's `event` field, without validating its shape. */
export function etcdEventIn(line: object): object | undefined {
  const event = 'event' in line ? line.event : line;
  return typeof event === 'object' && event !== null && 'nid' in event && 'name' in event
    ? event
    : undefined;
}

const count = integer(0, '');

const list = (items: object) => ({ type: 'array', items });
const objectWith = (properties: object, optional = {}) => ({
  type: 'object',
  properties: { ...properties, ...optional },
  required: Object.keys(properties),
});

export const etcdSchema = objectWith(
  {
    name: name.schema,
    nid: name.schema,
    role: name.schema,
    state: objectWith({ term: count.schema, commit: count.schema }),
    log: count.schema,
    conf: { ...list(list(name.schema)), maxItems: 2 },
  },
  {
    msg: objectWith(
      { type: name.schema, term: count.schema, to: name.schema, index: count.schema },
      { from: name.schema, logTerm: count.schema, reject: { type: 'boolean' } },
    ),
  },
);
