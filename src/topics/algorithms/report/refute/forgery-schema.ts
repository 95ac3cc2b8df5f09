import { FORGES } from '../../../../model/failures/adversary.js';
import { number, object, outcome, text, violation } from './common-schema.js';

/* The parts of `sameview/refutation` that say which forged messages a search covers. */

const round = object({
  round: number,
  whole: { ...number, description: 'The number of distinct messages that correct processes send.' },
  hasMixtures: { type: 'boolean', description: 'Whether all mixtures of their parts are covered.' },
  messages: {
    ...text,
    description:
      'The mixtures, such as "{sender: 0–4, value: 0 or 1}", or else one of the whole messages.',
  },
});

export const forgeries = object(
  {
    forge: { enum: FORGES },
    signatures: { type: 'boolean' },
    rounds: { type: 'array', items: round },
  },
  {
    isOpaque: { const: true, description: "A program's messages are neither mixed nor damaged." },
    edits: object(
      { searched: number },
      { sampled: number, total: number },
      { description: 'The messages with one edit, of which an execution has at most one.' },
    ),
    opaqueField: { ...text, description: 'The path to a hash or a tag in a signature.' },
    uncovered: object(
      { round: number, message: text },
      {},
      { description: 'An example of a message that is not covered.' },
    ),
    leftOut: object(
      { execution: text, function: text, process: number, round: number, error: text },
      {},
      { description: 'The executions in which the algorithm throws were left out. This is one.' },
    ),
  },
  { description: 'With Byzantine failures, the forged messages that the search covers.' },
);

export const malformed = object(
  { execution: text, explanation: text },
  { decisions: outcome.decisions, violation, again: text },
  {
    description:
      'An execution in which damaged messages, which are not covered, mislead a process.',
  },
);
