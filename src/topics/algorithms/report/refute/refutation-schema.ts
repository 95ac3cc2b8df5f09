import { FORGES } from '../../../../model/failures/adversary.js';
import type { ForEachOption } from '../../algorithm/setting.js';
import { REFUTATION, RUN_RESULT } from '../../json-headers.js';
import { plainRuns, verdictBasisFields } from './assumption-schema.js';
import {
  causes,
  coin,
  counted,
  DIALECT,
  header,
  invalid,
  leadingFields,
  model,
  number,
  numbers,
  object,
  outcome,
  text,
  texts,
  told,
  trials,
  violation,
} from './common-schema.js';
import { forgeries, malformed } from './forgery-schema.js';
import { trace } from './trace-schema.js';

const options: ForEachOption<object> = {
  n: number,
  f: number,
  rounds: number,
  failures: text,
  forge: { enum: FORGES },
  signatures: { type: 'boolean' },
  values: number,
  valueNames: texts,
  agreement: number,
  validity: text,
  uniform: { type: 'boolean' },
  deadline: numbers,
  properties: texts,
  coin,
  assumeStateless: { type: 'boolean' },
  hashSeed: number,
};

const setting = object({}, options, {
  description: "The options that were checked, as the library's `refute` takes them.",
});

const stop = object(
  { round: number, statesByRound: { type: 'array', items: counted } },
  {
    factor: {
      type: 'number',
      description: 'The estimated work of the whole search, as a multiple of the work done.',
    },
    asymmetry: { ...text, description: 'Why the processes are not interchangeable.' },
  },
  { description: 'How far the search got before it reached its limit.' },
);

const provable = object(
  { n: number, f: number },
  { values: number },
  { description: 'A smaller size for which a short search is complete.' },
);

const coverage = {
  description: 'How much was searched.',
  oneOf: [
    object(
      { kind: { const: 'merged' }, states: counted, transitions: counted },
      { stop },
      { description: 'All executions, merging those that reach the same state.' },
    ),
    object(
      { kind: { const: 'each' }, executions: counted, because: text },
      {},
      { description: 'Executions run one by one, because they cannot be merged.' },
    ),
    object({ kind: { const: 'random' }, executions: counted, seed: number }),
  ],
};

const executions = {
  ...counted,
  description: 'How many executions the model has. Omitted if they were not counted.',
};

const hexagon = object(
  {
    windows: {
      type: 'array',
      items: object({ correct: numbers, inputs: numbers, decisions: outcome.decisions }),
    },
    violated: { ...number, description: 'The index of the window that is the counterexample.' },
  },
  {},
  {
    description:
      'For Byzantine failures with n ≤ 3f, the three executions of the proof. Inputs and ' +
      'decisions are listed for the correct processes only.',
  },
);

const refuted = {
  property: { ...text, description: 'The violated property.' },
  explanation: texts,
  found: object(
    {
      method: { enum: ['proof', 'exhaustive', 'random'] },
      runs: { ...counted, description: 'Number of executions run individually.' },
    },
    { coverage, hexagon },
  ),
  counterexample: object({ ...outcome, violation }),
  shrunk: object(
    { ...outcome, violation, runs: counted, minimal: { type: 'boolean' } },
    {},
    { description: 'The shrunk counterexample. It is minimal if nothing more can be removed.' },
  ),
  again: { ...text, description: 'The command that reproduces the shrunk counterexample.' },
};

const tipping = object(
  {
    links: counted,
    index: counted,
    name: text,
    witness: number,
    before: object(outcome),
    after: object(outcome),
  },
  {},
  { description: 'The link of the chain at which the decision changes.' },
);

const lastDecisions = {
  type: 'array',
  description:
    'For an early-deciding algorithm, the round by which every correct process has ' +
    'decided, for each number of faulty processes.',
  items: object(
    { faulty: number, round: number },
    { bound: { ...number, description: 'The textbook bound on deciding, if one applies.' } },
  ),
};

const sometimes = {
  type: 'array',
  description: 'Reachability checks. A proof requires all of them to be reached.',
  items: object(
    { name: text, status: { enum: ['reached', 'never', 'not-seen'] } },
    { execution: text, coin },
  ),
};

const decisionRounds = object(
  {
    isSample: { type: 'boolean' },
    executions: counted,
    byRound: { type: 'array', items: counted },
  },
  {},
  { description: 'Execution counts, indexed by the round of the last correct decision.' },
);

/** The JSON Schema (2020-12) for the output of `sameview refute --json`. */
export const refutationSchema = {
  $schema: DIALECT,
  title: 'sameview/refutation 1',
  description:
    'The result of checking an algorithm: refuted, proven, no counterexample found ' +
    '(not-found), or could not be checked (invalid). Counts of executions, links and states ' +
    'are strings.',
  oneOf: [
    object(
      { ...header(REFUTATION), verdict: { const: 'refuted' }, ...leadingFields, ...refuted },
      {
        setting,
        ...verdictBasisFields,
        tipping,
        told,
        causes,
        trace,
        unsettled: {
          type: 'array',
          items: object({ n: number, f: number }),
          description: 'Sizes below the smallest that were neither refuted nor proven.',
        },
        coin,
        trials: object(
          {
            ...trials,
            along: { type: 'array', items: counted },
            worst: object({ index: counted, execution: text }),
          },
          {},
          { description: 'The failures in the worst execution of the chain, and in each one.' },
        ),
        smallest: object(
          { model, ...refuted },
          { algorithm: text, tipping, coin, told, causes, trace },
          { description: 'The counterexample for the smallest n and f.' },
        ),
      },
    ),
    object(
      { ...header(REFUTATION), verdict: { const: 'proven' }, ...leadingFields, coverage },
      {
        setting,
        ...verdictBasisFields,
        executions,
        mostMessages: { ...number, description: 'Maximum number of messages in any execution.' },
        lastDecisions,
        plainRuns,
        sometimes,
        decisionRounds,
        forgeries,
        malformed,
        example: object(outcome, {}, { description: 'A failure-free execution.' }),
        scope: {
          ...texts,
          description: 'The limits of the model.',
        },
      },
    ),
    object(
      { ...header(REFUTATION), verdict: { const: 'not-found' }, ...leadingFields, coverage },
      {
        setting,
        ...verdictBasisFields,
        provable,
        forgeries,
        executions,
        sometimes,
        coins: { type: 'array', items: coin },
      },
    ),
    invalid(REFUTATION),
  ],
};

const sent = {
  ...number,
  description:
    'Number of messages sent, including lost ones, but not those of Byzantine processes.',
};

/** The JSON Schema (2020-12) for the output of `sameview run --json`. */
export const runResultSchema = {
  $schema: DIALECT,
  title: 'sameview/run-result 1',
  description:
    'The result of one execution: all properties hold, some are violated, or the algorithm ' +
    'could not be run (invalid).',
  oneOf: [
    object(
      {
        ...header(RUN_RESULT),
        verdict: { enum: ['holds', 'violated'] },
        ...leadingFields,
        ...outcome,
        violations: { type: 'array', items: violation },
      },
      { told, messages: sent, causes, trace, coin, trials: object(trials) },
    ),
    invalid(RUN_RESULT),
  ],
};
