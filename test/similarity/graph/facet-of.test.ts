import { expect } from 'vitest';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import { facetOf } from '../../../src/similarity/graph/facet-of.js';
import { similarityGraph } from '../../../src/similarity/graph/similarity-graph.js';
import { runToEnd } from '../../../src/support/work.js';
import { anExecution } from '../../arbitraries.js';
import { law, premise } from '../../law.js';

const MODEL = { n: 3, f: 2, rounds: 2 };
const graph = runToEnd(similarityGraph(MODEL));

law([anExecution(MODEL), anExecution(MODEL)])(
  'two executions’ graph nodes share a view exactly if its process is correct ' +
    'and cannot tell them apart',
  (a, b) => {
    const rows = [a, b].map((execution) =>
      graph.views.subarray(facetOf(graph, execution) * 3, (facetOf(graph, execution) + 1) * 3),
    );
    const shared = [0, 1, 2].filter((p) => rows[0]![p] !== -1 && rows[0]![p] === rows[1]![p]);
    premise(shared.length > 0);
    const result = similarity(MODEL, a, b);
    expect(result.kind === 'compared' && result.witnesses).toEqual(shared);
  },
);
