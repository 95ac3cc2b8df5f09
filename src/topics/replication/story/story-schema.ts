import { formatProperties } from '../../../support/input/json/format-properties.js';
import { BREAKABLE_RULES } from '../protocol/rule.js';

/**
 * The JSON Schema (2020-12) for a state machine replication story. The story parser checks that
 * the fields are consistent with each other.
 */
const server = {
  type: 'integer',
  minimum: 0,
  maximum: 19,
  description: 'Numbered from 0.',
} as const;
const slot = { type: 'integer', minimum: 1, maximum: 999 } as const;
const ballot = {
  type: 'integer',
  minimum: 1,
  maximum: 1_000_000,
  description: 'With k leaders, server i owns ballots i+1, i+1+k, i+1+2k …',
} as const;
/** A slot or a range of slots. */
const SLOTS = '^[1-9][0-9]{0,2}(-[1-9][0-9]{0,2})?$';

const command = {
  type: 'string',
  description: 'For example "a1 x=5" (request 1 from client a sets x), "a2 x+=1" or "a3 x?".',
} as const;
const value = { type: 'string', description: 'A command, or "no-op".' } as const;

const vote = {
  type: 'object',
  properties: { slot, ballot, value },
  required: ['slot', 'ballot', 'value'],
  additionalProperties: false,
} as const;

const state = {
  type: 'object',
  description: 'What a server has in stable storage before the story begins.',
  properties: {
    server,
    knows: {
      type: 'array',
      maxItems: 999,
      items: { type: 'string', pattern: SLOTS },
      description: 'The chosen slots that the server knows, such as ["1-10", "13"]. Default: all.',
    },
    promised: {
      ...ballot,
      minimum: 0,
      description:
        'The highest ballot the server has promised. Default: the lowest consistent with the ' +
        'votes.',
    },
    accepted: { type: 'array', items: vote, maxItems: 999 },
    waiting: {
      type: 'array',
      items: command,
      maxItems: 999,
      description: 'Pending client commands.',
    },
    down: { type: 'boolean', description: 'Whether it has crashed and not yet recovered.' },
  },
  required: ['server'],
  additionalProperties: false,
} as const;

const match = {
  type: 'object',
  description: 'Selects the messages in transit that match all the given fields.',
  properties: {
    kind: { enum: ['prepare', 'promise', 'accept', 'accepted', 'chosen'] },
    from: server,
    to: server,
    slot,
    ballot,
  },
  additionalProperties: false,
  minProperties: 1,
} as const;

const messages = { anyOf: [{ const: 'all' }, match] } as const;

/** The fields of a step. Each step has exactly one of these, which names its action. */
export const STEPS = {
  campaign: { ...server, description: 'This server tries to become leader.' },
  request: { ...command, description: 'A client sends this command to the server "to".' },
  deliver: {
    ...messages,
    description: 'Delivers these messages, oldest first. "all" continues until none remain.',
  },
  duplicate: { ...match, description: 'Delivers copies and leaves the originals in transit.' },
  lose: { ...messages, description: 'Drops these messages.' },
  crash: server,
  recover: server,
  resend: {
    ...server,
    description: 'This leader resends unanswered messages and all chosen values.',
  },
  'stop-waiting': { ...server, description: 'Requires "break":"unanswered-is-empty".' },
} as const;

const step = {
  type: 'object',
  properties: {
    ...STEPS,
    to: server,
    ballot: {
      ...ballot,
      description: 'The ballot for "campaign". Default: the next one that the server owns.',
    },
  },
  additionalProperties: false,
  minProperties: 1,
} as const;

/** Maximum number of steps in a story. */
const MAX_STEPS = 9999;

export const replicationSchema = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  title: 'sameview/replication 1',
  description: 'A Multi-Paxos story: the initial state of the servers and a list of steps.',
  type: 'object',
  properties: {
    ...formatProperties('replication'),
    version: { const: 1 },
    title: { type: 'string', minLength: 1 },
    servers: { type: 'integer', minimum: 1, maximum: 20 },
    leaders: {
      type: 'integer',
      minimum: 1,
      maximum: 20,
      description: 'How many servers, starting with server 0, can become leader. Default: all.',
    },
    fill: {
      enum: ['no-op', 'commands'],
      description: 'What a new leader fills gaps with: no-ops (the default), or client commands.',
    },
    slots: {
      ...slot,
      description: 'The last slot in which a command may be proposed. Default: unlimited.',
    },
    break: {
      enum: Object.keys(BREAKABLE_RULES),
      description: 'A protocol rule that the servers deliberately break.',
    },
    chosen: {
      type: 'object',
      description:
        'The commands that are chosen before the story begins, by slot. For the slots "1-3", ' +
        '"a1 x=5" means a1, a2 and a3.',
      propertyNames: { pattern: SLOTS },
      additionalProperties: value,
    },
    state: { type: 'array', items: state },
    steps: { type: 'array', items: step, maxItems: MAX_STEPS },
  },
  required: ['format', 'version', 'servers', 'steps'],
  additionalProperties: false,
} as const;
