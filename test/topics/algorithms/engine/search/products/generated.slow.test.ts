import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../../../../src/kernel/model/execution.js';
import {
  type AlgorithmModel,
  failureFields,
} from '../../../../../../src/model/failures/adversary.js';
import { ALGORITHM_FAILURES } from '../../../../../../src/model/failures/failure-kinds.js';
import { formatExecution, parseExecution } from '../../../../../../src/model/notation/notation.js';
import type {
  Algorithm,
  RoundSnapshot,
} from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import {
  type OwnProperty,
  type Problem,
  STANDARD_PROPERTIES,
  VALIDITIES,
} from '../../../../../../src/topics/algorithms/algorithm/property.js';
import { IS_THOROUGH, sampled } from '../../../../../law.js';
import { everyLoss } from '../../../../../oracle/every-loss.js';
import { everyFailing, toldTo } from '../../../../../oracle/failures.js';
import { faultsOf } from '../../../../../oracle/faults.js';
import { type Decisions, isBroken, run } from '../../../../../oracle/run.js';
import { isCorrect, isUp } from '../../../../../oracle/views.js';
import { exhaust, searchBy, TABLES } from '../by-tables.js';
import { aDraw, inStyle } from '../styles.js';

/*
 * Compares the search with running every execution on its own, for every benign failure model.
 * `../byzantine/search.test.ts` does the same for Byzantine failures.
 */

/** n, f, rounds and values for which a model has at most a few thousand executions. */
const SMALL = ['1 1 1 3', '2 1 2 2', '2 2 1 3', '3 1 1 2', '3 2 0 3'];
const CRASHES = ['2 2 3 3', '3 1 2 3', '3 2 2 2', '3 3 2 2', '4 1 2 2', '4 2 1 2'];
const SIZES: Readonly<Record<string, readonly string[]>> = {
  crash: [...SMALL, ...CRASHES],
  'one-per-round': [...SMALL, ...CRASHES, '3 2 3 2'],
  'clean-crash': [...SMALL, ...CRASHES],
  'send-omission': [...SMALL, '2 2 2 3', '3 1 2 2', '3 2 1 2'],
  'receive-omission': [...SMALL, '2 2 2 3', '3 1 2 2', '3 2 1 2'],
  'general-omission': [...SMALL, '2 2 2 2', '3 1 1 3', '3 1 2 2'],
  'message-loss': ['2 1 3 2', '2 2 2 2', '3 1 2 2', '3 2 1 2', '3 2 2 2', '3 6 1 2', '4 2 1 2'],
};

const BENIGN = ALGORITHM_FAILURES.filter((it) => it !== 'byzantine');

const aModel = fc.constantFrom(...BENIGN).chain((failures) =>
  fc.constantFrom(...SIZES[failures]!).map((size): AlgorithmModel => {
    const [n, f, rounds, values] = size.split(' ').map(Number) as [number, number, number, number];
    return { n, f, rounds, values, ...failureFields(failures) };
  }),
);

const OWN: readonly OwnProperty[] = [
  { name: 'p0 leads', holds: ({ decisions, inputs }) => decisions[0] !== 1 || inputs[0] !== 0 },
  {
    name: 'faulty',
    holds: ({ decisions, isCorrect: its }) => decisions.every((it, p) => its[p] || it !== 1),
  },
  {
    name: 'losses',
    holds: ({ decisions, isMessageLost }) => !isMessageLost || decisions.at(-1) !== 1,
  },
];

const aProblem: fc.Arbitrary<Problem> = fc.record({
  properties: fc.oneof(
    { weight: 3, arbitrary: fc.subarray([...STANDARD_PROPERTIES], { minLength: 1, maxLength: 2 }) },
    {
      weight: 1,
      arbitrary: fc.subarray([...STANDARD_PROPERTIES, ...OWN], { minLength: 1, maxLength: 2 }),
    },
  ),
  agreement: fc.constantFrom(1, 2),
  validity: fc.constantFrom(...VALIDITIES),
});

const known = new Map<string, readonly Execution[]>();

function executionsOf({ adversary, ...model }: AlgorithmModel): readonly Execution[] {
  const key = JSON.stringify(model);
  if (!known.has(key))
    known.set(
      key,
      model.failures === 'message-loss'
        ? everyLoss(model)
        : [...everyFailing(model)].map((it) => toldTo(it, model)),
    );
  return adversary === 'clean-crash' ? known.get(key)!.filter(isClean) : known.get(key)!;
}

function isClean(execution: Execution): boolean {
  return execution.crashes.every(({ round, reaches }) => {
    const audience = [...execution.inputs.keys()].filter((p) => isUp(execution, p, round));
    return new Set(audience.map((p) => reaches.includes(p))).size < 2;
  });
}

function isValid(execution: Execution, { adversary, ...model }: AlgorithmModel): boolean {
  if (model.failures !== 'message-loss')
    return (
      faultsOf(model, execution).length === 0 && (adversary === undefined || isClean(execution))
    );
  return executionsOf(model).some((it) => formatExecution(it) === formatExecution(execution));
}

interface Ran {
  readonly execution: Execution;
  readonly decisions: Decisions;
  readonly faulty: number;
  readonly messages: number;
}

function ran(algorithm: Algorithm, execution: Execution, model: AlgorithmModel): Ran {
  let messages = 0;
  const send: Algorithm['send'] = (...given) => {
    const message = algorithm.send(...given);
    if (message !== undefined) messages++;
    return message;
  };
  const decisions = run({ ...algorithm, send }, execution, model);
  const faulty = execution.inputs.filter((_, p) => !isCorrect(execution, p)).length;
  return { execution, decisions, faulty, messages };
}

/** Falls silent in some states, so that the number of messages depends on the failures. */
function quiet(algorithm: Algorithm, silentFor: number): Algorithm {
  return {
    ...algorithm,
    send(...given) {
      const message = algorithm.send(...given) as number[] | undefined;
      return message?.[1] === silentFor ? undefined : message;
    },
  };
}

function lastDecisionsIn(all: readonly Ran[], { f, failures }: AlgorithmModel): readonly number[] {
  const latest = new Array<number>(failures === 'message-loss' ? 1 : f + 1).fill(0);
  for (const { execution, decisions, faulty } of all)
    for (const [p, it] of decisions.entries())
      if (isCorrect(execution, p)) latest[faulty] = Math.max(latest[faulty]!, it?.round ?? 0);
  return latest;
}

/** Every final snapshot that a check sees, and the same from single runs, without the states. */
function expectSameOutcomes(
  algorithm: Algorithm,
  model: AlgorithmModel,
  all: readonly Ran[],
): void {
  const seen = new Set<string>();
  const holdsAfter = (round: number, snapshot: () => RoundSnapshot): boolean => {
    const { inputs, decisions, decidedAfter, correct, isMessageLost } = snapshot();
    if (round === model.rounds)
      seen.add(JSON.stringify([inputs, decisions, decidedAfter, correct, isMessageLost]));
    return true;
  };
  const check = {
    name: 'collect',
    holds: () => true,
    invariant: { holdsAfter, violationIn: () => undefined },
  };
  expect(
    exhaust(algorithm, model, { properties: [check], agreement: 1, validity: 'proposed' }).kind,
  ).toBe('passed');
  const expected = all.map(({ execution, decisions }) =>
    JSON.stringify([
      execution.inputs,
      decisions.map((it) => it?.value),
      decisions.map((it) => it?.round),
      [...execution.inputs.keys()].filter((p) => isCorrect(execution, p)),
      model.failures === 'message-loss' && (execution.omissions ?? []).length > 0,
    ]),
  );
  expect(seen).toEqual(new Set(expected));
}

/** Returns whether the properties hold. */
function compare(
  algorithm: Algorithm,
  model: AlgorithmModel,
  problem: Problem,
  tables: (typeof TABLES)[number],
): boolean {
  const all = executionsOf(model).map((it) => ran(algorithm, it, model));
  const broken = all.filter(({ execution, decisions }) => isBroken(execution, decisions, problem));
  for (const found of [
    exhaust(algorithm, model, problem),
    searchBy(tables, algorithm, model, problem),
  ]) {
    if (broken.length === 0) {
      const mostMessages = all.reduce((most, it) => Math.max(most, it.messages), 0);
      expect(found).toMatchObject({
        kind: 'passed',
        extent: { mostMessages },
        lastDecisions: lastDecisionsIn(all, model),
      });
      continue;
    }
    if (found.kind !== 'violated')
      throw new Error(`missed ${formatExecution(broken[0]!.execution)}: ${JSON.stringify(found)}`);
    const { execution } = parseExecution(formatExecution(found.counterexample.execution)) as {
      execution: Execution;
    };
    expect(isValid(execution, model)).toBe(true);
    const again = ran(algorithm, execution, model);
    expect(isBroken(execution, again.decisions, problem)).toBe(true);
    expect(again.faulty).toBe(broken.reduce((least, it) => Math.min(least, it.faulty), model.n));
  }
  expectSameOutcomes(algorithm, model, all);
  return broken.length === 0;
}

const BATCH = 100;
const aCase = fc.tuple(aDraw, fc.nat(3), aModel, aProblem, fc.constantFrom(...TABLES));

test.each(sampled([...Array(IS_THOROUGH ? 32 : 4).keys()]))(
  `the search agrees with a naive enumeration on ${BATCH} generated algorithms (batch %i)`,
  (batch) => {
    const seed = Number(process.env['SEED'] ?? 0) + batch;
    const holding = fc.sample(aCase, { seed, numRuns: BATCH }).filter((it) => {
      const [draw, silentFor, model, problem, tables] = it;
      try {
        return compare(quiet(inStyle(draw, model.rounds), silentFor), model, problem, tables);
      } catch (cause) {
        throw new Error(`failed for ${fc.stringify(it)}`, { cause });
      }
    });
    expect(holding.length / BATCH).toBeGreaterThan(0.15);
    expect(holding.length / BATCH).toBeLessThan(0.85);
  },
);
