import {
  causes,
  coin,
  DIALECT,
  header,
  invalid,
  judged,
  number,
  object,
  outcome,
  text,
  trials,
  violation,
} from './common-schema.js';
import { RUN_RESULT } from './formats.js';

const messages = {
  type: 'array',
  items: object({ message: text, peers: { type: 'array', items: number } }),
};

const trace = {
  type: 'array',
  description:
    'What happened in each round, with messages and states as text. In round 0 every process ' +
    'only begins. A process that crashes in the round has no state.',
  items: object({
    round: number,
    steps: {
      type: 'array',
      items: object(
        { process: number, sends: messages, receives: messages },
        { state: text, decides: text },
      ),
    },
  }),
};

/** The JSON Schema (2020-12) of what `sameview run --json` writes. */
export const runResultSchema = {
  $schema: DIALECT,
  title: 'sameview/run-result 1',
  description:
    'What an algorithm does in one execution: all properties hold, or some are violated; or it ' +
    'could not be run (invalid).',
  oneOf: [
    object(
      {
        ...header(RUN_RESULT),
        verdict: { enum: ['holds', 'violated'] },
        ...judged,
        ...outcome,
        violations: { type: 'array', items: violation },
      },
      { causes, trace, coin, trials: object(trials) },
    ),
    invalid(RUN_RESULT),
  ],
};
