import type { Execution, Value } from '../../../../kernel/model/execution.js';
import { byzantineOf } from '../../../../model/failures/adversary.js';
import { decidedValue, valueKey } from '../../algorithm/decided-value.js';
import type { Decision, Outcome } from '../../algorithm/outcome.js';
import {
  type Counterexample,
  counterexample,
  type Problem,
  withStandardProperties,
} from '../../algorithm/property.js';
import { sampledExecutions } from '../adversary/adversaries.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { runWatched } from '../runtime/simulator/watched.js';

/**
 * A result of `decide` that is ignored. `counts` is the earlier, final decision, or undefined if
 * only the result after the last round counts.
 */
export interface UncountedAnswer {
  readonly execution: Execution;
  readonly process: number;
  readonly answer: Decision;
  readonly counts: Decision | undefined;
  /** Set if no counterexample was seen that would remain if the algorithm set `early`. */
  readonly explainsViolation?: true;
}

/** Maximum number of executions to search for such answers. */
const MAX_EXECUTIONS = 50;

/**
 * Searches for a result of `decide` that is ignored. For an `early` algorithm, that is a change of
 * decision. Otherwise it is a decision before the last round, which only matters for uniform
 * agreement. This needs separate runs, because calling `decide` after every round may change the
 * state.
 */
export function uncountedAnswer(
  simulator: Simulator,
  { properties }: Problem,
  executions: Iterable<Execution>,
): UncountedAnswer | undefined {
  if (!simulator.algorithm.early && !properties.includes('uniform')) return undefined;
  let looked = 0;
  for (const execution of executions) {
    const { found } = answersIn(simulator, execution);
    if (found) return found.counts || !returnsEstimate(simulator, execution) ? found : undefined;
    if (++looked === MAX_EXECUTIONS) break;
  }
  return undefined;
}

/** Whether `decide` has a result before the first round that it later changes, as in FloodSet. */
function returnsEstimate(simulator: Simulator, execution: Execution): boolean {
  const [zeros, ones] = [0, 1].map((value) => execution.inputs.map(() => value));
  const inputVectors = [ones!.with(0, 0), zeros!.with(0, 1), ones!];
  const executions = [execution, ...inputVectors.map((inputs) => ({ inputs, crashes: [] }))];
  return executions.some((it) => answersIn(simulator, it).hasEstimate);
}

/**
 * The ignored decision that explains why an algorithm without `early` misses a deadline. Undefined
 * if its first decisions violate a property too, in the counterexample or in another execution.
 */
export function forgottenEarly(
  simulator: Simulator,
  problem: Problem,
  { execution, violation }: Counterexample,
): UncountedAnswer | undefined {
  if (violation.property !== 'termination' || !violation.ignoresEarlyDecisions) return undefined;
  const standard = withStandardProperties(problem);
  let looked = 0;
  for (const executions of [[execution], sampledExecutions(simulator, 1)])
    for (const it of executions) {
      const { first } = answersIn(simulator, it);
      const decisions = it.inputs.map((_, p) => first[p]);
      if (counterexample({ execution: it, decisions }, standard)) return undefined;
      if (++looked === MAX_EXECUTIONS) break;
    }
  const { found } = answersIn(simulator, execution);
  return found && { ...found, explainsViolation: true };
}

/** Each process's first decision if `decide` is called after every round, and an ignored one. */
function answersIn(
  simulator: Simulator,
  execution: Execution,
): {
  readonly first: Outcome['decisions'];
  readonly found: UncountedAnswer | undefined;
  readonly hasEstimate: boolean;
} {
  const { algorithm, model } = simulator;
  const byzantine = byzantineOf(model, execution);
  let first: (Decision | undefined)[] = [];
  let found: UncountedAnswer | undefined;
  let hasEstimate = false;
  runWatched(simulator, execution, {
    stepped(process, round, _, state) {
      if (round === 0 && process === 0) first = [];
      const value = byzantine.has(process) ? undefined : valueIn(state);
      if (value === undefined) return;
      const answer = { value, round };
      const counts = first[process];
      first[process] ??= answer;
      const isChanged = valueKey((counts ?? answer).value) !== valueKey(value);
      hasEstimate ||= isChanged && counts?.round === 0;
      const isUncounted = algorithm.early ? isChanged : round < model.rounds;
      if (isUncounted) found ??= { execution, process, answer, counts };
    },
  });
  return { first, found, hasEstimate };

  function valueIn(state: unknown): Value | undefined {
    try {
      return decidedValue(algorithm.decide(state), model);
    } catch {
      // `decide` is allowed to throw in a round where its result would be ignored.
      return undefined;
    }
  }
}
