import type { Value } from '../../kernel/model/execution.js';
import { requiredValue, withoutFailure } from '../../model/problem/problem.js';
import { membersOf } from '../../support/collections/bits.js';
import type { UnionFind } from '../../support/collections/union-find.js';
import { knownValues } from './known-values.js';
import { componentsOf, type SimilarityGraph, seenIn } from './similarity-graph.js';

/**
 * A decision for every final view, chosen per component so that correct processes always agree. If
 * the correct processes in one of a component's executions know only one value, the component
 * decides it, since all inputs might have that value. Any other component decides the smallest
 * value that all its views know. If there is none, it decides 0, which validity allows because the
 * inputs are not unanimous.
 */
export type Rule =
  | { readonly kind: 'rule'; readonly decisions: Uint8Array }
  /** One component contains unanimous executions for two different values. */
  | { readonly kind: 'impossible'; readonly ends: readonly [Unanimous, Unanimous] };

/** A facet in which all inputs are this value, as far as the correct processes know. */
interface Unanimous {
  readonly facet: number;
  readonly value: Value;
}

/** Derives a decision rule that solves consensus from the graph's components, if one exists. */
export function ruleOf(graph: SimilarityGraph): Rule {
  const components = componentsOf(graph);
  const knowing = knownValues(graph.tree);
  const required = new Map<number, Unanimous>();
  for (let value = 0; value < (graph.tree.model.values ?? 2); value++) {
    for (const [component, facet] of unanimousFacets(graph, components, knowing, value)) {
      const other = required.get(component);
      if (other !== undefined) return { kind: 'impossible', ends: [other, { facet, value }] };
      required.set(component, { facet, value });
    }
  }
  const common = commonValues(graph, components, knowing);
  const decisions = Uint8Array.from(knowing, (_, view) => {
    const component = components.find(graph.facets[graph.first[view]!]!);
    return required.get(component)?.value ?? membersOf(common[component]!)[0] ?? 0;
  });
  return { kind: 'rule', decisions };
}

/** For each component, a facet in which no correct process knows a value other than `value`. */
function unanimousFacets(
  graph: SimilarityGraph,
  components: UnionFind,
  knowing: Int32Array,
  value: Value,
): ReadonlyMap<number, number> {
  const { values = 2 } = graph.tree.model;
  const requires = Array.from({ length: 1 << values }, (_, known) =>
    requiredValue('unanimous', withoutFailure(membersOf(known)), values),
  );
  const found = new Map<number, number>();
  for (let x = 0; x < graph.facetCount; x++) {
    const known = seenIn(graph, x).reduce((all, view) => all | knowing[view]!, 0);
    if (requires[known] === value) found.set(components.find(x), x);
  }
  return found;
}

/** For each component, the values that all its views know. */
function commonValues(
  { viewCount, first, facets, facetCount }: SimilarityGraph,
  components: UnionFind,
  knowing: Int32Array,
): Int32Array {
  const common = new Int32Array(facetCount).fill(-1);
  for (let v = 0; v < viewCount; v++) common[components.find(facets[first[v]!]!)]! &= knowing[v]!;
  return common;
}
