import fc from 'fast-check';
import { expect } from 'vitest';
import {
  STANDARD_PROPERTIES,
  VALIDITIES,
  violationIn,
} from '../../../../../../src/topics/algorithms/algorithm/property.js';
import { inputsAt } from '../../../../../../src/topics/algorithms/engine/search/products/property-checker.js';
import { StandardChecker } from '../../../../../../src/topics/algorithms/engine/search/products/standard-checker.js';
import { packDecision } from '../../../../../../src/topics/algorithms/engine/search/tables/packed-decision.js';
import { draws, law } from '../../../../../law.js';

const VALUES = 4;
const aValue = fc.nat({ max: VALUES - 1 });

law(
  [
    fc.array(
      fc.record({
        input: aValue,
        decision: fc.option(aValue, { nil: undefined }),
        isCorrect: fc.boolean(),
      }),
      { minLength: 1, maxLength: 5 },
    ),
    fc.record({
      properties: fc.subarray([...STANDARD_PROPERTIES]),
      agreement: fc.constantFrom(1, 2, 3),
      validity: fc.constantFrom(...VALIDITIES),
    }),
  ],
  { numRuns: draws(3000) },
)(
  'inputs and decisions packed into bits violate a property exactly if the originals do',
  (processes, problem) => {
    const summary = {
      inputs: processes.map(({ input }) => input),
      decisions: processes.map(({ decision }) => decision),
      isCorrect: processes.map(({ isCorrect }) => isCorrect),
    };
    const model = { n: 5, f: 5, rounds: 1, values: VALUES };
    const judge = new StandardChecker(problem, model);
    const bits = processes.reduce(
      (sum, { input, decision, isCorrect }, p) =>
        sum | judge.bitsOf(packDecision(decision, 1, model), isCorrect, input, p),
      0,
    );
    // An execution is searched from every initial product that has its inputs.
    const starts = judge.initialProducts.filter((start) =>
      summary.inputs.every((it, p) => inputsAt(start, p).includes(it)),
    );
    const isBroken = starts.some(({ tally }) => judge.isViolated(tally | bits));
    expect(isBroken).toBe(violationIn(summary, problem) !== undefined);
  },
);
