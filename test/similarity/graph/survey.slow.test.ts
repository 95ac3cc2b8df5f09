import { describe, expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import {
  canUseSymmetry,
  estimate,
  type Survey,
  shortest,
  survey,
} from '../../../src/similarity/graph/survey.js';
import { LimitReached, runToEnd } from '../../../src/support/work.js';
import { check } from '../../kernel/chain/judged.js';
import { largest } from '../../law.js';
import { everyExecution } from '../../oracle/enumerate.js';
import { FIGURES, figuresOf } from '../../oracle/graph.js';
import { isCanonical, shortestByPairs } from '../../oracle/pairs.js';
import { expectShortest, listed, plain } from './graphs.js';

const sizes = (most: number, rounds: number): Model[] =>
  Array.from({ length: most }, (_, i) => i + 1).flatMap((n) =>
    Array.from({ length: n + 1 }, (_, f) => f).flatMap((f) =>
      Array.from({ length: rounds + 1 }, (_, r) => ({ n, f, rounds: r })),
    ),
  );

describe.each([true, false])('with symmetry reduction set to %s,', (isRenamed) => {
  const options = { isRenamed };

  test.each(FIGURES)(
    '(n, f, rounds) = (%i,%i,%i) has the recorded statistics',
    (n, f, rounds, figures) => {
      expect(plain(runToEnd(survey({ n, f, rounds }, options)))).toMatchObject(figures);
    },
  );

  test('the statistics match those of the graph that is built node by node', () => {
    for (const model of sizes(4, 3))
      expect(runToEnd(survey(model, { ...options, eccentricity: true }))).toMatchObject({
        model,
        ...listed(model),
      });
  });

  const CHAINS = [
    [2, 0, 0],
    [3, 1, 1],
    [3, 2, 1],
    [4, 1, 1],
    [4, 3, 1],
    [5, 2, 1],
    [4, 2, 2],
    [4, 4, 2],
    [5, 2, 2],
    [5, 4, 2],
  ] as const;

  test.each(CHAINS)(
    'a shortest chain for (%i,%i,%i) is accepted, but rejected if any execution is removed',
    (n, f, rounds) => {
      const model = { n, f, rounds };
      const chain = runToEnd(shortest(model, options))!;
      expectShortest(model, chain, runToEnd(survey(model, options)).shortest);
    },
  );

  test('a chain of three rounds is accepted', () => {
    const model = { n: 5, f: 3, rounds: 3 };
    expect(check(model, runToEnd(shortest(model, options))!, 'bound')).toMatchObject({
      kind: 'accepted',
      links: 313,
    });
  });

  test('exceeding the state limit throws LimitReached', () => {
    expect(() => runToEnd(survey({ n: 4, f: 2, rounds: 2 }, { ...options, limit: 10 }))).toThrow(
      LimitReached,
    );
    expect(() => runToEnd(shortest({ n: 4, f: 1, rounds: 1 }, { ...options, limit: 3 }))).toThrow(
      LimitReached,
    );
  });
});

test('the graph statistics are the same with and without symmetry reduction', () => {
  for (const model of [
    { n: 5, f: 3, rounds: 3 },
    { n: 6, f: 2, rounds: 1 },
    { n: 5, f: 1, rounds: 3 },
  ]) {
    const [renamed, each] = [true, false].map((isRenamed) =>
      figures(runToEnd(survey(model, { isRenamed }))),
    );
    expect(renamed).toEqual(each);
  }
});

test('the shortest chain length matches a pairwise comparison of all executions', () => {
  for (const [n, f, rounds] of [
    [2, 0, 0],
    [2, 1, 1],
    [3, 0, 1],
    [3, 1, 1],
    [3, 2, 1],
    [3, 1, 2],
    [4, 1, 1],
  ] as const) {
    expect(runToEnd(survey({ n, f, rounds })).shortest).toBe(shortestByPairs({ n, f, rounds }));
  }
});

test('the execution count equals the number of executions in canonical form', () => {
  for (const model of sizes(3, 2)) {
    const canonical = everyExecution(model).filter((execution) =>
      isCanonical(execution, model.rounds),
    );
    expect({ model, count: runToEnd(survey(model)).executions }).toEqual({
      model,
      count: BigInt(canonical.length),
    });
  }
});

test('the graph statistics match a brute-force search', () => {
  for (const model of [{ n: 3, f: 3, rounds: 3 }, ...largest({ n: 4, f: 3, rounds: 2 })]) {
    expect(plain(runToEnd(survey(model)))).toMatchObject(figuresOf(model));
  }
});

test('for 20 processes, symmetry reduction is available for one round but not for two', () => {
  expect([
    canUseSymmetry({ n: 20, f: 1, rounds: 1 }),
    canUseSymmetry({ n: 20, f: 1, rounds: 2 }),
  ]).toEqual([true, false]);
  expect(runToEnd(survey({ n: 20, f: 1, rounds: 1 })).shortest).toBe(41);
});

test('the estimated number of states is within a small factor of the actual number', () => {
  for (const [n, f, rounds, isRenamed] of [
    [5, 3, 3, false],
    [5, 3, 3, true],
    ...largest([6, 3, 3, true], [5, 4, 4, true]),
    [5, 3, 2, false],
  ] as const) {
    const { states } = runToEnd(survey({ n, f, rounds }, { isRenamed })).kept;
    const estimated = estimate({ n, f, rounds }, isRenamed).states;
    expect(estimated / states).toBeGreaterThan(0.4);
    expect(estimated / states).toBeLessThan(2.5);
  }
});

function figures({ facets, views, components, own, shortest, eccentricity }: Survey) {
  return { facets, views, components, own, shortest, eccentricity };
}
