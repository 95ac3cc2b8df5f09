/*
 * Chooses the executions in which `cross-check.ts` compares a search with plain runs, whose
 * processes share nothing. Work and costs are in the units of a `WorkMeter`.
 */

import type { Execution } from '../../../../kernel/model/execution.js';
import { adversaryOf, sampledExecutions } from '../adversary/adversaries.js';
import type { PlainProgram } from '../runtime/plain-program.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { SECOND_OF_WORK } from '../runtime/work-meter.js';

/** Up to this many executions are all run. */
const FEW_EXECUTIONS = 200;

/** A sample has this many executions if they take no more than this work, and at least two. */
const SAMPLE = { executions: 200, work: 0.25 * SECOND_OF_WORK };

/** A smaller one is enough if the search's steps are checked as well. */
const SAMPLE_WITH_STEP_CHECK = { executions: 32, work: 0.02 * SECOND_OF_WORK };

/** Only plain runs can show that an assumption is false, so all are run if they take this much. */
const WORK_IF_ASSUMED = 3 * SECOND_OF_WORK;

/** The cost of running an algorithm that needs no instances, and of passing one message. */
const [OWN_COST, MESSAGE_COST] = [{ start: 0, call: 1 }, 2];

/** A search begins with seed 1, and those executions have been run already. */
const SEED = 2;

/** The executions to compare with plain runs. */
export interface ChosenExecutions {
  readonly executions: Iterable<Execution>;
  /** Whether every execution is indistinguishable from one of them. */
  readonly isAll: boolean;
}

/**
 * All executions if there are few, and otherwise failure-free ones and a seeded sample.
 * The choice depends on counted work and not on a clock, so it is the same on every machine.
 */
export function executionsToCompare(
  simulator: Simulator,
  { hasSteps, isInDoubt }: { readonly hasSteps: boolean; readonly isInDoubt: boolean },
): ChosenExecutions {
  const { model } = simulator;
  const { start, call } = simulator.plain?.cost ?? OWN_COST;
  const costPerExecution = model.n * (start + model.rounds * (2 * call + model.n * MESSAGE_COST));
  const sample = hasSteps ? SAMPLE_WITH_STEP_CHECK : SAMPLE;
  const size = Math.ceil(Math.max(2, Math.min(sample.executions, sample.work / costPerExecution)));
  const maxExecutions = Math.max(
    FEW_EXECUTIONS,
    isInDoubt ? WORK_IF_ASSUMED / costPerExecution : 0,
  );
  const { canonical, all } = adversaryOf(model);
  const list = canonical ?? all;
  const isFew = list && (list.count() ?? Number.POSITIVE_INFINITY) <= maxExecutions;
  return isFew
    ? { executions: list.list(), isAll: true }
    : { executions: sampleOf(simulator, size), isAll: false };
}

/** The work of playing one process from `init` to its decision. */
export function costOfHistory({ model, plain }: Simulator): number {
  const { start, call, batchedCall = call }: PlainProgram['cost'] = plain?.cost ?? OWN_COST;
  return start + model.rounds * (2 * batchedCall + model.n * MESSAGE_COST);
}

/** Failure-free executions, and then random ones. */
export function* sampleOf(simulator: Simulator, size: number): Generator<Execution> {
  const { n, values = 2 } = simulator.model;
  const vectors = BigInt(values) ** BigInt(n);
  const count = vectors < size / 2 ? Number(vectors) : Math.floor(size / 2);
  // If there are too many input vectors, these are spread evenly from the first to the last.
  for (let i = 0; i < count; i++) {
    const index = (BigInt(i) * (vectors - 1n)) / BigInt(Math.max(1, count - 1));
    const inputs = Array.from(index.toString(values).padStart(n, '0'), Number);
    yield { inputs, crashes: [] };
  }
  const drawn = sampledExecutions(simulator, SEED);
  for (let i = count; i < size; i++) yield drawn.next().value;
}
