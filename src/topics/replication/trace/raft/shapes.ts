import type { RaftEvent } from '../event.js';
import { eventShapes, type Field, integer, name, object, value } from '../fields.js';

const PAIR = /^(?:0|[1-9]\d{0,14})\../s;

const term: Field = {
  schema: {
    description: 'A number, or a number and a server such as "5.n1".',
    if: { type: 'string' },
    // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
    then: { type: 'string', pattern: '^(0|[1-9][0-9]{0,14})\\..' },
    else: { type: 'integer', minimum: 0, maximum: Number.MAX_SAFE_INTEGER },
  },
  isValid: (it) => (typeof it === 'string' ? PAIR.test(it) : through.isValid(it)),
};

const index = integer(1, 'Entries count from 1.');
const through = integer(0, 'The index of an entry, or 0 for none.');

const NAMES = { type: 'array', items: name.schema, minItems: 1 };
const areNames = (it: unknown): boolean =>
  Array.isArray(it) && it.length > 0 && it.every(name.isValid);

const voters: Field = {
  schema: {
    description: 'The servers that vote, or two such lists for joint consensus.',
    anyOf: [NAMES, { type: 'array', items: NAMES, minItems: 1, maxItems: 2 }],
  },
  isValid: (it) =>
    areNames(it) || (Array.isArray(it) && [1, 2].includes(it.length) && it.every(areNames)),
};

const by = { server: name };
const last = { lastIndex: through, lastTerm: term };

/** The fields of each kind of event. */
export const RAFT_FIELDS = eventShapes<RaftEvent['event']>({
  vote: {
    description:
      "A server grants its vote. lastIndex and lastTerm name the candidate's last entry, and " +
      'voterLastIndex and voterLastTerm name its own.',
    fields: { ...by, term, candidate: name, ...last, voterLastIndex: through, voterLastTerm: term },
    optional: ['lastIndex', 'lastTerm', 'voterLastIndex', 'voterLastTerm'],
    pair: ['lastIndex', 'lastTerm'],
  },
  lead: { description: 'A server becomes leader.', fields: { ...by, term } },
  append: {
    description:
      'A server adds an entry to its log while in currentTerm. The entry is durable at once, ' +
      'unless the header has "with":["persist"].',
    fields: { ...by, index, term, value, voters, currentTerm: term },
    optional: ['value', 'voters', 'currentTerm'],
  },
  persist: {
    description: 'A log is durable through this entry. Requires "with":["persist"] in the header.',
    fields: { ...by, index: through, term },
    optional: ['term'],
  },
  remove: {
    description: 'A server removes the entry at this index and all later ones.',
    fields: { ...by, index, currentTerm: term },
    optional: ['currentTerm'],
  },
  commit: {
    description: 'A server knows that all entries through an index are committed.',
    fields: { ...by, index: through },
  },
  execute: {
    description: 'A server executes a command.',
    fields: { ...by, index, value },
    optional: ['value'],
  },
  crash: { description: 'A server stops.', fields: by },
  recover: {
    description:
      'A server starts, with the state after the entry "executed". lastIndex and lastTerm name ' +
      'the last entry that it loads from disk.',
    fields: { ...by, executed: through, ...last },
    optional: ['executed', 'lastIndex', 'lastTerm'],
    pair: ['lastIndex', 'lastTerm'],
  },
  snapshot: {
    description: 'A server replaces its entries through an index with a snapshot.',
    fields: { ...by, index: through },
  },
  install: {
    description:
      'A server accepts and stores a snapshot. Its state machine loads the snapshot at once, ' +
      'unless the header has "with":["restore"].',
    fields: { ...by, index: through, term },
    optional: ['term'],
  },
  restore: {
    description: 'A state machine loads a snapshot. Requires "with":["restore"] in the header.',
    fields: { ...by, index: through },
  },
  reconfigure: {
    description: 'A server switches to a new set of voters.',
    fields: { ...by, voters },
  },
});

/** Events that take over part of another event's meaning, so the header must announce them. */
export const OPT_IN_EVENTS = ['persist', 'restore'] as const;

/** The schemas of the header fields specific to Raft. */
export const RAFT_HEADER = {
  voters: voters.schema,
  start: {
    description:
      'The last committed entry that all servers have when the log starts. With "leader", the ' +
      'log is an excerpt in which that server already leads the term.',
    ...object({ index: through, term, leader: name }, ['leader']),
  },
  excerpt: {
    description: 'The log begins in mid-run, so what the servers held before is unknown.',
    type: 'boolean',
  },
  without: {
    type: 'array',
    items: { enum: Object.keys(RAFT_FIELDS) },
    description: 'The events that this log never contains.',
  },
  with: {
    type: 'array',
    items: { enum: OPT_IN_EVENTS },
    description: 'The opt-in events that this log has, besides those that the mapping names.',
  },
} as const;
