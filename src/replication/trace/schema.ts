import { type EventShapes, list, name, object } from './fields.js';
import { EVENT_FIELDS, PAXOS_HEADER } from './paxos/shapes.js';
import { RAFT_FIELDS, RAFT_HEADER } from './raft/shapes.js';

const DIALECT = 'https://json-schema.org/draft/2020-12/schema';

/**
 * The schema of the events of a protocol. It has one rule per kind rather than a choice between
 * kinds, so that a fault is of the kind that was meant.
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
    format: { const: 'sameview/replication-trace' },
    version: { const: 1 },
    servers: {
      type: 'array',
      items: { type: 'string', minLength: 1 },
      minItems: 1,
      description: 'Their names, in the order that breaks ties between ballots.',
    },
    protocol: { enum: ['multi-paxos', 'raft'], description: 'Multi-Paxos where left out.' },
    order: {
      enum: ['servers', 'received'],
      description:
        'Left out, causes stand before their effects. "servers": only the lines of one server ' +
        'stand in order. "received", for Multi-Paxos: messages are logged where they arrive.',
    },
    ...PAXOS_HEADER,
    ...RAFT_HEADER,
    mapping: {
      type: 'object',
      description: 'How the log tells its events, if it was not written for this.',
      properties: {
        parser: {
          anyOf: [name.schema, list(name, 'The first that matches a line counts.').schema],
          description: 'For a log in text: a regular expression whose groups are the fields.',
        },
        event: { type: 'string', description: 'The place of the name of an event.' },
        events: {
          type: 'object',
          additionalProperties: { enum: Object.keys({ ...EVENT_FIELDS, ...RAFT_FIELDS }) },
          description: 'What the log calls the events; lines with other names are passed over.',
        },
        fields: {
          type: 'object',
          additionalProperties: { type: 'string' },
          description:
            'Where the fields stand: "a", "a.b" for a field in a field, or "{a}.{b}" for both as ' +
            'a text. A key such as "append.term" holds for one kind of event.',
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

/** The schema of any line, for others. */
export const replicationTraceSchema = {
  $schema: DIALECT,
  title: 'sameview/replication-trace 1',
  description:
    'A line of a trace, which is NDJSON: the header stands on the first line, and one ' +
    'event on each line after it, in an order in which causes come before effects.',
  type: 'object',
  if: { properties: { format: true }, required: ['format'] },
  // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
  then: { $ref: '#/$defs/header' },
  else: { anyOf: [{ $ref: '#/$defs/event' }, { $ref: '#/$defs/raftEvent' }] },
  $defs: { header, event: eventSchema(EVENT_FIELDS), raftEvent: eventSchema(RAFT_FIELDS) },
} as const;
