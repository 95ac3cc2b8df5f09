import { VALENCE } from '../../json-headers.js';
import {
  coin,
  counted,
  DIALECT,
  header,
  invalid,
  leadingFields,
  number,
  object,
  outcome,
  text,
  texts,
  violation,
} from '../refute/common-schema.js';

const configuration = object({
  execution: { ...text, description: 'The inputs and the failures so far, in execution notation.' },
  round: { ...number, description: 'The number of completed rounds.' },
  valence: {
    type: 'array',
    items: number,
    description: 'The values that a correct process decides in some continuation.',
  },
});

function configurations(description: string) {
  return { type: 'array', items: configuration, description };
}

const proof = object(
  {
    path: configurations('Steps 1 and 2: a bivalent configuration for each round before the last.'),
    counterexample: object({ ...outcome, violation, explanation: text }),
  },
  {
    similar: object(
      { ...outcome, witness: number },
      {},
      { description: 'An execution that the witness cannot distinguish from the counterexample.' },
    ),
  },
  { description: 'The bivalence proof for a too-fast algorithm, with one crash per round.' },
);

/** The JSON Schema (2020-12) for the output of `sameview valence --json`. */
export const valenceSchema = {
  $schema: DIALECT,
  title: 'sameview/valence 1',
  description: "The valences of an algorithm's configurations, or why there are none (invalid).",
  oneOf: [
    object(
      {
        ...header(VALENCE),
        verdict: { enum: ['bivalent', 'univalent', 'refuted'] },
        algorithm: leadingFields.algorithm,
        model: leadingFields.model,
        notes: leadingFields.notes,
        states: { ...counted, description: 'The number of configurations after merging.' },
        bivalentInputs: { ...texts, description: 'The bivalent inputs, such as "011".' },
        initial: configurations('Every initial configuration.'),
        adversary: configurations('A longest path of bivalent configurations, by round.'),
      },
      {
        coin,
        along: configurations('The configurations of the given execution, by round.'),
        proof,
        again: { ...text, description: 'The command that reproduces the violation.' },
      },
    ),
    invalid(VALENCE),
  ],
};
