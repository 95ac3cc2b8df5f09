import fc from 'fast-check';
import { expect } from 'vitest';
import { sparseRows } from '../../../src/support/collections/sparse-rows.js';
import { components } from '../../../src/topics/rollback-recovery/graph.js';
import { draws, law } from '../../law.js';
import { markReachable } from './mark-reachable.js';

const aGraph = fc
  .tuple(
    fc.integer({ min: 1, max: 9 }),
    fc.array(fc.tuple(fc.nat(8), fc.nat(8)), { maxLength: 24 }),
  )
  .map(([nodes, edges]) => ({ nodes, edges: edges.map(([a, b]) => [a % nodes, b % nodes]) }));

law([aGraph], { numRuns: draws(1000) })(
  'strongly connected components are correct and numbered in reverse topological order',
  ({ nodes, edges }) => {
    const rows = sparseRows(nodes, (edge) => {
      for (const [from, to] of edges) edge(from!, to!);
    });
    const graph = { nodes, ...rows };
    const component = components(graph);
    const reached = Array.from({ length: nodes }, (_, node) => {
      const marked = new Uint8Array(nodes);
      markReachable(graph, [node], marked);
      return marked;
    });
    for (let a = 0; a < nodes; a++)
      for (let b = 0; b < nodes; b++)
        expect(component[a] === component[b]).toBe(reached[a]![b] === 1 && reached[b]![a] === 1);
    for (const [from, to] of edges) expect(component[to!]).toBeLessThanOrEqual(component[from!]!);
  },
);
