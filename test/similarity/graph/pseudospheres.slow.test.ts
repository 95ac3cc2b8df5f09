import { expect, test } from 'vitest';
import {
  estimate,
  pseudospheresOf,
} from '../../../src/similarity/graph/pseudospheres/pseudospheres.js';
import { surveyPseudospheres } from '../../../src/similarity/graph/pseudospheres/survey.js';
import { survey } from '../../../src/similarity/graph/survey.js';
import { runToEnd } from '../../../src/support/work.js';
import { PROCESS_FAILURES } from '../../process-failures.js';

test.each([
  { n: 4, f: 2, rounds: 2 },
  { n: 5, f: 2, rounds: 2 },
  { n: 4, f: 3, rounds: 3 },
])(
  'compressing the graph into products of views or by symmetry gives the same statistics: %j',
  (model) => {
    const { kept: _, ...figures } = runToEnd(surveyPseudospheres(model, true, 1e6));
    expect(runToEnd(survey(model, { eccentricity: true }))).toMatchObject(figures);
  },
);

test.each(PROCESS_FAILURES.filter((it) => it !== 'crash'))(
  'the estimated state count for %s is never too low, and at most 20 percent too high',
  (failures) => {
    const model = { n: 4, f: 2, rounds: 2, failures };
    const { states } = runToEnd(survey(model)).kept;
    expect(estimate(model).states / states).toBeGreaterThanOrEqual(1);
    expect(estimate(model).states / states).toBeLessThan(1.2);
  },
);

test('the compressed graph counts the nodes in a group exactly, even if there are 255^4', () => {
  // With a single value there is one vector of inputs, not 4,096.
  const model = { n: 12, f: 4, rounds: 1, failures: 'send-omission', values: 1 } as const;
  const found = runToEnd(pseudospheresOf(model, 1e6));
  const facets = Array.from({ length: found.unions.size }, (_, union) => found.facetsIn(union));
  expect(facets).toContain(255n ** 4n);
});
