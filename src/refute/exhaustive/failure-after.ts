import type { Execution } from '../../kernel/model/execution.js';
import { isByzantine } from '../../lower-bound/failures/adversary.js';
import { upToRound, withFailures } from '../../lower-bound/failures/omissions.js';
import type { Work } from '../../work.js';
import { describeAtLength } from '../algorithm/describe.js';
import { counterexample, type Problem } from '../algorithm/property.js';
import { searchContinuations } from '../byzantine/continuation.js';
import { shrinkExecution } from '../counterexample/shrink.js';
import { continuations } from '../executions/every-execution.js';
import { affordableSample, sampledExecutions } from '../executions/sample.js';
import { observeRounds } from '../simulator/invariant.js';
import type { Simulator } from '../simulator/simulator.js';
import { exhausting } from './exhaust.js';

/** Maximum number of states, or of executions if they cannot be merged. */
export const MOST_AFTER = 500_000;

/** Maximum number of states under Byzantine failures, where each takes more work. */
const MOST_PRODUCTS = 100_000;

/**
 * Finds a violation or fault in an execution that shares its inputs and first `round` rounds with
 * the given one.
 * @throws NoAnswer
 */
export function* failureAfter(
  simulator: Simulator,
  problem: Problem,
  given: Execution,
  round: number,
): Work<Execution | 'none' | 'limit'> {
  const past = upToRound(given, round);
  const isLater = (it: { readonly round: number }) => it.round > round;
  const joined = ({ crashes, omissions = [] }: Execution) =>
    withFailures(
      past.inputs,
      [...past.crashes, ...crashes.filter(isLater)],
      [...(past.omissions ?? []), ...omissions.filter(isLater)],
    );
  const fails = (future: Execution) => {
    if (!simulator.allows(joined(future))) return false;
    const trial = simulator.run(joined(future));
    return trial.kind === 'faulty' || counterexample(trial, problem) !== undefined;
  };
  const simplest = (future: Execution) =>
    joined(shrinkExecution(simulator, joined(future), fails, 1000));
  if (fails(past)) return past;
  const { model } = simulator;
  const isForged = isByzantine(model);
  if (isForged && round >= model.rounds) return 'none';
  const merged = yield* isForged
    ? searchContinuations(simulator, problem, past, round, MOST_PRODUCTS)
    : searchMerged(simulator, problem, past, round);
  if (merged.kind === 'through') return 'none';
  if (merged.kind === 'broken' && fails(merged.execution)) return simplest(merged.execution);
  // Byzantine continuations cannot be enumerated, so a sample has to do.
  const [futures, most] = isForged
    ? [sampledExecutions(simulator, 1), affordableSample(model)]
    : [continuations(model, past, round), MOST_AFTER];
  let tried = 0;
  for (const execution of futures) {
    if (fails(execution)) return simplest(execution);
    if (++tried > most) return 'limit';
    yield tried;
  }
  return 'none';
}

/**
 * Searches the executions whose first rounds look like the given prefix, including its
 * continuations.
 */
function* searchMerged(simulator: Simulator, problem: Problem, past: Execution, last: number) {
  const looks: string[] = [];
  observeRounds(simulator, past, (_, snapshot) => looks.push(describeAtLength(snapshot())));
  let hasMetPast = false;
  const within: Problem['within'] = (round, snapshot) => {
    const isAlike = round > last || describeAtLength(snapshot()) === looks[round];
    hasMetPast ||= isAlike && round === last;
    return isAlike;
  };
  const result = yield* exhausting(simulator, { ...problem, within }, MOST_AFTER);
  return hasMetPast ? result : ({ kind: 'unfit' } as const);
}
