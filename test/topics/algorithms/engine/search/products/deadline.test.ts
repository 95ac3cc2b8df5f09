import fc from 'fast-check';
import { expect } from 'vitest';
import { failureFields } from '../../../../../../src/model/failures/adversary.js';
import { faultyIn } from '../../../../../../src/model/failures/omissions.js';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { refute } from '../../../../../../src/topics/algorithms/analyses/refute.js';
import { adversaryOf } from '../../../../../../src/topics/algorithms/engine/adversary/adversaries.js';
import { Simulator } from '../../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { draws, law, premise } from '../../../../../law.js';

const ROUNDS = 3;

/** Decides 0 in the round that `waits` gives for the number of messages that it has missed. */
function waiting(waits: readonly number[]): Algorithm<{ round: number; missed: number }, number> {
  return {
    name: 'waiting',
    early: true,
    rounds: () => ROUNDS,
    init: () => ({ round: 0, missed: 0 }),
    send: () => 0,
    receive: ({ missed }, round, inbox) => ({ round, missed: missed + 2 - inbox.length }),
    decide: ({ round, missed }) => (round >= (waits[missed] ?? ROUNDS) ? 0 : undefined),
    properties: { anything: () => true },
  };
}

const rounds = fc.array(fc.integer({ min: 1, max: ROUNDS }), { minLength: 1, maxLength: 3 });
const failures = fc.constantFrom('crash', 'one-per-round', 'clean-crash', 'receive-omission');

law([rounds, rounds, failures, fc.constantFrom('termination', 'anything')], {
  numRuns: draws(100),
})(
  'the search reports a late decision exactly if some execution misses the deadline',
  (waits, unsorted, kind, property) => {
    const [algorithm, deadline] = [waiting(waits), unsorted.toSorted()];
    const f = kind === 'receive-omission' ? 1 : 2;
    const model = { n: 3, f, rounds: ROUNDS, ...failureFields(kind) };
    const simulator = new Simulator(algorithm, model);
    const executions = adversaryOf(model).all!.after({ inputs: [0, 0, 0], crashes: [] }, 0);
    const isLate = [...executions].some((execution) => {
      const [trial, faulty] = [simulator.run(execution), faultyIn(execution)];
      if (trial.kind !== 'ran') throw new Error(trial.fault.code);
      const due = deadline[faulty.size] ?? ROUNDS;
      return trial.decisions.some((it, p) => !faulty.has(p) && it!.round > due);
    });
    premise(!isLate);
    const method = { kind: 'exhaustive' } as const;
    const request = { n: 3, f, failures: kind, properties: [property], deadline, method };
    expect(refute(algorithm, request).kind).toBe(isLate ? 'refuted' : 'proven');
  },
);
