import { formatProperties } from '../../../support/input/json/format-properties.js';

/**
 * The JSON Schema (2020-12) for a run. Indices are checked separately, for better error messages.
 */
const round = {
  type: 'integer',
  minimum: 1,
  description: 'The round, counting from 1, if the run has rounds.',
} as const;

const message = {
  type: 'object',
  description: 'Events refer to a message by its zero-based index in the list.',
  properties: {
    from: { type: 'integer', minimum: 0 },
    to: { type: 'integer', minimum: 0 },
    lost: {
      type: 'boolean',
      description: 'Whether the message is lost. The default is false.',
    },
    label: {
      type: 'string',
      description: 'The message name or content. The default is m1, m2 …',
    },
    round,
    control: {
      type: 'boolean',
      description:
        'Whether this is a control message, such as a marker, on which no later state ' +
        'depends. The default is false.',
    },
  },
  required: ['from', 'to'],
  additionalProperties: false,
} as const;

const text = { type: 'string' } as const;
const number = { type: 'integer', minimum: 0 } as const;

/** The fields of each event kind, besides `kind`. */
const FIELDS = {
  init: { required: ['value'], properties: { value: text } },
  send: { required: ['message'], properties: { message: number } },
  receive: { required: ['message'], properties: { message: number } },
  compute: { required: [], properties: { round } },
  decide: { required: ['value'], properties: { value: text } },
  checkpoint: { required: [], properties: { label: text } },
  crash: { required: [], properties: { round } },
} as const;

/**
 * Uses one conditional rule per kind instead of a union, so that an error message refers to the
 * intended kind.
 */
const event = {
  type: 'object',
  properties: { kind: { enum: Object.keys(FIELDS) } },
  required: ['kind'],
  allOf: Object.entries(FIELDS).map(([kind, { required, properties }]) => ({
    if: { properties: { kind: { const: kind } } },
    // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
    then: { properties: { kind: true, ...properties }, required, additionalProperties: false },
  })),
} as const;

export const runSchema = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  title: 'sameview/run 1',
  description:
    'The events of each process in order, starting with p0, and the messages they send and ' +
    'receive.',
  type: 'object',
  properties: {
    ...formatProperties('run'),
    version: { const: 1 },
    names: {
      type: 'array',
      items: { type: 'string', minLength: 1 },
      uniqueItems: true,
      description: 'One name per process, p0 first. The default is p0, p1 …',
    },
    messages: { type: 'array', items: message },
    events: { type: 'array', items: { type: 'array', items: event } },
  },
  required: ['format', 'version', 'messages', 'events'],
  additionalProperties: false,
} as const;
