import { isRecord } from '../../../../support/text/json.js';
import type { TraceEvent } from '../event.js';
import {
  ballot,
  eventShapes,
  type Field,
  integer,
  list,
  name,
  object,
  objectTest,
  value,
} from '../fields.js';

const slot = integer(0, 'Slots are numbered from 1, or from "firstSlot" in the header.');

/** Maximum voting weight. */
const MAX_WEIGHT = 1000;

const flag: Field = { schema: { type: 'boolean' }, isValid: (it) => typeof it === 'boolean' };

const REPORT = { slot, ballot, value } as const;
const report: Field = { schema: object(REPORT), isValid: objectTest(REPORT) };

const range = {
  slots: list(slot, 'Individual slots. Without "slots" and "from", all slots are covered.'),
  from: integer(0, 'This slot and all later ones.'),
};

const weight = integer(0, 'The voting weight of a server.');

/** The voting weights of individual servers. */
const weights: Field = {
  schema: {
    type: 'object',
    additionalProperties: { type: 'integer', minimum: 0, maximum: MAX_WEIGHT },
    description: 'The voting weight of each server. Default: 1.',
  },
  isValid: (it) =>
    isRecord(it) &&
    Object.values(it).every((own) => weight.isValid(own) && (own as number) <= MAX_WEIGHT),
};

const size = integer(0, 'The quorum size, as a number of servers or a weight.');
const SIZES = { promises: size, accepts: size } as const;

const quorum: Field = {
  schema: {
    description: 'One size for both phases, or one for each. Default: a majority.',
    if: { type: 'object' },
    // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
    then: object(SIZES),
    else: size.schema,
  },
  isValid: (it) => size.isValid(it) || objectTest(SIZES)(it),
};

const by = { server: name };
const proposal = { ...by, ballot, slot, value };

/** The fields of each kind of event. */
export const EVENT_FIELDS = eventShapes<TraceEvent['event']>({
  prepare: {
    description: 'A proposer begins phase 1 of a ballot.',
    fields: { ...by, ballot, ...range },
    optional: ['slots', 'from'],
  },
  promise: {
    description:
      'An acceptor promises to reject lower ballots in these slots, and reports what it accepted.',
    fields: {
      ...by,
      ballot,
      ...range,
      accepted: list(
        report,
        'For each slot, the accepted proposal with the highest ballot. Default: none.',
      ),
    },
    optional: ['slots', 'from', 'accepted'],
  },
  propose: {
    description: 'A proposer begins phase 2 in a slot.',
    fields: {
      ...proposal,
      promises: list(name, 'The servers whose promises justify the value. Default: any quorum.'),
    },
    optional: ['promises'],
  },
  accept: {
    description: 'An acceptor accepts a value. Default: the one proposed for its ballot and slot.',
    fields: proposal,
    optional: ['value'],
  },
  chosen: {
    description: 'A server learns what was chosen.',
    fields: proposal,
    optional: ['ballot'],
  },
  execute: {
    description:
      'A replica executes a slot. "skipped" marks a request that it has already applied.',
    fields: { ...by, slot, value, skipped: flag },
    optional: ['skipped'],
  },
  crash: { description: 'A server crashes.', fields: by },
  recover: {
    description: 'A server restarts. Its promises and accepted values are in stable storage.',
    fields: {
      ...by,
      executed: integer(
        -1,
        'The last slot that the recovered state machine reflects. Default: unchanged.',
      ),
    },
    optional: ['executed'],
  },
  install: {
    description: 'A server installs a snapshot through a slot from another server.',
    fields: { ...by, slot },
  },
  snapshot: {
    description: 'A server replaces its accepted values through a slot with a snapshot.',
    fields: { ...by, slot },
  },
  reconfigure: {
    description: 'The acceptors change at "slot", as decided in the earlier slot "command".',
    fields: {
      slot,
      command: slot,
      acceptors: list(name, 'The servers that vote.'),
      weights,
      quorum,
    },
    optional: ['weights', 'quorum'],
  },
  truncate: {
    description: 'No later event refers to this slot or an earlier one.',
    fields: { slot },
  },
});

/** The schemas of the header fields specific to Multi-Paxos. */
export const PAXOS_HEADER = {
  roles: {
    description: 'The servers in each role. An omitted role defaults to all servers.',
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
      'Whose state survives a crash. With "all", proposers may continue in their old ' +
      'ballots. By default, they must start higher ones.',
  },
  firstBallot: {
    ...ballot.schema,
    description:
      'The ballot of a pre-agreed first leader. It needs no promises, and no ballot may be lower.',
  },
  firstSlot: integer(0, 'The number of the first slot. Default: 1.').schema,
} as const;
