import { hasSignatures } from '../../lower-bound/failures/adversary.js';
import { allPropose } from '../../lower-bound/failures/omissions.js';
import type { Work } from '../../work.js';
import { adversaryOf } from '../adversary/adversaries.js';
import type { Problem } from '../algorithm/property.js';
import { languageOf } from '../runtime/language.js';
import { isDeterministic, whyUnmerged } from '../runtime/side-effects.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { WorkMeter } from '../runtime/work-meter.js';
import { withForgeries } from './escalation.js';
import type { Exhausted, SearchLimits } from './extent.js';
import type { Repertoire } from './forgeries/repertoire.js';
import { FullSearch, type SearchTask, unlessUnfit } from './full-search.js';
import { hasInvariant, isSymmetric } from './products/judge.js';
import { byHistories, withoutDeadFields } from './shortcuts.js';
import { StateTables } from './tables/state-tables.js';
import type { TableContext } from './tables/step-tables.js';
import { SymmetricTables } from './tables/symmetric-tables.js';
import { Values } from './values/values.js';

/**
 * Searches all executions of a model by merging them. The search is always the same, but it runs
 * on the tables that merge the most for this algorithm:
 *
 * 1. with symmetry, until a step shows that the algorithm distinguishes its processes;
 * 2. otherwise by comparing states, and if that is slow, with one of the `shortcuts`.
 *
 * @throws NoAnswer
 */
export function* exhausting(
  simulator: Simulator,
  problem: Problem,
  limits: SearchLimits,
  crossCheck?: SearchTask['crossCheck'],
): Work<Exhausted> {
  const reason = whyUnmerged(simulator.effects);
  if (reason) return { kind: 'unfit', reason };
  const context = tableContext(simulator, limits.work);
  const task = {
    problem,
    mostStates: limits.states,
    knownMessages: knownMessages(simulator),
    crossCheck,
  };
  const tables = new StateTables(context, { keepsLast: hasInvariant(problem) });
  const search = (repertoire?: Repertoire) =>
    unlessUnfit(comparingStates(simulator, tables, { ...task, ...(repertoire && { repertoire }) }));
  if (adversaryOf(simulator.model).forging) return yield* withForgeries(search, context);
  const symmetric = isSymmetric(problem)
    ? yield* unlessUnfit(new FullSearch(new SymmetricTables(context), task).run())
    : undefined;
  // Hiding the senders can make a sound algorithm fail, so only the second search gets to say so.
  if (symmetric && symmetric.kind !== 'unfit') return symmetric;
  const result = yield* search();
  if (result.kind !== 'limit' || !symmetric) return result;
  return {
    ...result,
    extent: { ...result.extent, stop: { ...result.extent.stop!, asymmetry: symmetric.reason } },
  };
}

/** What tables need for the simulator's algorithm, with a limit on their work. */
export function tableContext(
  { algorithm, model, recorder, effects }: Simulator,
  mostWork: number,
): TableContext {
  const meter = new WorkMeter(mostWork, languageOf(algorithm).callCost);
  return {
    algorithm,
    model,
    recorder,
    values: new Values(),
    meter,
    isDeterministic: isDeterministic(effects),
  };
}

/** The search pauses while a shortcut is tried, and goes on if the shortcut has no result. */
function* comparingStates(
  simulator: Simulator,
  tables: StateTables,
  task: SearchTask,
): Work<Exhausted> {
  const search = new FullSearch(tables, task);
  // Checks and signatures need whole states, and another process compares its states itself.
  const shortcuts =
    tables.options.keepsLast ||
    hasSignatures(tables.model) ||
    languageOf(tables.algorithm).states !== 'objects'
      ? []
      : [byHistories(search, tables), withoutDeadFields(search, tables, simulator)];
  const work = search.run();
  for (let step = work.next(); ; step = work.next()) {
    if (step.done) return step.value;
    yield step.value;
    for (const shortcut of shortcuts) {
      const result = shortcut.isDue() ? yield* unlessUnfit(shortcut.attempt()) : undefined;
      if (result && result.kind !== 'unfit') return result;
    }
  }
}

/** A lower bound on the messages in one execution, from real runs. */
function knownMessages(simulator: Simulator): number {
  const trial = simulator.observe(allPropose(simulator.model.n, 1));
  const { latest, most } = simulator.sent;
  return trial.kind === 'ran' ? most || latest : 0;
}
