import { spawnSync } from 'node:child_process';
import { parseXml } from '@rgrove/parse-xml';
import { describe, expect, test } from 'vitest';
import { csv, dot, graphml } from '../../../src/similarity/graph/export/outline-formats.js';
import { outline } from '../../../src/similarity/graph/outline.js';
import { similarityGraph } from '../../../src/similarity/graph/similarity-graph.js';
import { LimitReached, runToEnd } from '../../../src/support/work.js';
import { CONSENSUS } from '../../../src/topics/algorithms/algorithm/property.js';
import { refute } from '../../../src/topics/algorithms/analyses/refute.js';
import { sharedFolder } from '../../folder.js';
import { largest } from '../../law.js';
import { x } from '../../notation.js';
import { witnessesOf } from '../../oracle/similar.js';
import { tool } from '../../tool.js';
import { exportedRule } from './graphs.js';

const small = { n: 3, f: 1, rounds: 1 };
const graph = runToEnd(similarityGraph(small));
const drawn = runToEnd(outline(graph, { isRenamed: true }));

describe('the exported graph', () => {
  test('has a node per class of executions with equal views, and an edge per valid link', () => {
    const { nodes, edges } = runToEnd(outline(graph, { isRenamed: false }));
    const executions = nodes.map(({ execution }) => x(execution));
    const expected = executions.flatMap((a, from) =>
      executions.flatMap((b, to) =>
        from < to && witnessesOf(small, a, b).length > 0 ? [{ from, to }] : [],
      ),
    );
    expect(nodes).toHaveLength(92);
    expect(edges).toEqual(expected);
  });

  test('still covers every execution and preserves distances if symmetric nodes are merged', () => {
    const { nodes, edges, chain } = drawn;
    expect(nodes).toHaveLength(21);
    expect(nodes.reduce((sum, { facets }) => sum + facets, 0)).toBe(92);
    expect(chain.map((node) => nodes[node]!.distance)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8]);
    for (const { from, to } of edges)
      expect(Math.abs(nodes[from]!.distance! - nodes[to]!.distance!)).toBeLessThan(2);
  });

  test('can be restricted to the component of α^0', () => {
    const apart = runToEnd(similarityGraph({ n: 3, f: 2, rounds: 2 }));
    const [whole, own] = [false, true].map((isOwnOnly) =>
      runToEnd(outline(apart, { isRenamed: false, isOwnOnly })),
    );
    expect([whole!.nodes.length, own!.nodes.length]).toEqual([410, 22]);
    expect(new Set(own!.nodes.map(({ component }) => component))).toEqual(new Set([0]));
    expect(whole!.chain).toEqual([]);
  });

  test('throws LimitReached if there are too many edges', () => {
    expect(() => runToEnd(outline(graph, { isRenamed: false, limit: 10 }))).toThrow(LimitReached);
  });
});

test('Graphviz reads the dot file, with every node and edge', (context) => {
  const { stdout, status } = spawnSync(tool('Graphviz', context), ['-Tplain'], {
    input: [...dot(drawn, small)].join(''),
    encoding: 'utf8',
  });
  expect(status).toBe(0);
  expect(stdout.match(/^node /gm)).toHaveLength(drawn.nodes.length);
  expect(stdout.match(/^edge /gm)).toHaveLength(drawn.edges.length);
});

test('each edge of the dot file leads away from α^0, so that Graphviz draws it downwards', () => {
  const edges = [...[...dot(drawn, small)].join('').matchAll(/x(\d+) -- x(\d+)/g)];
  const distanceOf = (node: string) => drawn.nodes[Number(node)]!.distance ?? 0;
  expect(edges.filter(([, near, far]) => distanceOf(near!) > distanceOf(far!))).toEqual([]);
  expect(edges).toHaveLength(drawn.edges.length);
});

test('GraphML is XML with every node and edge', () => {
  const text = JSON.stringify(parseXml([...graphml(drawn)].join('')).toJSON());
  expect(text.match(/"name":"node"/g)).toHaveLength(drawn.nodes.length);
  expect(text.match(/"name":"edge"/g)).toHaveLength(drawn.edges.length);
});

test('CSV has a line per node, and both ends of every edge', () => {
  const lines = [...csv(drawn)].join('').split('\n').slice(1, -1);
  expect(lines).toHaveLength(drawn.nodes.length);
  expect(lines[0]).toBe('0,"000",1,3,0,0,true,1 2');
  expect(lines.flatMap((line) => line.split(',').at(-1)!.split(' '))).toHaveLength(
    2 * drawn.edges.length,
  );
});

describe('the decision rule derived from the graph’s components', () => {
  const folder = sharedFolder();

  const APART = [
    [1, 0, 0],
    [1, 1, 1],
    [2, 0, 1],
    [2, 1, 1],
    [3, 0, 1],
    [3, 1, 2],
    [3, 2, 2],
    [3, 3, 2],
    [4, 1, 2],
    ...largest([4, 3, 3]),
  ] as const;

  test.each(APART)('solves consensus for (%i,%i,%i), in every execution', async (n, f, rounds) => {
    const algorithm = await exportedRule({ n, f, rounds }, folder);
    const method = {
      kind: 'exhaustive',
      limit: Number.POSITIVE_INFINITY,
      properties: CONSENSUS,
    } as const;
    const refutation = refute(algorithm, {
      n,
      f,
      rounds: undefined,
      method,
      shrinkLimit: 0,
      smallest: false,
    });
    expect(refutation).toMatchObject({ kind: 'proven', model: { n, f, rounds } });
    expect(() => algorithm.rounds(n + 1, f)).toThrow(`for n=${n}`);
  });
});
