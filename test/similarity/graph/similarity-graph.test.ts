import { describe, expect, test } from 'vitest';
import { executionWith } from '../../../src/similarity/graph/outline.js';
import {
  distancesFrom,
  shortestPath,
  similarityGraph,
} from '../../../src/similarity/graph/similarity-graph.js';
import { runToEnd } from '../../../src/support/work.js';
import { largest } from '../../law.js';
import { figuresOf } from '../../oracle/graph.js';
import { expectShortest, listed, plain } from './graphs.js';

const MODELS = [
  [1, 1, 1],
  [2, 0, 0],
  [2, 1, 1],
  [3, 1, 1],
  [3, 2, 1],
  [3, 3, 2],
  [3, 1, 2],
  [3, 2, 2],
  [4, 1, 1],
  [4, 2, 1],
  [4, 3, 1],
  ...largest([4, 2, 2]),
] as const;

describe.each(MODELS)(
  'the similarity graph of crashes for (n, f, rounds) = (%i,%i,%i)',
  (n, f, rounds) => {
    const model = { n, f, rounds };
    const graph = runToEnd(similarityGraph(model));
    const distances = distancesFrom(graph, graph.zero);

    test('has the same statistics as a brute-force search', () => {
      expect(plain(listed(model))).toMatchObject(figuresOf(model));
    });

    test('gives a shortest chain that the checker accepts, where there is one', () => {
      const way = shortestPath(graph, distances, graph.one);
      if (way === undefined) return;
      const chain = way.map((it) => ({ ...it, execution: executionWith(graph, it.facet) }));
      expectShortest(model, chain, distances[graph.one]);
    });
  },
);
