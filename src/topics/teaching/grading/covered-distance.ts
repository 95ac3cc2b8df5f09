/*
 * Partial credit for a chain of any length. Counting its valid links would reward wandering, so it
 * is measured by the links that sameview would have to add to complete it.
 */
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { formatExecution } from '../../../model/notation/notation.js';
import { canonical, isSame } from '../../../model/notation/same-execution.js';
import { length } from '../../../similarity/chain/derivation.js';
import { Connector } from '../../../similarity/connect/connector.js';
import type { AnswerStep } from './answer-steps.js';

/** Each pair of stretches is connected, so the time grows with the square of their number. */
const MAX_STRETCHES = 50;

export interface TaskEnds {
  readonly from: Execution;
  readonly to: Execution;
}

/** Consecutive valid links of an answer, without loops. */
interface LinkedStretch extends TaskEnds {
  readonly links: number;
}

/** A way from the task's start to `to`, through some of the stretches. */
interface PartialRoute {
  readonly to: Execution;
  readonly written: number;
  readonly lacking: number;
}

/**
 * The share of the way that a wrong answer covers, for its best ends and direction. It is
 * less than 1, and undefined if it cannot be measured.
 */
export function coveredShare(
  steps: readonly AnswerStep[],
  model: Model,
  possibleEnds: readonly TaskEnds[],
): number | undefined {
  const forwards = stretchesOf(steps, model);
  if (forwards.length === 0) return 0;
  if (forwards.length > MAX_STRETCHES) return undefined;
  const backwards = forwards.map((it) => ({ ...it, from: it.to, to: it.from })).reverse();
  const distances = new Distances(model);
  const shares = possibleEnds.flatMap((ends) => {
    const whole = distances.between(ends.from, ends.to);
    if (whole === 0 || !Number.isFinite(whole)) return [];
    return [forwards, backwards].map((stretches) => {
      const route = bestRoute(stretches, ends, distances);
      const lacking = Math.max(1, route.lacking);
      // A constructed chain is not the shortest, so one lucky link can seem to cover much of it.
      return Math.min(1 - lacking / whole, route.written / (route.written + lacking));
    });
  });
  return shares.length > 0 && distances.areKnown ? Math.max(0, ...shares) : undefined;
}

function stretchesOf(steps: readonly AnswerStep[], model: Model): readonly LinkedStretch[] {
  const walks: Execution[][] = [];
  for (const { execution, isLinked } of steps) {
    if (!isLinked) walks.push([]);
    if (execution) walks.at(-1)!.push(execution);
  }
  return walks
    .filter((walk) => walk.length > 1)
    .map((walk) => ({ from: walk[0]!, to: walk.at(-1)!, links: linksWithoutLoops(walk, model) }))
    .filter(({ links }) => links > 0);
}

/** Leaves each execution by the link after its last visit. */
function linksWithoutLoops(walk: readonly Execution[], { rounds }: Model): number {
  const keys = walk.map((it) => formatExecution(canonical(it, rounds)));
  const lastVisits = new Map(keys.map((key, i) => [key, i]));
  let executions = 0;
  for (let i = 0; i < keys.length; i = lastVisits.get(keys[i]!)! + 1) executions++;
  return executions - 1;
}

/** Chooses the stretches, in their order, that leave the fewest links to add. */
function bestRoute(
  stretches: readonly LinkedStretch[],
  { from, to }: TaskEnds,
  distances: Distances,
): PartialRoute {
  const routes: PartialRoute[] = [{ to: from, written: 0, lacking: 0 }];
  for (const next of [...stretches, { from: to, to, links: 0 }]) {
    const candidates = routes.map((route) => {
      // Two stretches have a mistake between them, even if one starts where the other ends.
      const least = route.written > 0 && next.links > 0 ? 1 : 0;
      const lacking = route.lacking + Math.max(least, distances.between(route.to, next.from));
      return { to: next.to, written: route.written + next.links, lacking };
    });
    routes.push(candidates.sort((a, b) => a.lacking - b.lacking || b.written - a.written)[0]!);
  }
  return routes.at(-1)!;
}

/** The lengths of the chains that sameview constructs, which are infinite where it has none. */
class Distances {
  /** False once the construction could not tell whether two executions are connected. */
  areKnown = true;
  readonly #connector: Connector;

  constructor(model: Model) {
    this.#connector = new Connector(model);
  }

  between(from: Execution, to: Execution): number {
    if (isSame(from, to, this.#connector.model.rounds)) return 0;
    const connection = this.#connector.construct(from, to);
    if (connection.kind === 'connected') return Number(length(connection.chain.derivation));
    if (connection.kind === 'undecided') this.areKnown = false;
    return Number.POSITIVE_INFINITY;
  }
}
