import { faultyIn } from '../../../../model/failures/omissions.js';
import type { Work } from '../../../../support/work.js';
import { AlgorithmFaultError, outcomeOf } from '../../algorithm/fault.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { CONSENSUS } from '../../algorithm/property.js';
import { sampledExecutions } from '../../engine/adversary/adversaries.js';
import { confirmOutcomes } from '../../engine/plain-runs/confirm.js';
import { whyUnmerged } from '../../engine/runtime/side-effects.js';
import type { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { limitsFor } from '../../engine/search/extent.js';
import { FullSearch, tableContext, unlessUnfit } from '../../engine/search/full-search.js';
import { StateTables } from '../../engine/search/tables/state-tables.js';
import { SymmetricTables } from '../../engine/search/tables/symmetric-tables.js';
import { ValenceGraph } from './graph.js';

/** The number of random executions in which the graph is compared with a real run. */
const DRAWS = 100;

/**
 * Builds the graph of all reachable configurations and their valences (`graph.ts`), if the
 * algorithm's configurations can be merged soundly.
 * @throws AlgorithmFaultError if they cannot, or if the algorithm misbehaves
 * @throws LimitReached if there are more than `limit` states
 */
export function* buildGraph(simulator: Simulator, limit: number): Work<ValenceGraph> {
  const unmerged = whyUnmerged(simulator.effects);
  if (unmerged) throw notMergeable(unmerged);
  // These come first, so that a fault is reported with its execution.
  const drawn: Outcome[] = [];
  for (const execution of sampledExecutions(simulator, 1)) {
    if (drawn.push(outcomeOf(simulator.run(execution))) === DRAWS) break;
    yield drawn.length;
  }
  const graph = yield* buildMergedGraph(simulator, limit);
  for (const outcome of drawn) assertPredicted(graph, simulator, outcome);
  confirmOutcomes(simulator, drawn);
  return graph;
}

/** @throws AlgorithmFaultError unless the graph has the decisions of this real run */
export function assertPredicted(
  graph: ValenceGraph,
  { model }: Simulator,
  { execution, decisions }: Outcome,
): void {
  const faulty = faultyIn(execution);
  const decided = new Set(decisions.filter((_, p) => !faulty.has(p)).map((it) => it?.value));
  const { valence, mayStall } = graph.at(execution, model.rounds);
  const predicted = mayStall ? [...valence, undefined] : valence;
  if (predicted.length !== decided.size || predicted.some((it) => !decided.has(it)))
    throw notMergeable('the merged search and a real run reach different decisions');
}

function* buildMergedGraph(simulator: Simulator, limit: number): Work<ValenceGraph> {
  const context = tableContext(simulator, Number.POSITIVE_INFINITY);
  const symmetric = yield* unlessUnfit(ValenceGraph.of(new SymmetricTables(context), limit));
  if (symmetric instanceof ValenceGraph) return symmetric;
  const graph = yield* unlessUnfit(ValenceGraph.of(new StateTables(context), limit));
  if (graph instanceof ValenceGraph) return graph;
  // The graph does not know which execution leads to a misbehaviour, but the search does.
  const task = { problem: { ...CONSENSUS, properties: [] }, maxStates: limit };
  const tables = new StateTables(tableContext(simulator, limitsFor(limit).work));
  const found = yield* unlessUnfit(new FullSearch(tables, task).run());
  if (typeof found === 'object' && 'execution' in found) outcomeOf(simulator.run(found.execution));
  throw notMergeable(graph.reason);
}

function notMergeable(reason: string): AlgorithmFaultError {
  const hint = 'valences require states that are plain data, and no variables outside them';
  return new AlgorithmFaultError({ code: 'algorithm.not-comparable', reason, hint });
}
