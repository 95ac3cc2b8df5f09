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

/** An execution of an answer. Its key is the same however it is written. */
interface Visit {
  readonly execution: Execution;
  readonly key: string;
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
 * @param minLinks the number of links that the task requires
 */
export function coveredShare(
  steps: readonly AnswerStep[],
  model: Model,
  possibleEnds: readonly TaskEnds[],
  minLinks = 0,
): number | undefined {
  const forwards = walksOf(steps, model);
  if (forwards.length === 0) return 0;
  if (forwards.length > MAX_STRETCHES) return undefined;
  const backwards = forwards.map((walk) => walk.toReversed()).reverse();
  const distances = new Distances(model);
  const shares = possibleEnds.flatMap((ends) => {
    const whole = distances.between(ends.from, ends.to);
    if (whole === 0 || !Number.isFinite(whole)) return [];
    return [forwards, backwards].map((walks) => {
      const stretches = walks.map((walk) => stretchOf(walk, ends, model));
      const route = bestRoute(
        stretches.filter(({ links }) => links > 0),
        ends,
        distances,
      );
      const lacking = Math.max(1, route.lacking);
      // A constructed chain is not the shortest, so one lucky link can seem to cover much of it.
      const needed = Math.max(route.written + lacking, minLinks);
      return Math.min(1 - lacking / whole, route.written / needed);
    });
  });
  return shares.length > 0 && distances.areKnown ? Math.max(0, ...shares) : undefined;
}

/** Splits an answer at its invalid links. */
function walksOf(steps: readonly AnswerStep[], model: Model): readonly (readonly Visit[])[] {
  const walks: Visit[][] = [];
  for (const { execution, isLinked } of steps) {
    if (!isLinked) walks.push([]);
    if (execution) walks.at(-1)!.push({ execution, key: keyOf(execution, model) });
  }
  return walks.filter((walk) => walk.length > 1);
}

function keyOf(execution: Execution, { rounds }: Model): string {
  return formatExecution(canonical(execution, rounds));
}

/** A walk without whatever comes after the task's end, or before its start. */
function stretchOf(walk: readonly Visit[], { from, to }: TaskEnds, model: Model): LinkedStretch {
  const keys = walk.map((it) => it.key);
  const start = Math.max(0, keys.indexOf(keyOf(from, model)));
  const end = keys.indexOf(keyOf(to, model), start);
  const part = walk.slice(start, end < 0 ? undefined : end + 1);
  return { from: part[0]!.execution, to: part.at(-1)!.execution, links: linksWithoutLoops(part) };
}

/** Leaves each execution by the link after its last visit. */
function linksWithoutLoops(walk: readonly Visit[]): number {
  const lastVisits = new Map(walk.map(({ key }, i) => [key, i]));
  let executions = 0;
  for (let i = 0; i < walk.length; i = lastVisits.get(walk[i]!.key)! + 1) executions++;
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
