import fc from 'fast-check';
import { expect } from 'vitest';
import type { ProcessComparison } from '../../../src/kernel/chain/process-comparison.js';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { unfold } from '../../../src/model/events/unfold.js';
import {
  anExecution,
  anyVariant,
  neighbours,
  type Pair,
  pairs,
  smallVariant,
  strangers,
} from '../../arbitraries.js';
import { draws, law, premise, slowTest } from '../../law.js';
import { randomAlgorithm } from '../../oracle/algorithms.js';
import { everyExecution } from '../../oracle/enumerate.js';
import { sameView } from '../../oracle/same-view.js';
import { allProcesses, firstDifferences, viewsOfBoth, witnessesOf } from '../../oracle/similar.js';
import { simulate } from '../../oracle/simulator.js';
import { isCorrect, isDelivered, type Views } from '../../oracle/views.js';

function standings(model: Model, a: Execution, b: Execution): readonly ProcessComparison[] {
  const answer = similarity(model, a, b);
  if (answer.kind === 'invalid') throw new Error(`no execution: ${JSON.stringify(answer)}`);
  return answer.standings;
}

function witnesses(model: Model, a: Execution, b: Execution): readonly number[] {
  const answer = similarity(model, a, b);
  return answer.kind === 'compared' ? answer.witnesses : [];
}

law([pairs(anyVariant)], { numRuns: draws(300) })('similarity is symmetric', ({ model, a, b }) => {
  expect(witnesses(model, b, a)).toEqual(witnesses(model, a, b));
});

law([anyVariant.chain((model) => anExecution(model).map((a) => ({ model, a })))], {
  numRuns: 200,
})(
  'an execution is similar to itself with respect to exactly its correct processes',
  ({ model, a }) => {
    const again = structuredClone(a);
    expect(witnesses(model, a, again)).toEqual(allProcesses(model).filter((p) => isCorrect(a, p)));
  },
);

law([strangers(anyVariant)], { numRuns: draws(300) })(
  'on random pairs of executions, the witnesses match the definition of similarity',
  ({ model, a, b }) => {
    expect(witnesses(model, a, b)).toEqual(witnessesOf(model, a, b));
  },
);

law([neighbours(anyVariant)], { numRuns: draws(2000) })(
  'on nearly equal executions, the witnesses match the definition of similarity',
  (pair) => {
    expect(witnesses(pair.model, pair.a, pair.b)).toEqual(witnessesOf(pair.model, pair.a, pair.b));
  },
);

law([pairs(smallVariant)], { numRuns: draws(1000) })(
  'the witnesses are the correct processes with the same sequence of events in both executions',
  (pair) => {
    const { model, a, b } = pair;
    const [runA, runB] = [unfold(a, model.rounds), unfold(b, model.rounds)];
    const alike = allProcesses(model).filter(
      (p) => isCorrect(a, p) && isCorrect(b, p) && sameView(runA, runB, p),
    );
    expect(witnesses(model, a, b)).toEqual(alike);
  },
);

slowTest(
  'for all pairs of executions of two small models, the witnesses match the definition ' +
    'of similarity',
  () => {
    for (const model of [
      { n: 3, f: 1, rounds: 1 },
      { n: 2, f: 2, rounds: 2 },
    ]) {
      const all = everyExecution(model);
      const wrong = all.flatMap((a) =>
        all.filter((b) => `${witnesses(model, a, b)}` !== `${witnessesOf(model, a, b)}`),
      );
      expect(wrong).toEqual([]);
    }
  },
);

/**
 * A range of 1 makes all messages the same, so that only their senders count; with the last one no
 * process forgets anything.
 */
const RANGES = [1, 2, 5, 2 ** 53];

law([pairs(smallVariant), fc.nat()], { numRuns: draws(500) })(
  'a witness decides the same value in both executions under any deterministic algorithm',
  (pair, seed) => {
    const seen = witnesses(pair.model, pair.a, pair.b);
    for (const range of RANGES)
      expect(seen.filter((p) => !decidesAlike(pair, p, seed, range))).toEqual([]);
  },
);

law([pairs(smallVariant), fc.nat()], { numRuns: draws(500) })(
  'under a full-information algorithm, a correct process decides the same value in both ' +
    'executions exactly if it is a witness',
  (pair, seed) => {
    const correct = allProcesses(pair.model).filter(
      (p) => isCorrect(pair.a, p) && isCorrect(pair.b, p),
    );
    const alike = correct.filter((p) => decidesAlike(pair, p, seed, 2 ** 53));
    premise(alike.length > 0);
    expect(witnesses(pair.model, pair.a, pair.b)).toEqual(alike);
  },
);

function decidesAlike({ model, a, b }: Pair, p: number, seed: number, range: number): boolean {
  const decisions = [a, b].map(
    (execution) => simulate(randomAlgorithm(seed, range), execution, model.rounds)[p],
  );
  return decisions[0] !== undefined && decisions[0] === decisions[1];
}

law([pairs(anyVariant)], { numRuns: draws(1000) })(
  'the reported difference is the first round in which a process’s two views differ',
  ({ model, a, b }) => {
    expect(standings(model, a, b).map(({ difference }) => difference?.round)).toEqual(
      firstDifferences(model, a, b),
    );
  },
);

law([pairs(anyVariant)], { numRuns: draws(1000) })(
  'a process is marked faulty in each execution in which it crashes or omits, and is a ' +
    'witness if it is correct in both and sees no difference',
  (pair) => {
    const { model, a, b } = pair;
    for (const { process, faulty, difference, witness } of standings(model, a, b)) {
      expect(faulty === 'first' || faulty === 'both').toBe(!isCorrect(a, process));
      expect(faulty === 'second' || faulty === 'both').toBe(!isCorrect(b, process));
      expect(witness).toBe(faulty === undefined && difference === undefined);
    }
  },
);

law([pairs(anyVariant)], { numRuns: draws(1000) })(
  'the reported cause of a view difference is true, and is a missing message if there is one',
  (pair) => {
    const all = standings(pair.model, pair.a, pair.b);
    const views = viewsOfBoth(pair.model, pair.a, pair.b);
    expect(all.map((standing) => standing.process)).toEqual(allProcesses(pair.model));
    expect(all.filter((standing) => !isTrueCause(pair, standing, all, views))).toEqual([]);
  },
);

function isTrueCause(
  { model, a, b }: Pair,
  { process, difference }: ProcessComparison,
  all: readonly ProcessComparison[],
  views: readonly [Views, Views],
): boolean {
  if (difference === undefined) return true;
  const { round, cause } = difference;
  if (cause.kind === 'input') return round === 0 && a.inputs[process] !== b.inputs[process];
  const hears = [a, b].map((execution) => isDelivered(execution, cause.sender, process, round));
  if (cause.kind === 'only')
    return hears[0] === (cause.side === 'first') && hears[1] === (cause.side === 'second');
  const [before, beforeInB] = views.map((it) => it[round - 1]?.[cause.sender]);
  const isMissing = allProcesses(model).some(
    (q) => isDelivered(a, q, process, round) !== isDelivered(b, q, process, round),
  );
  return (
    hears.every(Boolean) &&
    before !== beforeInB &&
    all[cause.sender]!.difference!.round < round &&
    !isMissing
  );
}
