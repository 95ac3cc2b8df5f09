import { describe, expect, test } from 'vitest';
import { leakOf, withAnotherRound } from '../../../src/explorer/views/leak.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { stepsFrom } from '../../../src/lower-bound/chain/chain.js';
import { textbook } from '../../../src/lower-bound/chain/textbook.js';
import { compare } from '../../../src/lower-bound/link/comparison.js';
import { witnessesOf } from '../../oracle/similar.js';

describe('a link without what hides its change', () => {
  test.each([
    { n: 3, f: 1, rounds: 1 },
    { n: 4, f: 2, rounds: 2 },
    { n: 5, f: 2, rounds: 2 },
  ])('is not a link any more, for every link of the chain of %o', (model) => {
    for (const [a, b] of linksOf(model)) {
      const leak = leakOf(compare(model, a, b))!;
      const { model: changed, first, second } = leak.comparison;
      expect(witnessesOf(changed, first.execution, second.execution)).toEqual([]);
    }
  });

  test('needs one more round if the last one changes, and otherwise no silent process', () => {
    const model = { n: 4, f: 2, rounds: 2 };
    for (const [a, b] of linksOf(model)) {
      const [before, after] = [a, b].map(({ inputs, crashes }) =>
        JSON.stringify([inputs, crashes.filter(({ round }) => round < model.rounds)]),
      );
      // A crash that reaches no process in the last round is a change of that round alone, too.
      const isLast = before === after;
      expect(leakOf(compare(model, a, b))!.kind).toBe(isLast ? 'longer' : 'unhidden');
      const isTorn = witnessesOf(withAnotherRound(model), a, b).length === 0;
      expect(isTorn).toBe(isLast);
    }
  });
});

function linksOf(model: {
  readonly n: number;
  readonly f: number;
  readonly rounds: number;
}): readonly (readonly [Execution, Execution])[] {
  const executions = [...stepsFrom(textbook(model))].map(({ execution }) => execution);
  return executions.slice(1).map((execution, i) => [executions[i]!, execution]);
}
