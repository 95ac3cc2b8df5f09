import { expect, test } from 'vitest';
import { graphFigure } from '../../../src/draw/graph/graph-figure.js';
import type { Item, Point, SimpleItem } from '../../../src/draw/layout/figure.js';
import { moved } from '../../../src/draw/layout/plane.js';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { graphPicture } from '../../../src/report/figure-content/graph-picture.js';
import { componentAround } from '../../../src/similarity/graph/component.js';
import { executionWith } from '../../../src/similarity/graph/outline.js';
import { similarityGraph } from '../../../src/similarity/graph/similarity-graph.js';
import { survey } from '../../../src/similarity/graph/survey.js';
import { runToEnd } from '../../../src/support/work.js';

const MODELS: readonly Model[] = [
  { n: 1, f: 0, rounds: 0 },
  { n: 3, f: 1, rounds: 0 },
  { n: 3, f: 1, rounds: 1 },
  { n: 3, f: 1, rounds: 2 },
  { n: 3, f: 3, rounds: 1 },
  { n: 4, f: 1, rounds: 1, values: 3 },
  { n: 2, f: 1, rounds: 3, failures: 'message-loss' },
];

test.each(MODELS)(
  'the graph figure for the model %j draws every node and each link of a shortest chain',
  (model) => {
    const { own, shortest } = runToEnd(survey(model));
    const figure = graphFigure(graphPicture(runToEnd(similarityGraph(model))), { legend: false });
    const items = located(figure.items);
    const dots = items.filter(({ item }) => item.kind === 'dot' && item.emphasis === 'plain');
    const places = new Set(dots.map(({ at }) => `${at.x} ${at.y}`));
    expect(places.size).toBe(Number(own.facets) * (shortest === undefined ? 2 : 1));
    // Each link is drawn over the two spokes of its view.
    const linesOf = (role: string) =>
      items.flatMap(({ item }) =>
        item.kind === 'line' && item.role === role ? JSON.stringify([item.from, item.to]) : [],
      );
    expect(linesOf('reason')).toHaveLength(2 * (shortest ?? 0));
    expect(linesOf('edge')).toEqual(expect.arrayContaining(linesOf('reason')));
    const isInside = ({ x, y }: Point) => x > 0 && x < figure.width && y > 0 && y < figure.height;
    expect(items.filter(({ at }) => !isInside(at))).toEqual([]);
  },
);

test('each link of the highlighted chain names a correct process whose view is unchanged', () => {
  const model = { n: 4, f: 1, rounds: 1 };
  const graph = runToEnd(similarityGraph(model));
  const facets = [...componentAround(graph, graph.zero).nodeOf.keys()];
  const { end } = graphPicture(graph);
  const chain = end.kind === 'connected' ? end.chain : [];
  expect([chain[0]?.execution, chain.at(-1)?.execution]).toEqual(['0000', '1111']);
  const executions = chain.map(({ node }) => executionWith(graph, facets[node]!));
  for (const [i, { witness }] of chain.slice(1).entries())
    expect(similarity(model, executions[i]!, executions[i + 1]!)).toMatchObject({
      witnesses: expect.arrayContaining([Number(witness?.slice(1))]),
    });
});

/** Every item with its position in the figure. For a line, that is where it ends. */
function located(
  items: readonly Item[],
  origin = { x: 0, y: 0 },
): { item: SimpleItem; at: Point }[] {
  return items.flatMap((item) => {
    const { x, y } = item.kind === 'line' ? item.to : item.at;
    const at = moved(origin, x, y);
    return item.kind === 'group' ? located(item.items, at) : [{ item, at }];
  });
}
