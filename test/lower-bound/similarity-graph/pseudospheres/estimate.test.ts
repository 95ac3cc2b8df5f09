import { expect, test } from 'vitest';
import { estimate } from '../../../../src/lower-bound/similarity-graph/pseudospheres/pseudospheres.js';
import { survey } from '../../../../src/lower-bound/similarity-graph/survey.js';
import { runToEnd } from '../../../../src/work.js';
import { PROCESS_FAILURES } from '../../../process-failures.js';

test.each(PROCESS_FAILURES.filter((it) => it !== 'crash'))(
  'the estimate for %s is never too low, and at most a fifth too high',
  (failures) => {
    const model = { n: 4, f: 2, rounds: 2, failures };
    const { states } = runToEnd(survey(model)).kept;
    expect(estimate(model).states / states).toBeGreaterThanOrEqual(1);
    expect(estimate(model).states / states).toBeLessThan(1.2);
  },
);
