import type { Model } from '../../kernel/model/model.js';
import type { Sizes, Survey } from '../../lower-bound/similarity-graph/survey.js';
import { exactNumber, jsonDocument } from '../../words/json.js';
import { shortestData } from '../chain/chance.js';

export function graphJson({
  model,
  isRenamed,
  executions,
  facets,
  views,
  components,
  own,
  shortest,
  eccentricity,
  kept,
}: Survey): string {
  return jsonDocument({
    verdict: shortest === undefined ? 'disconnected' : 'connected',
    model,
    ...(executions === undefined ? {} : { executions: exactNumber(executions) }),
    facets: exactNumber(facets),
    views: exactNumber(views),
    components: exactNumber(components),
    component: { facets: exactNumber(own.facets), views: exactNumber(own.views) },
    shortest: shortest ?? null,
    ...(shortest === undefined ? {} : shortestData(model, shortest)),
    ...(eccentricity === undefined ? {} : { eccentricity }),
    symmetry: isRenamed ? 'renaming' : 'none',
    kept,
  });
}

/** What is known without any work, if anything. */
export function sizesJson(model: Model, sizes: Sizes | undefined): string {
  const known = sizes && {
    executions: exactNumber(sizes.executions),
    facets: exactNumber(sizes.facets),
    views: exactNumber(sizes.views),
  };
  return jsonDocument({ verdict: 'incomplete', model, ...known });
}
