import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { type AnswerStep, executionKey } from './answer-steps.js';

/** Whether a solution may start or end at an execution. */
export type EndRole = 'start' | 'end' | undefined;

/** An execution of an answer, however often and in whichever way it is written. */
export interface WrittenExecution {
  readonly execution: Execution;
  readonly key: string;
  readonly role: EndRole;
  /** The executions to which the answer has a valid link. */
  readonly neighbours: Set<WrittenExecution>;
}

type AnswerWalk = readonly WrittenExecution[];

/**
 * Joins an answer's valid links into a graph, which forgets the order and direction of its pieces.
 * Returns the executions at which a stretch of links ends, branches, or reaches an end of the task.
 */
export function stretchEnds(
  steps: readonly AnswerStep[],
  model: Model,
  roleOf: (execution: Execution) => EndRole,
): readonly WrittenExecution[] {
  const written = new Map<string, WrittenExecution>();
  const walks: WrittenExecution[][] = [];
  for (const { execution, isLinked } of steps) {
    if (!isLinked) walks.push([]);
    if (execution === undefined) continue;
    const key = executionKey(execution, model);
    if (!written.has(key))
      written.set(key, { execution, key, role: roleOf(execution), neighbours: new Set() });
    walks.at(-1)!.push(written.get(key)!);
  }
  for (const walk of walks.flatMap(splitAtEnds)) addWithoutLoops(walk);
  return [...written.values()].filter(isStretchEnd);
}

/** The number of written links from one execution to each one that they connect it with. */
export function linksFrom(start: WrittenExecution): ReadonlyMap<WrittenExecution, number> {
  const distances = new Map([[start, 0]]);
  for (const [{ neighbours }, distance] of distances)
    for (const next of neighbours) if (!distances.has(next)) distances.set(next, distance + 1);
  return distances;
}

/** A walk that reaches an end of the task and then returns is no mere loop. */
function splitAtEnds(walk: AnswerWalk): readonly AnswerWalk[] {
  const roles = walk.map((it) => it.role);
  const ends = (['start', 'end'] as const).flatMap((it) => [
    roles.indexOf(it),
    roles.lastIndexOf(it),
  ]);
  const cuts = [0, ...ends, walk.length - 1].filter((it) => it >= 0).sort((a, b) => a - b);
  return cuts.slice(1).map((cut, i) => walk.slice(cuts[i], cut + 1));
}

/** Leaves each execution after its last visit, in a direction that does not depend on the text. */
function addWithoutLoops(given: AnswerWalk): void {
  const walk = given[0]!.key < given.at(-1)!.key ? given : given.toReversed();
  const successors = new Map(walk.map((it, i) => [it, walk[i + 1]]));
  let here = walk[0]!;
  for (let next = successors.get(here); next; next = successors.get(here)) {
    here.neighbours.add(next);
    next.neighbours.add(here);
    here = next;
  }
}

function isStretchEnd({ role, neighbours }: WrittenExecution): boolean {
  if (neighbours.size !== 2) return neighbours.size > 0;
  return role !== undefined && [...neighbours].some((it) => it.role !== role);
}
