import { areForcedApart, forcedValue } from '../../kernel/chain/problem.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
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
  last: readonly [Execution, Execution] | undefined,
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
  if (claim === 'bound' || last === undefined) return [bound];
  return [bound, [nodeOf(from ?? last[0]), nodeOf(to ?? last[1])]];
}

/** The ends between which to look for a missing link. Some problems have no obvious ones. */
export function wantedEnds(
  model: Model,
  { from, to }: ChainRequirements,
): readonly [Execution, Execution] | undefined {
  const { validity } = model.problem ?? {};
  if ((validity === 'commit' || validity === 'sender') && !(from && to)) return undefined;
  return [from ?? milestone(model, 0), to ?? milestone(model, model.n)];
}

/** The built-in α^k. */
export function milestone(model: Model, k: number): Execution {
  return textbookExecution({ letter: 'α', i: k, j: 0 }, model);
}
