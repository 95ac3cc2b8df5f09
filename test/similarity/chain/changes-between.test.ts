import { expect, test } from 'vitest';
import { at, stepsFrom } from '../../../src/similarity/chain/chain.js';
import { chainFromSteps } from '../../../src/similarity/chain/changes-between.js';
import { length, type Reversal, reverse } from '../../../src/similarity/chain/derivation.js';
import { STRATEGIES } from '../../../src/similarity/generate/strategy.js';
import { x } from '../../notation.js';
import { provable } from './sizes.js';

test.each(provable(4).filter(({ rounds }) => rounds > 0))(
  'with $n processes and $rounds rounds, a chain rebuilt from its steps equals the ' +
    'original, by iteration and by index',
  (model) => {
    for (const strategy of Object.values(STRATEGIES)) {
      const steps = [...stepsFrom(strategy(model))];
      const spelled = chainFromSteps(model, steps);
      expect(length(spelled.derivation)).toBe(BigInt(steps.length - 1));
      expect([...stepsFrom(spelled)]).toEqual(steps);
      for (const [i, step] of steps.entries()) expect(at(spelled, BigInt(i))).toEqual(step);
    }
  },
);

test('a chain built from steps with omissions and three values walks in both directions', () => {
  const model = { n: 3, f: 1, rounds: 2, failures: 'general-omission', values: 3 } as const;
  const written = ['000', '000 p0!2-p1', '000 p0!2 p0?1-p1', '200 p0@2', '100 p0@2 p0!1-p2', '100'];
  const steps = written.map((execution, i) => ({
    execution: x(execution),
    witness: i === 0 ? undefined : 2,
  }));
  const { derivation, ...chain } = chainFromSteps(model, steps);
  expect([...stepsFrom({ ...chain, derivation })]).toEqual(steps);
  for (const [i, step] of steps.entries())
    expect(at({ ...chain, derivation }, BigInt(i))).toEqual(step);
  const back = reverse(derivation) as Reversal;
  const executions = [
    ...stepsFrom({ ...chain, start: steps.at(-1)!.execution, derivation: back }),
  ].map(({ execution }) => execution);
  expect(executions).toEqual(steps.map(({ execution }) => execution).reverse());
});

test('chainFromSteps requires at least one link and a witness for every link', () => {
  const model = { n: 3, f: 1, rounds: 1 };
  const [one, other] = [x('000'), x('000 p0@1-p2')].map((execution) => ({
    execution,
    witness: undefined,
  }));
  expect(() => chainFromSteps(model, [one!])).toThrow('a chain has a link');
  expect(() => chainFromSteps(model, [one!, other!])).toThrow('a link has a witness');
});
