import { forcedValue } from '../../../kernel/chain/problem.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { isSame } from '../../../model/notation/same-execution.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import { length } from '../../../similarity/chain/derivation.js';
import { constructedChain } from '../../../similarity/generate/construction.js';
import type { Distances } from './distances.js';

/** The executions at which a solution may start, or those at which it may end. */
interface TaskEnd {
  has(execution: Execution): boolean;
  /** The number of links from an execution to the nearest of them that is known. */
  distanceTo(execution: Execution, measure: 'jump' | 'constructed'): number;
}

export interface TaskEnds {
  readonly start: TaskEnd;
  readonly end: TaskEnd;
  /** The length of sameview's own solution, whatever ends an answer aims at. */
  readonly links: number;
}

/** Undefined if a task asks neither for the bound nor for two ends. */
export function taskEnds(
  { claim, from, to }: ChainRequirements,
  distances: Distances,
): TaskEnds | undefined {
  if (claim !== 'bound' && !(from && to)) return undefined;
  const { model } = distances;
  const endAt = (fixed: Execution | undefined, value: 0 | 1): TaskEnd => {
    const has = (it: Execution): boolean =>
      fixed ? isSame(it, fixed, model.rounds) : forcedValue(model, it) === value;
    const near = (it: Execution): readonly Execution[] =>
      fixed ? [fixed] : variants(it, value, model).filter(has);
    return {
      has,
      distanceTo: (it, measure) => Math.min(...near(it).map((end) => distances[measure](it, end))),
    };
  };
  const isFromOne = from ? forcedValue(model, from) === 1 : to && forcedValue(model, to) === 0;
  const start = endAt(from, isFromOne ? 1 : 0);
  const end = endAt(to, isFromOne ? 0 : 1);
  if (to && !from) return { start, end, links: start.distanceTo(to, 'constructed') };
  const constructed = end.distanceTo(from ?? allPropose(model.n, 0), 'constructed');
  const textbook = from ? undefined : constructedChain(model);
  return { start, end, links: textbook ? Number(length(textbook.derivation)) : constructed };
}

/** An execution with `value` for no, one or every input, each with and without its failures. */
function variants(execution: Execution, value: 0 | 1, { n }: Model): readonly Execution[] {
  const { inputs: own, crashes } = execution;
  // The sender's input decides a broadcast, and that of a crashed process is cheapest to change.
  const changed = [0, ...crashes.map((it) => it.process)].map((p) => own.with(p, value));
  return [own, ...changed, allPropose(n, value).inputs].flatMap((inputs) => [
    { ...execution, inputs },
    { inputs, crashes: [] },
  ]);
}
