import type { Execution } from '../../kernel/model/execution.js';
import { faultyIn } from '../../lower-bound/failures/omissions.js';
import type { Work } from '../../work.js';
import { outcomeOf } from '../algorithm/fault.js';
import { copyMessage } from '../algorithm/message.js';
import { CONSENSUS, type Problem } from '../algorithm/property.js';
import { conclusionOf, type Exhausted, unlessUnfit } from '../exhaustive/exhaust.js';
import { Behaviour } from '../merging/behaviour.js';
import { judgeOf } from '../merging/tally.js';
import type { Simulator } from '../simulator/simulator.js';
import { runWatched } from '../simulator/watched.js';
import { ProductSearch } from './product-search.js';

/**
 * Searches the Byzantine executions that share their inputs and first `rounds` rounds with `past`.
 * The messages that can be forged come from all executions, so those are searched first.
 */
export function searchContinuations(
  simulator: Simulator,
  problem: Problem,
  past: Execution,
  rounds: number,
  limit: number,
): Work<Exhausted> {
  const { algorithm, model, recorder } = simulator;
  return unlessUnfit(simulator, function* () {
    const keepsLast = judgeOf(problem).visit !== undefined;
    const tables = new Behaviour(algorithm, model, false, recorder, { keepsLast });
    const anything = { ...CONSENSUS, properties: [], ignoresFaultyInputs: true };
    const all = new ProductSearch(tables, anything, limit);
    const covered = yield* conclusionOf(all);
    if (covered.kind !== 'through') return covered;
    const messages = Array.from({ length: rounds }, () =>
      past.inputs.map(() => new Int32Array(model.n)),
    );
    const trial = runWatched(simulator, past, {
      stepped(to, round, inbox) {
        for (const { from, message } of round <= rounds ? inbox : [])
          messages[round - 1]![from]![to] = tables.values.numberOf(copyMessage(message));
      },
    });
    outcomeOf(trial);
    const fixed = { inputs: past.inputs, byzantine: [...faultyIn(past)], messages, sent: all.sent };
    return yield* conclusionOf(new ProductSearch(tables, problem, limit, fixed));
  });
}
