import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { LinkTest } from '../../../src/similarity/link/link-test.js';
import { draws } from '../../law.js';

const MODEL = { n: 3, f: 1, rounds: 1 };

const crashing = (input: number, reaches: readonly number[], round = 1): Execution => ({
  inputs: [input, 0, 0],
  crashes: [{ process: 0, round, reaches }],
});

/** Some of these are linked, and the last one is invalid. */
const EXECUTIONS: readonly Execution[] = [
  { inputs: [0, 0, 0], crashes: [] },
  ...[0, 1].flatMap((input) => [[], [1], [2]].map((reaches) => crashing(input, reaches))),
  crashing(0, [], 2),
];

test('a link test answers like a new one, whatever it has tested before', () => {
  const execution = fc.constantFrom(...EXECUTIONS);
  const questions = fc.array(fc.tuple(execution, fc.option(execution)), { minLength: 10 });
  const law = fc.property(questions, (pairs) => {
    const used = new LinkTest(MODEL);
    for (const [before, after] of pairs) {
      const answerOf = (linkTest: LinkTest): boolean | undefined =>
        after ? linkTest.isLink(before, after, undefined) : linkTest.isValid(before);
      expect(answerOf(used)).toBe(answerOf(new LinkTest(MODEL)));
    }
  });
  fc.assert(law, { numRuns: draws(400) });
});
