/*
 * Partial credit for a chain of any length. Counting its valid links would reward wandering, so it
 * is measured by the links that sameview would have to add to complete it.
 */
import type { Model } from '../../../kernel/model/model.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import type { AnswerStep } from './answer-steps.js';
import { Distances } from './distances.js';
import { type TaskEnds, taskEnds } from './task-ends.js';
import { linksFrom, stretchEnds, type WrittenExecution } from './written-links.js';

/** Each pair of stretches is connected, so the time grows with the square of their number. */
const MAX_STRETCHES = 50;

/** A way from the task's start through some of the stretches. */
interface PartialRoute {
  readonly written: number;
  readonly lacking: number;
}

/** The share of the way that a wrong answer covers: less than 1, or undefined if it is unknown. */
export function coveredShare(
  steps: readonly AnswerStep[],
  model: Model,
  requirements: ChainRequirements,
): number | undefined {
  if (!steps.some((it) => it.isLinked)) return 0;
  const distances = new Distances(model, requirements.model);
  const task = taskEnds(requirements, distances);
  if (task === undefined || task.links === 0 || !Number.isFinite(task.links)) return undefined;
  const ends = stretchEnds(steps, model, (it) =>
    (['start', 'end'] as const).find((role) => task[role].has(it)),
  );
  if (ends.length > 2 * MAX_STRETCHES) return undefined;
  const route = bestRoute(ends, task, distances);
  const lacking = Math.max(1, route.lacking);
  // A constructed chain is not the shortest, so one lucky link can seem to cover much of it.
  const needed = Math.max(route.written + lacking, requirements.links ?? 0);
  const share = Math.min(1 - lacking / task.links, route.written / needed);
  return distances.areKnown ? Math.max(0, share) : undefined;
}

/**
 * Dijkstra's shortest path, on which written links are free and a jump costs the links that it
 * lacks. Each jump is followed by at least one written link, so a lone execution earns nothing.
 */
function bestRoute(
  ends: readonly WrittenExecution[],
  task: TaskEnds,
  distances: Distances,
): PartialRoute {
  const connected = new Map(ends.map((it) => [it, linksFrom(it)]));
  const routes = new Map<WrittenExecution, PartialRoute>();
  const enter = (entry: WrittenExecution, { written, lacking }: PartialRoute): void => {
    for (const exit of ends) {
      const links = connected.get(entry)!.get(exit);
      if (links) routes.set(exit, better({ written: written + links, lacking }, routes.get(exit)));
    }
  };
  for (const it of ends)
    enter(it, { written: 0, lacking: task.start.distanceTo(it.execution, 'jump') });
  let best: PartialRoute = { written: 0, lacking: task.links };
  for (const open = [...routes.keys()]; open.length > 0; ) {
    const exit = open.sort((a, b) => byCost(routes.get(a)!, routes.get(b)!)).shift()!;
    const { written, lacking } = routes.get(exit)!;
    best = better(
      { written, lacking: lacking + task.end.distanceTo(exit.execution, 'jump') },
      best,
    );
    for (const entry of ends.filter((it) => !connected.get(exit)!.has(it)))
      enter(entry, { written, lacking: lacking + distances.jump(exit.execution, entry.execution) });
  }
  return best;
}

function better(route: PartialRoute, known: PartialRoute | undefined): PartialRoute {
  return known === undefined || byCost(route, known) < 0 ? route : known;
}

function byCost(a: PartialRoute, b: PartialRoute): number {
  return a.lacking - b.lacking || b.written - a.written;
}
