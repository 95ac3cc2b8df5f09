import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Model, modelFault, VALIDITIES } from '../../../../../src/kernel/model/model.js';
import { failureFields } from '../../../../../src/model/failures/adversary.js';
import { at, stepsFrom } from '../../../../../src/similarity/chain/chain.js';
import { length } from '../../../../../src/similarity/chain/derivation.js';
import { textbookModelFor } from '../../../../../src/similarity/generate/construction.js';
import {
  DEFAULT_SEARCH_LIMIT,
  searchShortest,
} from '../../../../../src/similarity/problem-search/search.js';
import { LimitReached, runToEnd } from '../../../../../src/support/work.js';
import { Budget } from '../../../../../src/topics/algorithms/analyses/solve/budget.js';
import {
  checkedChain,
  provenBundled,
} from '../../../../../src/topics/algorithms/analyses/solve/evidence.js';
import {
  KNOWN_ALGORITHMS,
  knownAlgorithms,
  knownChain,
} from '../../../../../src/topics/algorithms/analyses/solve/known-results.js';
import { DEFAULT_LIMITS } from '../../../../../src/topics/algorithms/engine/search/extent.js';
import { draws, law } from '../../../../law.js';

const FAILURES = [
  ...['crash', 'one-per-round', 'clean-crash', 'message-loss'],
  ...['send-omission', 'receive-omission', 'general-omission'],
] as const;

const models = (maxN: number, maxRounds: number) =>
  fc
    .record({
      n: fc.integer({ min: 2, max: maxN }),
      spare: fc.integer({ min: 1, max: 3 }),
      rounds: fc.nat(maxRounds),
      failures: fc.constantFrom(...FAILURES),
      validity: fc.constantFrom(...VALIDITIES),
      uniform: fc.boolean(),
      deadline: fc.array(fc.integer({ min: 1, max: 3 }), { maxLength: 3 }),
    })
    .map(({ n, spare, rounds, failures, validity, uniform, deadline }): Model => {
      const problem = { validity, uniform, ...(deadline[0] && { deadline: deadline.toSorted() }) };
      return { n, f: Math.max(0, n - spare), rounds, ...failureFields(failures as never), problem };
    })
    .filter((model) => !modelFault(model));

const isNew = (model: Model) => !textbookModelFor(model) && knownChain(model) !== undefined;

law([models(6, 5).filter(isNew)], { numRuns: draws(200) })(
  'the kernel accepts each chain for uniform agreement, and any execution can be sought in it',
  (model) => {
    const chain = knownChain(model)!;
    const steps = [...stepsFrom(chain)];
    expect(runToEnd(checkedChain(chain))).toMatchObject({ links: length(chain.derivation) });
    for (const i of [1, steps.length >> 2, steps.length >> 1, steps.length - 1])
      expect(at(chain, BigInt(i))).toEqual(steps[i]);
  },
);

/** Undefined if the model is too large. */
function searched(model: Model): 'chain' | 'table' | undefined {
  try {
    return runToEnd(searchShortest(model, 100_000)).kind;
  } catch (error) {
    if (error instanceof LimitReached) return undefined;
    throw error;
  }
}

law([models(4, 3)], { numRuns: draws(400) })(
  'each known result agrees with the search',
  (model) => {
    const found = searched(model);
    fc.pre(found !== undefined);
    const hasAlgorithm = knownAlgorithms(model).some(({ rounds }) => rounds <= model.rounds);
    if (knownChain(model)) expect(found).toBe('chain');
    if (hasAlgorithm) expect(found).toBe('table');
  },
);

law([models(4, 0)], { numRuns: draws(200) })(
  'each algorithm is proven wherever its row applies',
  (model) => {
    for (const { name, rounds } of knownAlgorithms(model))
      expect(
        runToEnd(provenBundled({ ...model, rounds }, name, DEFAULT_LIMITS)),
        name,
      ).toMatchObject({ kind: 'possible' });
  },
);

const SMALLEST = [
  { n: 3, f: 0 },
  { n: 2, f: 1 },
  { n: 3, f: 1 },
  { n: 4, f: 1 },
  { n: 5, f: 1 },
];

/** For each combination of failures and problem, its models from the smallest size up. */
const QUESTIONS = [...FAILURES, 'byzantine' as const].flatMap((failures) => {
  const variants =
    failures === 'byzantine'
      ? [{}]
      : [{}, { uniform: true }, { deadline: [1] }, { uniform: true, deadline: [1] }];
  return VALIDITIES.flatMap((validity) =>
    variants.map((variant) =>
      SMALLEST.map(
        (size): Model => ({
          ...size,
          rounds: 0,
          ...failureFields(failures),
          problem: { validity, ...variant },
        }),
      ).filter((model) => !modelFault(model)),
    ),
  );
});

test.each([...KNOWN_ALGORITHMS])(
  '%s is proven at the smallest sizes of each question that it is listed for',
  (name) => {
    const smallest = QUESTIONS.flatMap((sizes) => {
      const listed = sizes.flatMap((model) =>
        knownAlgorithms(model).flatMap((it) =>
          it.name === name ? { ...model, rounds: it.rounds } : [],
        ),
      );
      const nontrivial = listed.find(({ n, f }) => n > 2 && f > 0);
      return listed.filter((it) => it.n <= 3 || it === nontrivial);
    });
    expect(smallest).not.toEqual([]);
    for (const model of smallest)
      expect(
        runToEnd(provenBundled(model, name, DEFAULT_LIMITS)),
        JSON.stringify(model),
      ).toMatchObject({ kind: 'possible' });
  },
);

test('a refuted algorithm is not kept as an unchecked upper bound', () => {
  const budget = new Budget(DEFAULT_SEARCH_LIMIT);
  const wrong = { name: 'own-value', rounds: 2, needsHigherLimit: false };
  expect(runToEnd(budget.prove({ n: 3, f: 1, rounds: 2 }, wrong))).toBeUndefined();
  expect(budget.unchecked).toBeUndefined();
});

test('a proof that needs a higher limit is only tried with one', () => {
  const costly = { name: 'floodset', rounds: 2, needsHigherLimit: true };
  const prove = (limit: number) =>
    runToEnd(new Budget(limit).prove({ n: 3, f: 1, rounds: 2 }, costly));
  expect(prove(DEFAULT_SEARCH_LIMIT)).toBeUndefined();
  expect(prove(2 * DEFAULT_SEARCH_LIMIT)).toMatchObject({ bundled: 'floodset' });
});
