import type { Model } from '../../../../kernel/model/model.js';
import {
  continuations,
  countExecutions,
  everyExecution,
} from '../../../../model/failures/every-execution.js';
import { executionFault } from '../../../../model/failures/execution-fault.js';
import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import { possibleFates } from '../../../../model/failures/possible-fates.js';
import { randomExecutions } from './executions/random.js';
import type { AdversaryRules } from './rules.js';

export const RELIABLE =
  'Messages between correct processes always arrive, on time, once and unchanged.';
export const NEVER_CORRUPTED = 'Messages are never delayed, duplicated or corrupted.';
export const NO_FAILURES = [
  'The model has no faulty processes and no lost messages.',
  NEVER_CORRUPTED,
];

const NOT_BYZANTINE = 'Byzantine failures were not tried; use --failures byzantine.';

/**
 * The rules of an adversary that stops processes or loses messages, but never changes a message.
 * Its executions are enumerated and searched from the same `fates`, which list what can happen to a
 * process in a round.
 * @param assumptions what a proof assumes about the failures, in sentences
 */
export function benignAdversary(model: Model, assumptions: readonly string[]): AdversaryRules {
  const fates = possibleFates(model);
  return {
    validate: (execution) => executionFault(model, execution),
    sample: (_, seed) => randomExecutions(model, seed),
    all: {
      list: () => everyExecution(model, fates),
      count: () => countExecutions(model, fates),
      after: (past, done) => continuations(model, fates, past, done),
    },
    fates,
    defaults: { validity: 'proposed' },
    caveats: () => ({
      search: [NOT_BYZANTINE],
      proof: [...(model.f === 0 ? NO_FAILURES : assumptions), NOT_BYZANTINE],
      brief: [briefText(model)],
    }),
  };
}

function briefText(model: Model): string {
  const network = failuresOf(model).blamesProcesses
    ? 'Messages between correct processes always arrive'
    : 'Processes never crash';
  return `${network}, and Byzantine failures were not tried.`;
}
