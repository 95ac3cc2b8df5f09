import { expect, test } from 'vitest';
import { similarity } from '../../../../../src/kernel/chain/similarity.js';
import { FAILURES } from '../../../../../src/model/failures/failure-kinds.js';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { replay } from '../../../../../src/topics/algorithms/analyses/replay.js';
import {
  type ValenceRequest,
  type Valences,
  valence,
} from '../../../../../src/topics/algorithms/analyses/valence/valence.js';
import { randomExecutions } from '../../../../../src/topics/algorithms/engine/adversary/executions/random.js';
import { sampled } from '../../../../law.js';
import { NaiveValences } from './oracle.js';

/** A pseudorandom number below `size` that depends only on `parts`. */
function hash(size: number, ...parts: readonly number[]): number {
  let sum = 0x9e3779b9;
  for (const part of [...parts, 1]) {
    sum = Math.imul(sum ^ part, 0x85ebca6b);
    sum ^= sum >>> 15;
  }
  return (sum >>> 0) % size;
}

/**
 * "Decide the minimum" with pseudorandom deviations, from none to many, so that some algorithms are
 * nearly correct. Half of them ignore process numbers, which makes the search use symmetry.
 */
function generated(seed: number, values: number): Algorithm<{ id: number; value: number }, number> {
  const isAnonymous = hash(2, seed, 1) === 0;
  const noise = [0, 1, 3, 8, 16][hash(5, seed, 2)]!;
  const deviates = (...parts: number[]) => hash(16, seed, ...parts) < noise;
  const early = hash(4, seed, 3) === 0;
  return {
    name: `generated ${seed}`,
    early,
    rounds: () => 0,
    init: (p, _n, _f, value) => ({ id: isAnonymous ? 0 : p, value }),
    send: ({ id, value }, round, to) =>
      deviates(4, id, value, round, isAnonymous ? 0 : to) && hash(2, seed, round)
        ? undefined
        : value,
    receive({ id, value }, round, inbox) {
      const heard = inbox.map((it) => (isAnonymous ? 0 : 8 * it.from) + it.message).sort();
      const view = [id, value, round, ...heard];
      const least = Math.min(value, ...inbox.map((it) => it.message));
      return { id, value: deviates(5, ...view) ? hash(values + 1, seed, ...view) : least };
    },
    decide: ({ id, value }) =>
      value === values || (early && hash(2, seed, id, value) === 0) ? undefined : value,
  };
}

function modelFor(seed: number) {
  const kinds = [...FAILURES, 'clean-crash' as const];
  const failures = kinds[hash(kinds.length, seed, 6)]!;
  const n = 2 + hash(failures.includes('-omission') ? 2 : 3, seed, 7);
  const f = [0, 1, 1, 1, 2, 2, 2, 2][hash(8, seed, 8)]!;
  const rounds = [0, 1, 1, 1, 2, 2, 2, 3][hash(8, seed, 9)]!;
  return { n, f, rounds, failures, values: n < 4 && hash(4, seed, 10) === 0 ? 3 : 2 };
}

function valencesOf(algorithm: Algorithm, request: ValenceRequest): Valences {
  const found = valence(algorithm, { ...request, assumeStateless: true });
  if (found.kind !== 'valences') throw new Error(JSON.stringify(found));
  return found;
}

test.each(sampled([...Array(150).keys()]))(
  'valences match brute force for generated algorithm %i',
  (seed) => {
    const model = modelFor(seed);
    const algorithm = generated(seed, model.values);
    const oracle = new NaiveValences(algorithm, model);
    const found = valencesOf(algorithm, model);
    const [execution] = randomExecutions(found.model, seed + 2);
    const { along = [], tree } = valencesOf(algorithm, { ...model, execution });
    const { initial, adversary, proof } = found;

    expect(initial).toHaveLength(model.values ** model.n);
    expect(along).toHaveLength(model.rounds + 1);
    const drawn = [...tree, ...(proof ? [] : found.tree)].flatMap((it) => it.configurations);
    for (const it of [...initial, ...adversary, ...along, ...drawn])
      expect(it.valence).toEqual(oracle.at(it.execution, it.round).valence);

    const longest = Math.max(...initial.map((it) => oracle.at(it.execution, 0).bivalentUntil));
    expect(adversary.map((it) => [it.round, it.valence.length > 1])).toEqual(
      Array.from({ length: longest + 1 }, (_, round) => [round, true]),
    );

    const mayCrash = !['message-loss', 'clean-crash'].includes(model.failures);
    expect(proof !== undefined).toBe(mayCrash && model.rounds <= Math.min(model.f, model.n - 2));
    if (proof === undefined) return;
    const { path, similar, counterexample } = proof;
    const onePerRound = new NaiveValences(algorithm, { ...model, failures: 'one-per-round' });
    for (const it of path)
      expect(onePerRound.at(it.execution, it.round).valence.length).toBeGreaterThan(1);
    expect(
      replay(algorithm, counterexample.execution, { ...model, assumeStateless: true }),
    ).toMatchObject({
      violations: expect.arrayContaining([counterexample.violation]),
    });
    if (similar)
      expect(similarity(found.model, similar.execution, counterexample.execution)).toMatchObject({
        witnesses: expect.arrayContaining([similar.witness]),
      });
  },
);
