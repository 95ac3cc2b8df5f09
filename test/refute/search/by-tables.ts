import type { Model } from '../../../src/kernel/model/model.js';
import type { Algorithm } from '../../../src/refute/algorithm/algorithm.js';
import { CONSENSUS } from '../../../src/refute/algorithm/property.js';
import { guarded } from '../../../src/refute/runtime/guarded.js';
import { Simulator } from '../../../src/refute/runtime/simulator/simulator.js';
import { exhausting, tableContext } from '../../../src/refute/search/exhaust.js';
import { type Exhausted, limitsFor } from '../../../src/refute/search/extent.js';
import { FullSearch } from '../../../src/refute/search/full-search.js';
import { searchPruned } from '../../../src/refute/search/shortcuts.js';
import { HistoryTables } from '../../../src/refute/search/tables/history-tables.js';
import { StateTables } from '../../../src/refute/search/tables/state-tables.js';
import { DeadFields } from '../../../src/refute/search/values/dead-fields.js';
import { runToEnd } from '../../../src/work.js';

/** The merged search as users get it, for an algorithm that is known to be deterministic. */
export function exhaust(algorithm: Algorithm, model: Model, problem = CONSENSUS): Exhausted {
  return runToEnd(exhausting(simulatorOf(algorithm, model), problem, limitsFor()));
}

export const TABLES = ['states', 'histories', 'pruned'] as const;

/** The merged search with one kind of tables, whether or not it pays. */
export function searchBy(
  kind: (typeof TABLES)[number],
  algorithm: Algorithm,
  model: Model,
  problem = CONSENSUS,
): Exhausted {
  const context = tableContext(simulatorOf(algorithm, model), Number.POSITIVE_INFINITY);
  const task = { problem, mostStates: 1e6, knownMessages: 0 };
  if (kind === 'pruned') {
    const deadFields = new DeadFields(context.values, model.n);
    return runToEnd(deadFields.guarding(searchPruned(context, deadFields, task, 1000)))!;
  }
  const tables = kind === 'states' ? new StateTables(context) : new HistoryTables(context);
  return runToEnd(new FullSearch(tables, task).run());
}

function simulatorOf(algorithm: Algorithm, model: Model): Simulator {
  return new Simulator(guarded(algorithm), model, undefined, {});
}
