import fc from 'fast-check';
import { expect } from 'vitest';
import { DEMANDS, VALIDITIES, violationIn } from '../../../src/refute/algorithm/property.js';
import { judgeOf, packDecision } from '../../../src/refute/merging/tally.js';
import { law } from '../../law.js';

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
      properties: fc.subarray([...DEMANDS]),
      agreement: fc.constantFrom(1, 2, 3),
      validity: fc.constantFrom(...VALIDITIES),
    }),
  ],
  { numRuns: 3000 },
)('a tally gets the same verdict as the full outcome', (processes, problem) => {
  const judge = judgeOf(problem);
  const summary = {
    inputs: processes.map(({ input }) => input),
    decisions: processes.map(({ decision }) => decision),
    isCorrect: processes.map(({ isCorrect }) => isCorrect),
  };
  const model = { n: 5, f: 5, rounds: 1, values: VALUES };
  const tally = processes.reduce(
    (sum, { decision, isCorrect }, p) =>
      judge.add(sum, p, packDecision(decision, 1, model), isCorrect),
    judge.begin(summary.inputs),
  );
  const failures = processes.filter(({ isCorrect }) => !isCorrect).length;
  expect(judge.isBroken(tally, failures)).toBe(violationIn(summary, problem) !== undefined);
});
