import fc from 'fast-check';
import { expect } from 'vitest';
import { type Model, modelFault, VALIDITIES } from '../../../src/kernel/model/model.js';
import { at, stepsFrom } from '../../../src/lower-bound/chain/chain.js';
import { length } from '../../../src/lower-bound/chain/derivation.js';
import { failureFields } from '../../../src/lower-bound/failures/adversary.js';
import { textbookModelFor } from '../../../src/lower-bound/problem/construction.js';
import { DEFAULT_LIMITS } from '../../../src/refute/search/extent.js';
import { checkedChain, provenBundled } from '../../../src/refute/solve/evidence.js';
import { knownAlgorithms, knownChain } from '../../../src/refute/solve/known-results.js';
import { searchShortest } from '../../../src/refute/solve/search.js';
import { LimitReached, runToEnd } from '../../../src/work.js';
import { law } from '../../law.js';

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

law([models(6, 5).filter(isNew)], { numRuns: 200 })(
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

law([models(4, 3)], { numRuns: 400 })('each known result agrees with the search', (model) => {
  const found = searched(model);
  fc.pre(found !== undefined);
  const hasAlgorithm = knownAlgorithms(model).some(({ rounds }) => rounds <= model.rounds);
  if (knownChain(model)) expect(found).toBe('chain');
  if (hasAlgorithm) expect(found).toBe('table');
});

law([models(4, 0)], { numRuns: 200 })(
  'each algorithm is proven wherever its row applies',
  (model) => {
    for (const { name, rounds } of knownAlgorithms(model))
      expect(
        runToEnd(provenBundled({ ...model, rounds }, name, DEFAULT_LIMITS)),
        name,
      ).toBeDefined();
  },
);
