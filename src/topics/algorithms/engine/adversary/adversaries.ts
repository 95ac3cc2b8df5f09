import type { Execution } from '../../../../kernel/model/execution.js';
import type { Model } from '../../../../kernel/model/model.js';
import { type AlgorithmFailures, failuresName } from '../../../../model/failures/adversary.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { byzantineAdversary } from './byzantine/adversary.js';
import { cleanCrashAdversary, crashAdversary, limitedCrashAdversary } from './crashes.js';
import { messageLossAdversary, omissionAdversary } from './omissions.js';
import type { AdversaryRules } from './rules.js';

/** Every failure model needs a row, so a new one cannot be searched by another model's rules. */
const ADVERSARY_RULES: Readonly<Record<AlgorithmFailures, (model: Model) => AdversaryRules>> = {
  crash: crashAdversary,
  'one-per-round': limitedCrashAdversary,
  'clean-crash': cleanCrashAdversary,
  'send-omission': omissionAdversary,
  'receive-omission': omissionAdversary,
  'general-omission': omissionAdversary,
  'message-loss': messageLossAdversary,
  byzantine: byzantineAdversary,
};

/** What the adversary may do in a model. */
export function adversaryOf(model: Model): AdversaryRules {
  return ADVERSARY_RULES[failuresName(model)](model);
}

/**
 * An endless, seeded stream of random executions of the simulator's model.
 * @throws AlgorithmFaultError
 */
export function sampledExecutions(simulator: Simulator, seed: number): Generator<Execution, never> {
  return adversaryOf(simulator.model).sample(simulator, seed);
}

/** The number of executions that a proof covers, or undefined if they are not counted. */
export function executionsIn(model: Model): bigint | undefined {
  const { canonical, all } = adversaryOf(model);
  return (canonical ?? all)?.count();
}
