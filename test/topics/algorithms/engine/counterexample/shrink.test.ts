import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Crash, Execution } from '../../../../../src/kernel/model/execution.js';
import { formatExecution } from '../../../../../src/model/notation/notation.js';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { ownValue } from '../../../../../src/topics/algorithms/algorithm/bundled/incorrect/own-value.js';
import {
  CONSENSUS,
  counterexample,
} from '../../../../../src/topics/algorithms/algorithm/property.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { shrink } from '../../../../../src/topics/algorithms/engine/counterexample/shrink.js';
import { Simulator } from '../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { draws, law, slowTest } from '../../../../law.js';
import { x } from '../../../../notation.js';
import { floodSet } from '../../../../oracle/algorithms.js';
import { simulate } from '../../../../oracle/simulator.js';
import { aDraw, aProvableModel, asModule, drawn } from '../../analyses/drawn.js';
import { byProof } from '../../analyses/request.js';

/** Every execution with one crash less, one round earlier, or one lost message less. */
function relaxations({ inputs, crashes }: Execution): Execution[] {
  const without = (crash: Crash) => crashes.filter((other) => other !== crash);
  return crashes.flatMap((crash) => [
    { inputs, crashes: without(crash) },
    ...(crash.round === 1
      ? []
      : [{ inputs, crashes: [...without(crash), { ...crash, round: crash.round - 1 }] }]),
    ...inputs.flatMap((_, q) =>
      q === crash.process || crash.reaches.includes(q)
        ? []
        : [{ inputs, crashes: [...without(crash), { ...crash, reaches: [...crash.reaches, q] }] }],
    ),
  ]);
}

/** Do the correct processes disagree, judged by the naive simulator? */
function disagree(execution: Execution, rounds: number): boolean {
  return (
    new Set(simulate(floodSet, execution, rounds).filter((value) => value !== undefined)).size > 1
  );
}

/**
 * No process sees whether a crash loses a message to a process that takes no step in that round.
 */
function isSeen(execution: Execution, before: Execution): boolean {
  const changed = execution.crashes.at(-1)!;
  const original = before.crashes.find(({ process }) => process === changed.process)!;
  const added = changed.reaches.find((q) => !original.reaches.includes(q));
  return !before.crashes.some((crash) => crash.process === added && crash.round <= changed.round);
}

test('a shrunk counterexample needs each of its crashes, rounds and lost messages', () => {
  const refutation = refute(floodset, byProof(6, 4, 4));
  if (refutation.kind !== 'refuted') throw new Error('not refuted');
  const { execution } = refutation.shrunk.counterexample;
  expect(refutation.shrunk.minimal).toBe(true);
  expect(disagree(execution, 4)).toBe(true);
  const simpler = relaxations(execution).filter(
    (it) => it.crashes.length < execution.crashes.length || isSeen(it, execution),
  );
  expect(simpler.length).toBeGreaterThan(4);
  expect(simpler.filter((it) => disagree(it, 4))).toEqual([]);
});

law([fc.record({ draw: aDraw, model: aProvableModel })], { numRuns: draws(100) })(
  'shrinking never adds crashes or moves them later',
  ({ draw, model }) => {
    const refutation = refute(asModule(drawn(draw), model.rounds), byProof(model.n, model.f));
    if (refutation.kind !== 'refuted') throw new Error('not refuted');
    const { counterexample, shrunk } = refutation;
    const [before, after] = [
      counterexample.execution.crashes,
      shrunk.counterexample.execution.crashes,
    ];
    expect(after.length).toBeLessThanOrEqual(before.length);
    for (const crash of after)
      expect(crash.round).toBeLessThanOrEqual(
        before.find(({ process }) => process === crash.process)!.round,
      );
  },
);

test('shrinking drops irrelevant crashes and makes the inputs as equal as possible', () => {
  const simulator = new Simulator(ownValue, { n: 4, f: 2, rounds: 2 });
  const outcome = simulator.run(x('0101 p0@2:p1'));
  const found = outcome.kind === 'ran' ? counterexample(outcome, CONSENSUS) : undefined;
  const shrunk = shrink(simulator, CONSENSUS, found!, 100);
  expect([formatExecution(shrunk.counterexample.execution), shrunk.minimal]).toEqual([
    '0001',
    true,
  ]);
});

test('shrinking stops at its limit, and says so', () => {
  const refutation = refute(floodset, { ...byProof(6, 4, 4), shrinkLimit: 3 });
  expect(refutation).toMatchObject({ kind: 'refuted', shrunk: { runs: 3, minimal: false } });
});

slowTest('an exception that random executions miss is found and shrunk', () => {
  const heard = [0, 2, 1, 0, 2, 1, 2, 0, 1, 2, 0, 2];
  const lock: Algorithm<boolean, number> = {
    name: 'lock',
    rounds: () => heard.length,
    init: (p) => p === 0,
    send: () => 0,
    receive: (isOpen, round, inbox) => isOpen && inbox.length === heard[round - 1],
    decide(isOpen) {
      if (isOpen) throw new Error('open');
      return 0;
    },
  };
  const result = refute(lock, { n: 3, f: 6, failures: 'message-loss', properties: ['agreement'] });
  const fault =
    result.kind === 'faulty' && result.fault.code === 'algorithm.threw' ? result.fault : undefined;
  expect(fault?.execution.omissions?.flatMap((it) => it.peers)).toEqual(new Array(11).fill(0));
});
