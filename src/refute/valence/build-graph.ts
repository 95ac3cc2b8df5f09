import { faultyIn } from '../../lower-bound/failures/omissions.js';
import { LimitReached, type Work } from '../../work.js';
import { describe } from '../algorithm/describe.js';
import { NoAnswer, outcomeOf } from '../algorithm/fault.js';
import type { Outcome } from '../algorithm/outcome.js';
import { randomExecutions } from '../executions/random.js';
import { throwingExecution } from '../exhaustive/exception.js';
import { Behaviour } from '../merging/behaviour.js';
import { Opaque } from '../merging/kind.js';
import { Lockstep } from '../merging/lockstep.js';
import type { Simulator } from '../simulator/simulator.js';
import { ValenceGraph } from './graph.js';

/** The number of random executions in which the graph is compared with a real run. */
const DRAWS = 100;

/**
 * Builds the valence graph if the algorithm's configurations can be merged soundly.
 * @throws NoAnswer if they cannot, or if the algorithm misbehaves
 * @throws LimitReached if there are more than `limit` states
 */
export function* buildGraph(simulator: Simulator, limit: number): Work<ValenceGraph> {
  const { model, effects } = simulator;
  if (effects.changes) throw notMergeable(`it changes ${effects.changes}`);
  // These come first, so that a fault is reported with its execution.
  const drawn: Outcome[] = [];
  for (const execution of randomExecutions(model, 1)) {
    if (drawn.push(outcomeOf(simulator.run(execution))) === DRAWS) break;
    yield drawn.length;
  }
  const graph = yield* merged(simulator, limit);
  for (const outcome of drawn) assertPredicted(graph, simulator, outcome);
  return graph;
}

/** @throws NoAnswer unless the graph has the decisions of this real run */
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

function* merged(simulator: Simulator, limit: number): Work<ValenceGraph> {
  const { algorithm, model, recorder } = simulator;
  try {
    const each = new Behaviour(algorithm, model, true, recorder, { keepsNumbers: true });
    return yield* ValenceGraph.of(new Lockstep(each), limit);
  } catch (error) {
    // Any other failure may be caused by hiding process numbers from the algorithm.
    if (error instanceof NoAnswer || error instanceof LimitReached) throw error;
  }
  try {
    return yield* ValenceGraph.of(new Behaviour(algorithm, model, false, recorder), limit);
  } catch (error) {
    if (error instanceof NoAnswer || error instanceof LimitReached) throw error;
    if (error instanceof Opaque) throw notMergeable(`a state holds ${error.message}`);
    const throwing = yield* throwingExecution(simulator, limit);
    if (throwing) outcomeOf(simulator.observe(throwing));
    throw notMergeable(describe(error));
  }
}

function notMergeable(reason: string): NoAnswer {
  const hint = 'valences require states that are plain data, and no variables outside them';
  return new NoAnswer({ code: 'algorithm.not-comparable', reason, hint });
}
