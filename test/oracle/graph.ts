import type { Execution } from '../../src/kernel/model/execution.js';
import type { Model } from '../../src/kernel/model/model.js';
import { everyExecution } from './enumerate.js';
import { isCorrect, Names, viewsOf } from './views.js';

/**
 * Figures of the whole similarity graph. `shortest` counts the links from α^0 to α^n, and is
 * undefined if there is no chain.
 */
export interface Figures {
  readonly facets: number;
  readonly views: number;
  readonly components: number;
  readonly shortest: number | undefined;
}

/** Figures of small models, which `graph.slow.test.ts` confirms by brute force. */
export const FIGURES: readonly [n: number, f: number, rounds: number, Partial<Figures>][] = [
  [3, 1, 1, { facets: 92, views: 48, components: 1, shortest: 8 }],
  [4, 1, 1, { components: 1, shortest: 9 }],
  [5, 1, 1, { components: 1, shortest: 11 }],
  [6, 1, 1, { components: 1, shortest: 13 }],
  [3, 2, 1, { components: 7, shortest: 8 }],
  [4, 2, 1, { components: 1, shortest: 6 }],
  [5, 2, 1, { facets: 20512, views: 720, components: 1, shortest: 7 }],
  [4, 2, 2, { facets: 7304, views: 3856, components: 601, shortest: 43 }],
  [3, 1, 2, { components: 68, shortest: undefined }],
  [3, 2, 2, { components: 122, shortest: undefined }],
  [4, 2, 3, { components: 4872, shortest: undefined }],
  [5, 2, 2, { facets: 108032, views: 64080, components: 13521, shortest: 63 }],
];

/**
 * A facet is what the correct processes see at the end, as a list of view numbers; two facets with
 * a view in common are similar.
 */
type Facet = readonly number[];

export function figuresOf(model: Model): Figures {
  const { facets, members, facetOf } = facetsOf(model);
  const reached = new Map<string, number>();
  let components = 0;
  for (const start of facets.keys()) {
    if (reached.has(start)) continue;
    components++;
    distancesFrom(start, facets, members, reached);
  }
  const [zero, one] = [facetOf(unanimous(model, 0)), facetOf(unanimous(model, 1))];
  const shortest = distancesFrom(zero, facets, members, new Map()).get(one);
  return { facets: facets.size, views: members.size, components, shortest };
}

/** Returns a test of whether a chain connects two executions of a model. */
export function connectionIn(model: Model): (a: Execution, b: Execution) => boolean {
  const { facets, members, facetOf } = facetsOf(model);
  const componentOf = new Map<string, string>();
  for (const start of facets.keys()) {
    if (componentOf.has(start)) continue;
    for (const facet of distancesFrom(start, facets, members, new Map()).keys()) {
      componentOf.set(facet, start);
    }
  }
  return (a, b) => componentOf.get(facetOf(a)) === componentOf.get(facetOf(b));
}

function facetsOf(model: Model) {
  const names = new Names();
  const facets = new Map<string, Facet>();
  const members = new Map<number, string[]>();
  const facet = (execution: Execution): Facet =>
    viewsOf(execution, model.rounds, names)[model.rounds]!.flatMap((view, p) =>
      isCorrect(execution, p) ? (view ?? []) : [],
    );
  for (const execution of everyExecution(model)) {
    const seen = facet(execution);
    const key = seen.join();
    if (facets.has(key)) continue;
    facets.set(key, seen);
    for (const view of seen) {
      if (!members.has(view)) members.set(view, []);
      members.get(view)?.push(key);
    }
  }
  return { facets, members, facetOf: (execution: Execution) => facet(execution).join() };
}

/** Breadth first, over facets and the views that they share; adds to `reached`. */
function distancesFrom(
  start: string,
  facets: ReadonlyMap<string, Facet>,
  members: ReadonlyMap<number, readonly string[]>,
  reached: Map<string, number>,
): Map<string, number> {
  const used = new Set<number>();
  const queue = [start];
  reached.set(start, 0);
  for (const facet of queue) {
    const views = facets.get(facet)!.filter((view) => !used.has(view));
    for (const view of views) used.add(view);
    for (const next of views.flatMap((view) => members.get(view) ?? [])) {
      if (reached.has(next)) continue;
      reached.set(next, reached.get(facet)! + 1);
      queue.push(next);
    }
  }
  return reached;
}

function unanimous({ n }: Model, value: 0 | 1): Execution {
  return { inputs: Array.from({ length: n }, () => value), crashes: [] };
}
