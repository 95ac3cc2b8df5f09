import { areForcedApart, forcedValue } from '../../kernel/chain/problem.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { isSame } from '../../model/notation/same-execution.js';
import { textbookExecution } from '../../model/notation/textbook-name.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import type { ChainRequirements } from '../requirements/requirements.js';
import type { StatedGraph } from './stated-graph.js';

/** The nodes at which a file's chain may start, and those at which it may end. */
export type EndNodes = readonly [starts: readonly number[], ends: readonly number[]];

/**
 * The ends to try, the best first: the required ones, then ones that would prove the bound, and
 * then those of the last statement's first instance. A file's names have no say in this. If one end
 * is required, stated links may also prove the bound backwards.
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
  const given = from ?? to;
  if (given === undefined) {
    const forced = (value: number): readonly number[] =>
      where((it) => forcedValue(model, it) === value);
    const own = claim === 'bound' || !last ? [] : [[nodeOf(last[0]), nodeOf(last[1])] as const];
    return [[forced(0), forced(1)], ...own];
  }
  const ordered = <End>(known: End, other: End): [End, End] =>
    from ? [known, other] : [other, known];
  const linked = new Set(nodeOf(given).flatMap((it) => graph.reachedFrom(it)));
  const forwards = where((it) => areForcedApart(model, ...ordered(given, it)));
  const backwards = where((it) => areForcedApart(model, ...ordered(it, given)));
  const bound = ordered(nodeOf(given), [...forwards, ...backwards.filter((it) => linked.has(it))]);
  // A path of no links would meet the requirement whatever the statements say.
  const other = last && ordered(last[1], last[0]).find((it) => !isSame(it, given, model.rounds));
  return claim === 'bound' || !other ? [bound] : [bound, ordered(nodeOf(given), nodeOf(other))];
}

/**
 * The ends between which to look for a missing link. Some problems have no obvious ones, and in
 * some models no link could complete a proof.
 */
export function wantedEnds(
  model: Model,
  { from, to }: ChainRequirements,
): readonly [Execution, Execution] | undefined {
  const { validity } = model.problem ?? {};
  if ((validity === 'commit' || validity === 'sender' || whyNoProof(model)) && !(from && to))
    return undefined;
  return [from ?? milestone(model, 0), to ?? milestone(model, model.n)];
}

/** The built-in α^k. */
export function milestone(model: Model, k: number): Execution {
  return textbookExecution({ letter: 'α', i: k, j: 0 }, model);
}
