import { describe, expect, test } from 'vitest';
import type { SetAgreementModel } from '../../../src/kernel/set-agreement/model.js';
import { notProvable } from '../../../src/proof/set-agreement/provable.js';
import { hasNoDecision } from '../../kernel/set-agreement/no-decision.js';
import { simplicesOf, verdictOn } from '../../kernel/set-agreement/simplices.js';
import { slowTest } from '../../law.js';

describe('the kernel accepts the generated simplices', () => {
  slowTest.each<[number, number, number, number]>([
    [3, 0, 0, 2],
    [5, 1, 0, 4],
    [3, 1, 1, 1],
    [4, 2, 2, 1],
    [5, 2, 1, 2],
    [6, 2, 1, 2],
    [6, 3, 1, 2],
    [8, 4, 1, 2],
    [7, 3, 1, 3],
    [7, 4, 2, 2],
  ])('n=%i, f=%i, %i rounds, k=%i', (n, f, rounds, agreement) => {
    const model = { n, f, rounds, agreement };
    expect(notProvable(model)).toBeUndefined();
    const simplices = simplicesOf(model);
    expect(verdictOn(model, simplices)).toMatchObject({
      kind: 'accepted',
      model,
      simplices: simplices.length,
    });
  });

  test('with general omission failures, which include crashes', () => {
    const model: SetAgreementModel = {
      n: 5,
      f: 2,
      rounds: 1,
      agreement: 2,
      failures: 'general-omission',
    };
    expect(verdictOn(model, simplicesOf(model))).toMatchObject({ kind: 'accepted', model });
  });
});

test('by brute force, no decisions on the generated simplices solve k-set agreement', () => {
  for (const model of [
    { n: 3, f: 0, rounds: 0, agreement: 2 },
    { n: 3, f: 1, rounds: 1, agreement: 1 },
  ])
    expect(hasNoDecision(simplicesOf(model), model.rounds, model.agreement)).toBe(true);
});
