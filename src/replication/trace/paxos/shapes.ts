import type { TraceEvent } from '../event.js';
import {
  ballot,
  eventShapes,
  type Field,
  list,
  name,
  object,
  objectTest,
  value,
  whole,
} from '../fields.js';

const slot = whole(0, 'Slots count from 1, or from "firstSlot" of the header.');

/** No vote counts more than this. */
const MAX_WEIGHT = 1000;

const flag: Field = { schema: { type: 'boolean' }, isValid: (it) => typeof it === 'boolean' };

const REPORT = { slot, ballot, value } as const;
const report: Field = { schema: object(REPORT), isValid: objectTest(REPORT) };

const range = {
  slots: list(slot, 'These slots; where both fields are left out, all.'),
  from: whole(0, 'All slots from this one on.'),
};

const weight = whole(0, 'How much the vote of a server counts.');

/** How much the votes of some servers count. */
const weights: Field = {
  schema: {
    type: 'object',
    additionalProperties: { type: 'integer', minimum: 0, maximum: MAX_WEIGHT },
    description: 'How much the vote of a server counts; 1 where left out.',
  },
  isValid: (it) =>
    typeof it === 'object' &&
    it !== null &&
    !Array.isArray(it) &&
    Object.values(it).every((own) => weight.isValid(own) && (own as number) <= MAX_WEIGHT),
};

const size = whole(0, 'How many servers make a quorum, or how much weight.');
const SIZES = { promises: size, accepts: size } as const;

const quorum: Field = {
  schema: {
    description: 'One size for both phases, or one for each. A majority where left out.',
    if: { type: 'object' },
    // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
    then: object(SIZES),
    else: size.schema,
  },
  isValid: (it) => size.isValid(it) || objectTest(SIZES)(it),
};

const by = { server: name };
const proposal = { ...by, ballot, slot, value };

/** What events of each kind have. */
export const EVENT_FIELDS = eventShapes<TraceEvent['event']>({
  prepare: {
    description: 'A proposer begins phase 1 of a ballot.',
    fields: { ...by, ballot, ...range },
    optional: ['slots', 'from'],
  },
  promise: {
    description:
      'An acceptor promises to accept nothing below the ballot any more in these slots, ' +
      'and reports what it has accepted there.',
    fields: {
      ...by,
      ballot,
      ...range,
      accepted: list(
        report,
        'Per slot, the proposal with the highest ballot; none where left out.',
      ),
    },
    optional: ['slots', 'from', 'accepted'],
  },
  propose: {
    description: 'A proposer begins phase 2 in a slot.',
    fields: {
      ...proposal,
      promises: list(
        name,
        'The quorum of promises that the value rests on; where left out, any will do.',
      ),
    },
    optional: ['promises'],
  },
  accept: { description: 'An acceptor accepts a value.', fields: proposal },
  chosen: {
    description: 'A server learns what was chosen.',
    fields: proposal,
    optional: ['ballot'],
  },
  execute: {
    description:
      'A replica executes the command of a slot; skipped: it passes a request that it ' +
      'has applied before.',
    fields: { ...by, slot, value, skipped: flag },
    optional: ['skipped'],
  },
  crash: { description: 'A server crashes.', fields: by },
  recover: {
    description: 'A server comes back. Promises and what it accepted stand in stable storage.',
    fields: {
      ...by,
      executed: whole(
        -1,
        'Through which slot its state machine survived; as it was where left out.',
      ),
    },
    optional: ['executed'],
  },
  install: {
    description: 'A server takes over the state after a slot from another.',
    fields: { ...by, slot },
  },
  snapshot: {
    description:
      'A server keeps the state after a slot, and forgets what it has accepted through it.',
    fields: { ...by, slot },
  },
  reconfigure: {
    description: 'Other servers vote from a slot on, as the chosen command of a lower slot says.',
    fields: {
      slot,
      command: slot,
      acceptors: list(name, 'The servers that vote.'),
      weights,
      quorum,
    },
    optional: ['weights', 'quorum'],
  },
  truncate: { description: 'Nothing about the slots through this one follows.', fields: { slot } },
});

/** The schemas of the fields that only a header of Multi-Paxos has. */
export const PAXOS_HEADER = {
  roles: {
    description: 'Who does what. All servers have a role that is left out.',
    ...object(
      {
        proposers: list(name, 'The servers that may begin ballots.'),
        acceptors: list(name, 'The servers that vote.'),
      },
      ['proposers', 'acceptors'],
    ),
  },
  weights: weights.schema,
  quorum: quorum.schema,
  stable: {
    enum: ['acceptors', 'all'],
    description:
      'Whose state survives a crash. With "all", proposers go on in their old ballots; left ' +
      'out, they must begin higher ones.',
  },
  firstBallot: {
    ...ballot.schema,
    description:
      'The ballot of a first leader that was agreed beforehand: it needs no promises, and no ' +
      'ballot is lower.',
  },
  firstSlot: whole(0, '1 where left out.').schema,
} as const;
