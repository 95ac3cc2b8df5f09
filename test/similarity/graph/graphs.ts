import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import type { Step } from '../../../src/similarity/chain/chain.js';
import { algorithmModule } from '../../../src/similarity/graph/export/algorithm.js';
import { ruleOf } from '../../../src/similarity/graph/rule.js';
import {
  componentsOf,
  distancesFrom,
  seenIn,
  similarityGraph,
} from '../../../src/similarity/graph/similarity-graph.js';
import type { Survey } from '../../../src/similarity/graph/survey.js';
import { runToEnd } from '../../../src/support/work.js';
import type { Algorithm } from '../../../src/topics/algorithms/algorithm/algorithm.js';
import { loadAlgorithm } from '../../../src/topics/algorithms/isolation/load/load.js';
import { check } from '../../kernel/chain/judged.js';

/** The figures of a survey, from the graph that lists every facet. */
export function listed(model: Model) {
  const graph = runToEnd(similarityGraph(model));
  const distances = distancesFrom(graph, graph.zero);
  const own = [...distances.keys()].filter((x) => distances[x]! >= 0);
  const views = new Set(own.flatMap((x) => seenIn(graph, x)));
  return {
    facets: BigInt(graph.facetCount),
    views: BigInt(graph.viewCount),
    components: BigInt(componentsOf(graph).sets),
    own: { facets: BigInt(own.length), views: BigInt(views.size) },
    shortest: distances[graph.one]! < 0 ? undefined : distances[graph.one],
    eccentricity: distances.reduce((most, distance) => Math.max(most, distance)),
  };
}

/** The figures as the oracles give them. */
export function plain(survey: Survey | ReturnType<typeof listed>) {
  const { facets, views, components, own, shortest, eccentricity } = survey;
  return {
    facets: Number(facets),
    views: Number(views),
    components: Number(components),
    shortest,
    own: Number(own.facets),
    eccentricity,
  };
}

/** The chain proves the bound, and no longer does if any execution is taken out of it. */
export function expectShortest(model: Model, chain: readonly Step[], links?: number): void {
  expect(check(model, chain, 'bound')).toMatchObject({ kind: 'accepted', claim: 'bound', links });
  const bare = chain.map(({ execution }) => ({ execution, witness: undefined }));
  const spare = bare.filter(
    (_, i) => check(model, bare.toSpliced(i, 1), 'bound').kind !== 'rejected',
  );
  expect(spare).toEqual([]);
}

/** The algorithm that decides by the components, as it is loaded from its exported file. */
export async function exportedRule(model: Model, folder: string): Promise<Algorithm> {
  const graph = runToEnd(similarityGraph(model));
  const rule = ruleOf(graph);
  if (rule.kind === 'impossible') throw new Error('there is no rule');
  const file = join(folder, `${Object.values(model).join('-')}.mjs`);
  writeFileSync(file, [...algorithmModule(graph, rule.decisions)].join(''));
  const loaded = await loadAlgorithm(file, folder);
  if (loaded.kind === 'faulty') throw new Error(JSON.stringify(loaded.fault));
  return loaded.algorithm;
}
