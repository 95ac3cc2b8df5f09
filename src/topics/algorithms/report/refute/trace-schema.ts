import { number, numbers, object, text } from './common-schema.js';

const shown = { ...text, description: 'The same value as reports show it, if it has such a text.' };

const messages = {
  type: 'array',
  items: object({ message: text, peers: numbers }, { shown }),
};

const marks = object(
  { sends: numbers, receives: numbers, state: { type: 'boolean' }, decides: { type: 'boolean' } },
  {},
  { description: 'What led to the wrong decision. Messages are listed by the other process.' },
);

/** The JSON Schema for the `trace` field in the output of `run` and `refute`. */
export const trace = {
  type: 'array',
  description:
    'What happened in each round, with messages and states as text. Round 0 holds the initial ' +
    'states. A process that crashes in the round has no state.',
  items: object({
    round: number,
    steps: {
      type: 'array',
      items: object(
        { process: number, sends: messages, receives: messages },
        { state: text, shownState: shown, decides: text, marks },
      ),
    },
  }),
};
