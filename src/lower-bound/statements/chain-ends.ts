import { areForcedApart, forcedValue } from '../../kernel/chain/problem.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { briefExecution } from '../../model/notation/notation.js';
import { textbookExecution } from '../../model/notation/textbook-name.js';
import type { ChainRequirements } from '../requirements/requirements.js';
import type { StatedGraph } from './stated-graph.js';

/** The nodes at which a file's chain may start, and those at which it may end. */
export type EndNodes = readonly [starts: readonly number[], ends: readonly number[]];

/**
 * The ends to try, the best first: the required ones, then ones that would prove the bound, and
 * then those of the last statement's first instance. A file's names have no say in this.
 */
export function endsToTry(
  graph: StatedGraph,
  model: Model,
  { from, to, claim }: ChainRequirements,
  last: readonly [Execution, Execution],
): readonly EndNodes[] {
  const nodeOf = (execution: Execution): readonly number[] =>
    [graph.find(execution, model.rounds) ?? []].flat();
  const where = (holds: (execution: Execution) => boolean): readonly number[] =>
    graph.nodes.flatMap(({ execution }, node) => (holds(execution) ? node : []));
  if (from && to) return [[nodeOf(from), nodeOf(to)]];
  const bound: EndNodes = [
    from
      ? nodeOf(from)
      : where((it) => (to ? areForcedApart(model, it, to) : forcedValue(model, it) === 0)),
    to
      ? nodeOf(to)
      : where((it) => (from ? areForcedApart(model, from, it) : forcedValue(model, it) === 1)),
  ];
  return claim === 'bound' ? [bound] : [bound, [nodeOf(from ?? last[0]), nodeOf(to ?? last[1])]];
}

/**
 * The k for which statements lead from α^0 to α^k, but to no later α. It is undefined if they reach
 * α^n, or if the problem needs other ends.
 * @param isReached whether the statements connect an execution to α^0
 */
export function breakOff(
  model: Model,
  isReached: (execution: Execution) => boolean,
): number | undefined {
  const { validity } = model.problem ?? {};
  if (validity === 'commit' || validity === 'sender') return undefined;
  let k = model.n;
  while (k > 0 && !isReached(milestone(model, k))) k--;
  return k < model.n ? k : undefined;
}

/** The built-in α^k. */
export function milestone(model: Model, k: number): Execution {
  return textbookExecution({ letter: 'α', i: k, j: 0 }, model);
}

/** A sentence without its full stop, starting in lower case. */
export function breakOffText(model: Model, k: number): string {
  const [from, to] = [k, k + 1].map((i) => `α^${i} (${briefExecution(milestone(model, i))})`);
  return `the statements break off between ${from} and ${to}`;
}
