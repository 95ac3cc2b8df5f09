import type { RaftEvent } from '../event.js';
import { ballot, eventShapes, type Field, name, object, value, whole } from '../fields.js';

const term: Field = {
  ...ballot,
  schema: { ...ballot.schema, description: 'A number, or as in "5.n1" a number and a server.' },
};

const index = whole(1, 'Entries count from 1.');
const through = whole(0, 'The index of an entry, or 0 for none.');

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

/** What events of each kind have. */
export const RAFT_FIELDS = eventShapes<RaftEvent['event']>({
  vote: {
    description: 'A server grants its vote; lastIndex and lastTerm are those of the request.',
    fields: { ...by, term, candidate: name, lastIndex: through, lastTerm: term },
    optional: ['lastIndex', 'lastTerm'],
    pair: ['lastIndex', 'lastTerm'],
  },
  lead: { description: 'A server becomes leader.', fields: { ...by, term } },
  append: {
    description: 'A server has stored an entry; currentTerm is the term that the server is in.',
    fields: { ...by, index, term, value, voters, currentTerm: term },
    optional: ['value', 'voters', 'currentTerm'],
  },
  remove: {
    description: 'A server removes its entries from an index on.',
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
    description: 'A server starts, with the state after the entry "executed".',
    fields: { ...by, executed: through },
    optional: ['executed'],
  },
  snapshot: {
    description: 'A server keeps the state after an entry, not the entries.',
    fields: { ...by, index: through },
  },
  install: {
    description: 'A server takes over the state after an entry.',
    fields: { ...by, index: through, term },
    optional: ['term'],
  },
  reconfigure: {
    description: 'A server counts with other voters from now on.',
    fields: { ...by, voters },
  },
});

/** The schemas of the fields that only a header of Raft has. */
export const RAFT_HEADER = {
  voters: voters.schema,
  start: {
    description: 'The last entry that all servers have, committed, before the first line.',
    ...object({ index: through, term }),
  },
  without: {
    type: 'array',
    items: { enum: Object.keys(RAFT_FIELDS) },
    description: 'The events that this log never has.',
  },
} as const;
