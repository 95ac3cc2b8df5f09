import type { Execution } from '../../kernel/model/execution.js';
import type { Work } from '../../work.js';
import { type Algorithm, always } from '../algorithm/algorithm.js';
import type { AlgorithmFault } from '../algorithm/fault.js';
import { CONSENSUS, type Problem } from '../algorithm/property.js';
import { shrinkExecution } from '../counterexample/shrink.js';
import { propertyOfCheck } from '../simulator/invariant.js';
import type { Simulator } from '../simulator/simulator.js';
import { exhausting } from './exhaust.js';

/** Shrinks the execution in which an exception occurs. Other faults are returned unchanged. */
export function simplestFault(
  simulator: Simulator,
  fault: AlgorithmFault,
  limit: number,
): AlgorithmFault {
  if (fault.code !== 'algorithm.threw') return fault;
  const sameIn = (execution: Execution) => {
    const trial = simulator.observe(execution);
    const its = trial.kind === 'faulty' ? trial.fault : undefined;
    return its?.code === fault.code && placeOf(its) === placeOf(fault) ? its : undefined;
  };
  const stillThrows = (execution: Execution) => sameIn(execution) !== undefined;
  return sameIn(shrinkExecution(simulator, fault.execution, stillThrows, limit)) ?? fault;
}

function placeOf({ call, stack, error }: AlgorithmFault & { code: 'algorithm.threw' }): string {
  return `${call.function} ${stack?.[0] ?? error}`;
}

/**
 * Finds an execution in which the algorithm throws. A merged search stops at an exception without
 * knowing the path to it, so this search treats the exception as a state.
 */
export function* throwingExecution(
  simulator: Simulator,
  limit: number,
): Work<Execution | undefined> {
  const its = simulator.of(catching(simulator.algorithm));
  const check = always<Caught>(({ states }) => states.every((it) => !it?.hasThrown));
  const property = propertyOfCheck(check, its);
  const problem: Problem = { ...CONSENSUS, properties: [property] };
  const result = yield* exhausting(its, problem, limit);
  return result.kind === 'broken' ? result.execution : undefined;
}

interface Caught {
  state?: unknown;
  hasThrown?: true;
}

function catching(algorithm: Algorithm): Algorithm<Caught> {
  const attempt = <T>(caught: Caught, call: () => T): T | undefined => {
    try {
      return call();
    } catch {
      caught.hasThrown = true;
      return undefined;
    }
  };
  const step = (caught: Caught, call: () => unknown) =>
    Object.assign(caught, { state: attempt(caught, call) });
  return {
    ...algorithm,
    init: (p, n, f, input) => step({}, () => algorithm.init(p, n, f, input)),
    send: (it, round, to) => attempt(it, () => algorithm.send(it.state, round, to)),
    receive: (it, round, inbox) => step(it, () => algorithm.receive(it.state, round, inbox)),
    decide: (it) => attempt(it, () => algorithm.decide(it.state)),
  };
}
