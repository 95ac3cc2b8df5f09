import { formatProperties } from '../../../support/input/json/format-properties.js';
import { type EventShapes, list, name, object } from './fields.js';
import { EVENT_FIELDS, PAXOS_HEADER } from './paxos/shapes.js';
import { RAFT_FIELDS, RAFT_HEADER } from './raft/shapes.js';

const DIALECT = 'https://json-schema.org/draft/2020-12/schema';

/**
 * The schema for a protocol's events. It uses one conditional per event kind rather than a union,
 * so that errors refer to the intended kind.
 */
export function eventSchema(shapes: EventShapes) {
  return {
    type: 'object',
    properties: { event: { enum: Object.keys(shapes) } },
    required: ['event'],
    allOf: Object.entries(shapes).map(([kind, { fields, optional, pair, description }]) => ({
      if: { properties: { event: { const: kind } } },
      // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
      then: {
        description,
        ...object(fields, optional),
        ...(pair && { dependentRequired: { [pair[0]]: [pair[1]], [pair[1]]: [pair[0]] } }),
      },
    })),
  } as const;
}

const header = {
  type: 'object',
  properties: {
    ...formatProperties('replication-trace'),
    version: { const: 1 },
    servers: {
      type: 'array',
      items: { type: 'string', minLength: 1 },
      minItems: 1,
      description: 'The server names, in the order that breaks ties between ballots.',
    },
    protocol: { enum: ['multi-paxos', 'raft'], description: 'Default: "multi-paxos".' },
    order: {
      enum: ['servers', 'received'],
      description:
        'By default, causes precede their effects. "servers": only the lines from each ' +
        'server are in order. "received" (Multi-Paxos only): messages are logged on arrival.',
    },
    ...PAXOS_HEADER,
    ...RAFT_HEADER,
    mapping: {
      type: 'object',
      description: 'Translates an existing log format into events.',
      properties: {
        parser: {
          anyOf: [name.schema, list(name, 'The first matching expression is used.').schema],
          description: 'For text logs: a regular expression with a named group for each field.',
        },
        event: { type: 'string', description: 'The field that holds the event name.' },
        events: {
          type: 'object',
          additionalProperties: { enum: Object.keys({ ...EVENT_FIELDS, ...RAFT_FIELDS }) },
          description:
            'Maps your event names to protocol events. Lines with other names are skipped.',
        },
        fields: {
          type: 'object',
          additionalProperties: { type: 'string' },
          description:
            'The source of each field: "a", "a.b" for a nested field, or a template such as ' +
            '"{a}.{b}". A key such as "append.term" applies to one kind of event.',
        },
      },
      additionalProperties: false,
    },
  },
  required: ['format', 'version', 'servers'],
  additionalProperties: false,
} as const;

/** The schema of the first line. */
export const headerSchema = { $schema: DIALECT, ...header } as const;

/** The JSON Schema for any line of a trace. */
export const replicationTraceSchema = {
  $schema: DIALECT,
  title: 'sameview/replication-trace 1',
  description:
    'One line of an NDJSON trace. The first line is the header and each later line is an ' +
    'event. Causes precede their effects.',
  type: 'object',
  if: { properties: { format: true }, required: ['format'] },
  // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
  then: { $ref: '#/$defs/header' },
  else: { anyOf: [{ $ref: '#/$defs/event' }, { $ref: '#/$defs/raftEvent' }] },
  $defs: { header, event: eventSchema(EVENT_FIELDS), raftEvent: eventSchema(RAFT_FIELDS) },
} as const;
