import type { Value } from '../../../kernel/model/execution.js';
import { requiredValue, withoutFailure } from '../../../model/problem/problem.js';
import { modelText } from '../../../model/variant.js';
import { type Names, processName } from '../../../support/text/names.js';
import { notationOf } from '../outline.js';
import { type SimilarityGraph, seenIn, unanimous } from '../similarity-graph.js';

/**
 * The bound as a SAT problem in DIMACS CNF: can each final view be assigned a decision so that the
 * correct processes always agree, and decide v in the failure-free execution with all inputs v? It
 * is unsatisfiable if and only if a chain connects two such executions. With two values, variable v
 * means "view v decides 1"; otherwise there is one variable per view and value. Comments give each
 * variable's process and a sample execution.
 */
export function* dimacs(graph: SimilarityGraph, names: Names): Generator<string> {
  const { values = 2 } = graph.tree.model;
  const clauses = [
    ...terminationClauses(graph),
    ...validityClauses(graph),
    ...agreementClauses(graph),
  ];
  yield `c sameview: is there an algorithm for consensus, ${modelText(graph.tree.model)}?\n`;
  yield 'c ' +
    `Variable: does a process with this view decide ${values === 2 ? '1' : 'this value'}? ` +
    'Each view is given by its process and an example execution.\n';
  yield* variables(graph, names);
  yield `p cnf ${values === 2 ? graph.viewCount : graph.viewCount * values} ` +
    `${clauses.filter((it) => typeof it !== 'string').length}\n`;
  for (const clause of clauses)
    yield typeof clause === 'string' ? `c ${clause}\n` : `${clause.join(' ')} 0\n`;
}

/** A disjunction of literals, or a comment on the clauses that follow. */
type Clause = readonly number[] | string;

function* variables(graph: SimilarityGraph, names: Names): Generator<string> {
  const { n, values = 2 } = graph.tree.model;
  for (let v = 0; v < graph.viewCount; v++) {
    const facet = graph.facets[graph.first[v]!]!;
    const process = graph.views.subarray(facet * n, (facet + 1) * n).indexOf(v);
    const whose = `${processName(names, process)} in ${notationOf(graph, facet, names)}`;
    if (values === 2) yield `c ${decides(graph, v, 1)} is ${whose}\n`;
    else
      for (let value = 0; value < values; value++)
        yield `c ${decides(graph, v, value)} is ${value} by ${whose}\n`;
  }
}

/** The literal for "a process with this view decides this value". */
function decides({ tree }: SimilarityGraph, view: number, value: Value): number {
  const { values = 2 } = tree.model;
  if (values === 2) return value === 1 ? view + 1 : -(view + 1);
  return view * values + value + 1;
}

/** With two values a process that does not decide 1 decides 0, so no clause is needed. */
function* terminationClauses(graph: SimilarityGraph): Generator<Clause> {
  const { values = 2 } = graph.tree.model;
  if (values === 2) return;
  yield 'Termination: every view decides exactly one value.';
  for (let v = 0; v < graph.viewCount; v++) {
    const each = Array.from({ length: values }, (_, value) => decides(graph, v, value));
    yield each;
    for (const [i, one] of each.entries())
      for (const other of each.slice(i + 1)) yield [-one, -other];
  }
}

function* validityClauses(graph: SimilarityGraph): Generator<Clause> {
  const { values = 2 } = graph.tree.model;
  yield 'Validity: if all inputs are v and no process fails, every process decides v.';
  for (let value = 0; value < values; value++) {
    const required = requiredValue('weak', withoutFailure([value]), values)!;
    for (const view of seenIn(graph, unanimous(graph.tree, value)))
      yield [decides(graph, view, required)];
  }
}

function* agreementClauses(graph: SimilarityGraph): Generator<Clause> {
  const { values = 2 } = graph.tree.model;
  const pairs = neighbours(graph);
  yield 'Agreement: in each execution, if one of the correct processes decides ' +
    `${values === 2 ? '1' : 'v > 0'} then so does the next, cyclically.`;
  // A process that decides none of these values decides 0.
  for (let value = 1; value < values; value++) {
    for (const [one, next] of pairs)
      yield [-decides(graph, one, value), decides(graph, next, value)];
  }
}

/** Pairs of views that are adjacent when an execution's correct processes form a cycle. */
function neighbours(graph: SimilarityGraph): readonly (readonly [number, number])[] {
  const known = new Set<number>();
  for (let x = 0; x < graph.facetCount; x++) {
    const seen = seenIn(graph, x);
    if (seen.length > 1)
      for (const [i, v] of seen.entries())
        known.add(v * graph.viewCount + seen[(i + 1) % seen.length]!);
  }
  return Array.from(
    known,
    (pair) => [Math.floor(pair / graph.viewCount), pair % graph.viewCount] as const,
  );
}
