import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { groupSteps } from '../../../src/proof/levels/group-steps.js';
import { ProofLevel } from '../../../src/proof/levels/level.js';
import { crashPerRound, levelPlan, levelTitle } from '../../../src/proof/levels/level-words.js';
import { type Chain, stepsFrom } from '../../../src/similarity/chain/chain.js';
import { chainFromSteps } from '../../../src/similarity/chain/changes-between.js';
import { children } from '../../../src/similarity/chain/derivation.js';
import { STRATEGIES } from '../../../src/similarity/generate/strategy.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { anExecution, smallVariant } from '../../arbitraries.js';
import { draws, law, slowTest } from '../../law.js';

const { textbook, short } = STRATEGIES;
const whole = new ProofLevel(textbook({ n: 5, f: 3, rounds: 3 }));
const small = { n: 4, f: 2, rounds: 2 };

/** A level and everything that can be opened in it, in the order of the chain. */
function within(level: ProofLevel): readonly ProofLevel[] {
  return [level, ...Array.from({ length: level.size }, (_, i) => within(level.part(i))).flat()];
}

/** The same executions as a user's file has them, without lemmas. */
function regrouped(chain: Chain): Chain {
  const flat = chainFromSteps(chain.model, [...stepsFrom(chain)]);
  return { ...flat, derivation: groupSteps(flat.start, children(flat.derivation)) };
}

function expectSameAsWalk(chain: Chain, level = new ProofLevel(chain)) {
  const steps = [...stepsFrom(chain)];
  const all = within(level);
  expect(all.map((it) => [it.first, it.last].map((end) => formatExecution(end)))).toEqual(
    all.map((it) => [it.from, it.to].map((i) => formatExecution(steps[Number(i)]!.execution))),
  );
  expect(all.filter((it) => it.isLink).map((it) => [Number(it.to), it.witness])).toEqual(
    steps.map((it, i) => [i, it.witness]).slice(1),
  );
}

test('the levels alternate between silencing a process and dropping a message', () => {
  expect(whole.deepest.path.map((it) => [levelTitle(it, {}), it.links, it.spent])).toEqual([
    ['α^0 ≈ α^5', 1805n, []],
    ['α^1 ≈ α^2', 361n, []],
    ['silence p1 from round 1', 180n, [1]],
    ['lose p1→p3 in round 1', 37n, []],
    ['silence p3 from round 2', 18n, [3]],
    ['lose p3→p2 in round 2', 5n, []],
    ['silence p2 from round 3', 2n, [2]],
    ['lose p2→p4 in round 3', 1n, []],
  ]);
});

test.each([1, 2, 8, 30])('the suggested path for f=%d takes one crash for each round', (f) => {
  const { deepest } = new ProofLevel(textbook({ n: f + 2, f, rounds: f }));
  expect(deepest.faulty).toHaveLength(f);
  expect(crashPerRound(deepest, {})).toContain(`With ${f + 1} rounds`);
});

test('a path with fewer crashes is not said to take one for each round', () => {
  expect(crashPerRound(whole.link(1n), {})).toBeUndefined();
});

test.each(
  Object.entries({
    textbook: textbook(small),
    'no rounds': textbook({ ...small, rounds: 0 }),
    'one crash per round': textbook({ ...small, failures: 'one-per-round' }),
    'message loss': textbook({ n: 3, f: 2, rounds: 2, failures: 'message-loss' }),
    short: short({ n: 6, f: 3, rounds: 2 }),
  }),
)('%s: every level has the executions and witnesses of the chain', (_, chain) => {
  expectSameAsWalk(chain);
  expectSameAsWalk(chain, new ProofLevel(regrouped(chain)));
});

test('each ≈ of the textbook chain is explained, and spends at most one crash', () => {
  for (const level of within(whole.deeper).filter((it) => !it.isLink)) {
    expect(levelPlan(level, {})).toBeDefined();
    expect(level.spent.length).toBeLessThanOrEqual(1);
    expect(compare(whole.chain.model, level.first, level.last).witnesses).toEqual([]);
  }
});

test.each([
  [[1, 0], 'silence p1 from round 1'],
  [[1, 9, 0], 'α^1 ≈ α^2'],
  [[1, 1, 0], 'change p1’s input'],
  [[Number.NaN, 1], 'α^0 ≈ α^5'],
])('the saved position %j opens "%s"', (indices, opened) => {
  expect(levelTitle(whole.descend(indices), {})).toBe(opened);
});

describe('the levels of a flat chain', () => {
  slowTest.each([1, 2, 3])('are the textbook’s lemmas for its chain with f=%d', (f) => {
    const chain = textbook({ n: f + 2, f, rounds: f });
    const outline = (of: Chain) =>
      within(new ProofLevel(of)).map((it) => `${it.from}–${it.to} ${levelTitle(it, {})}`);
    expect(outline(regrouped(chain))).toEqual(outline(chain));
  });

  const lists = smallVariant.chain((model) =>
    fc.array(anExecution(model), { minLength: 2 }).map((all) =>
      chainFromSteps(
        model,
        all.map((execution) => ({ execution, witness: 0 })),
      ),
    ),
  );

  law([lists], { numRuns: draws(100) })('cover any list of executions exactly once', (chain) => {
    expectSameAsWalk(chain, new ProofLevel(regrouped(chain)));
  });
});
