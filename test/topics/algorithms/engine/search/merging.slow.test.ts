import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../../../src/kernel/model/execution.js';
import type { Model } from '../../../../../src/kernel/model/model.js';
import type {
  Algorithm,
  Summary,
} from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { bundled } from '../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import {
  CONSENSUS,
  type OwnProperty,
  type Problem,
  STANDARD_PROPERTIES,
  VALIDITIES,
} from '../../../../../src/topics/algorithms/algorithm/property.js';
import { draws, law } from '../../../../law.js';
import { everyFailing, toldTo } from '../../../../oracle/failures.js';
import { faultsOf } from '../../../../oracle/faults.js';
import { type Decisions, isBroken, run } from '../../../../oracle/run.js';
import { isCorrect } from '../../../../oracle/views.js';
import { PROCESS_FAILURES } from '../../../../process-failures.js';
import { exhaust } from './by-tables.js';
import { aDraw, inStyle } from './styles.js';

/** Properties that tell processes apart. */
const OWN: readonly OwnProperty[] = [
  { name: 'p0 leads', holds: ({ decisions, inputs }) => decisions[0] !== 1 || inputs[0] !== 0 },
  {
    name: 'the faulty decide nothing',
    holds: ({ decisions, isCorrect: its }) =>
      decisions.every((it, p) => its[p] || it === undefined),
  },
  { name: 'one decides', holds: (it: Summary) => it.decisions.some((d) => d !== undefined) },
];

const aProblem: fc.Arbitrary<Problem> = fc.record({
  properties: fc.oneof(
    { weight: 4, arbitrary: fc.subarray([...STANDARD_PROPERTIES], { minLength: 1 }) },
    { weight: 1, arbitrary: fc.subarray([...STANDARD_PROPERTIES, ...OWN], { minLength: 1 }) },
  ),
  agreement: fc.constantFrom(1, 2),
  validity: fc.constantFrom(...VALIDITIES),
});

const known = new Map<string, readonly Execution[]>();

function executionsOf(model: Model): readonly Execution[] {
  const key = JSON.stringify(model);
  const all = known.get(key) ?? [...everyFailing(model)].map((it) => toldTo(it, model));
  known.set(key, all);
  return all;
}

interface Outcome {
  readonly execution: Execution;
  readonly decisions: Decisions;
}

/** What an algorithm does in all executions, each run for itself. */
function outcomesOf(algorithm: Algorithm, model: Model): readonly Outcome[] {
  return executionsOf(model).map((execution) => ({
    execution,
    decisions: run(algorithm, execution, model),
  }));
}

/** What is true of the outcomes, by the number of faulty processes. */
function judgeEach(outcomes: readonly Outcome[], { f }: Model, problem: Problem) {
  const lastDecisions = new Array<number>(f + 1).fill(0);
  let fewest = Number.POSITIVE_INFINITY;
  for (const { execution, decisions } of outcomes) {
    const correct = decisions.filter((_, p) => isCorrect(execution, p));
    const faulty = decisions.length - correct.length;
    if (isBroken(execution, decisions, problem)) fewest = Math.min(fewest, faulty);
    const rounds = correct.map((it) => it?.round ?? 0);
    lastDecisions[faulty] = Math.max(lastDecisions[faulty]!, ...rounds);
  }
  return { fewest, lastDecisions };
}

/** Holds the merged search to what is true of each execution. */
function expectSameVerdict(
  algorithm: Algorithm,
  model: Model,
  problem: Problem,
  outcomes = outcomesOf(algorithm, model),
  merged = exhaust(algorithm, model, problem),
): void {
  const { fewest, lastDecisions } = judgeEach(outcomes, model, problem);
  if (merged.kind === 'passed')
    expect([fewest, merged.lastDecisions]).toEqual([Number.POSITIVE_INFINITY, lastDecisions]);
  else if (merged.kind === 'violated') {
    const { execution } = merged.counterexample;
    expect(faultsOf(model, execution)).toEqual([]);
    expect(isBroken(execution, run(algorithm, execution, model), problem)).toBe(true);
    expect(execution.inputs.filter((_, p) => !isCorrect(execution, p))).toHaveLength(fewest);
  } else throw new Error(JSON.stringify(merged));
}

/** With it processes are told apart in every algorithm. */
const ALWAYS: OwnProperty = { name: 'always', holds: () => true };

law(
  [
    aDraw.map((draw) => ({ ...draw, isAnonymous: true })),
    fc.record({
      n: fc.constantFrom(4, 5),
      f: fc.constantFrom(1, 2),
      rounds: fc.constantFrom(1, 2),
      failures: fc.constantFrom(...PROCESS_FAILURES),
    }),
    aProblem,
  ],
  { numRuns: draws(60) },
)('symmetry reduction changes no result for 4 or 5 processes', (draw, size, problem) => {
  const model = size.failures.endsWith('omission') ? { ...size, n: 4, rounds: 1 } : size;
  const algorithm = inStyle(draw, model.rounds);
  const properties = problem.properties.filter((it) => typeof it === 'string');
  const [merged, apart] = [properties, [...properties, ALWAYS]].map((its) => {
    const asked = { ...problem, properties: its };
    const found = exhaust(algorithm, model, asked);
    if (found.kind === 'passed') return found.lastDecisions;
    if (found.kind !== 'violated') throw new Error(JSON.stringify(found));
    const { execution } = found.counterexample;
    expect(faultsOf(model, execution)).toEqual([]);
    expect(isBroken(execution, run(algorithm, execution, model), asked)).toBe(true);
    return execution.inputs.filter((_, p) => !isCorrect(execution, p)).length;
  });
  expect(merged).toEqual(apart);
});

/** Each demand, and each kind of validity. */
const PROBLEMS: readonly Problem[] = [
  ...STANDARD_PROPERTIES.map((it): Problem => ({ ...CONSENSUS, properties: [it] })),
  ...VALIDITIES.map((validity): Problem => ({ ...CONSENSUS, properties: ['validity'], validity })),
];

const DETERMINISTIC = [...bundled].filter(([name]) => name !== 'random-threshold');

test.each(DETERMINISTIC)(
  'merging equal states does not change the verdict on %s, for any failures and properties',
  (_, it) => {
    const rounds = it.rounds(3, 1);
    // With omissions the number of executions doubles with each message.
    for (const failures of rounds > 2 ? (['crash', 'one-per-round'] as const) : PROCESS_FAILURES) {
      const model = {
        n: failures === 'general-omission' ? 2 : 3,
        f: 1,
        rounds,
        values: 2,
        failures,
      };
      const outcomes = outcomesOf(it, model);
      for (const problem of PROBLEMS) expectSameVerdict(it, model, problem, outcomes);
    }
  },
);
