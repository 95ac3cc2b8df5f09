import type { Model } from '../../../src/kernel/model/model.js';
import type { Algorithm } from '../../../src/refute/algorithm/algorithm.js';
import { guarded } from '../../../src/refute/algorithm/guarded.js';
import { CONSENSUS } from '../../../src/refute/algorithm/property.js';
import { exhausting, tableContext } from '../../../src/refute/exhaustive/exhaust.js';
import { type Exhausted, limitsFor } from '../../../src/refute/exhaustive/extent.js';
import { FullSearch } from '../../../src/refute/exhaustive/full-search.js';
import { searchPruned } from '../../../src/refute/exhaustive/shortcuts.js';
import { DeadFields } from '../../../src/refute/merging/dead-fields.js';
import { HistoryTables } from '../../../src/refute/merging/history-tables.js';
import { StateTables } from '../../../src/refute/merging/state-tables.js';
import { Simulator } from '../../../src/refute/simulator/simulator.js';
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
