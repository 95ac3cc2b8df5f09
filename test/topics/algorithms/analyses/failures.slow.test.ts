import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Crash, Execution } from '../../../../src/kernel/model/execution.js';
import type { Model } from '../../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../../src/kernel/model/packed-execution.js';
import { formatExecution } from '../../../../src/model/notation/notation.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { ownValue } from '../../../../src/topics/algorithms/algorithm/bundled/incorrect/own-value.js';
import { explainViolation } from '../../../../src/topics/algorithms/analyses/explanation.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../src/topics/algorithms/analyses/replay.js';
import { randomExecutions } from '../../../../src/topics/algorithms/engine/adversary/executions/random.js';
import { Recorder } from '../../../../src/topics/algorithms/engine/runtime/recorder.js';
import { Simulator } from '../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { anExecution } from '../../../arbitraries.js';
import { draws, law } from '../../../law.js';
import { x } from '../../../notation.js';
import { floodSet } from '../../../oracle/algorithms.js';
import { faultsOf } from '../../../oracle/faults.js';
import { simulate } from '../../../oracle/simulator.js';
import { isCorrect } from '../../../oracle/views.js';
import { PROCESS_FAILURES } from '../../../process-failures.js';
import { aDraw, aProvableModel, asModule, drawn } from './drawn.js';
import { byProof, random } from './request.js';

const aVariant: fc.Arbitrary<Model> = fc
  .tuple(aProvableModel, fc.constantFrom(...PROCESS_FAILURES))
  .map(([model, failures]) => ({ ...model, failures }));

const aRun = aVariant.chain((model) =>
  fc.record({ model: fc.constant(model), execution: anExecution(model) }),
);

law([fc.record({ draw: aDraw, run: aRun })], { numRuns: draws(300) })(
  'decisions match the naive simulator in every failure model',
  ({ draw, run: { model, execution } }) => {
    const trial = new Simulator(asModule(drawn(draw), model.rounds), model).run(execution);
    if (trial.kind === 'faulty') throw new Error(JSON.stringify(trial.fault));
    expect(trial.decisions.map((decision) => decision?.value)).toEqual(
      simulate(drawn(draw), execution, model.rounds),
    );
  },
);

law([fc.record({ draw: aDraw, model: aVariant })], { numRuns: draws(200) })(
  'in every failure model, an algorithm with too few rounds gets a valid counterexample',
  ({ draw, model }) => {
    const { n, f, failures } = model;
    const algorithm = drawn(draw);
    const refutation = refute(asModule(algorithm, model.rounds), { ...byProof(n, f), failures });
    if (refutation.kind !== 'refuted') throw new Error(`not refuted: ${refutation.kind}`);
    for (const { execution, violation } of [
      refutation.counterexample,
      refutation.shrunk.counterexample,
    ]) {
      expect(faultsOf(model, execution)).toEqual([]);
      const decisions = simulate(algorithm, execution, model.rounds);
      const correct = decisions.filter((_, p) => isCorrect(execution, p));
      if (violation.property === 'agreement') expect(new Set(correct).size).toBeGreaterThan(1);
      if (violation.property === 'termination') expect(correct).toContain(undefined);
    }
  },
);

describe('executions drawn at random', () => {
  test.each(PROCESS_FAILURES)('are valid in the failure model %s', (failures) => {
    for (const model of [
      { n: 5, f: 3, rounds: 4, failures },
      { n: 1, f: 1, rounds: 1, failures },
      { n: 4, f: 4, rounds: 0, failures },
      ...(failures === 'crash' ? [{ n: 40, f: 10, rounds: 2 }] : []),
    ]) {
      const executions = randomExecutions(model, 1);
      const all = Array.from({ length: 300 }, () => executions.next().value);
      expect(all.flatMap((execution) => new PackedExecution(model).load(execution) ?? [])).toEqual(
        [],
      );
    }
  });

  test('include crashes, both kinds of omission, and processes that omit and crash', () => {
    const executions = randomExecutions({ n: 5, f: 3, rounds: 4, failures: 'general-omission' }, 1);
    const all = Array.from({ length: 300 }, () => formatExecution(executions.next().value));
    for (const pattern of [/@/, /!/, /\?/, /(p\d)@.*\1[!?]/, /^\d+$/, /^[^!?]*@[^!?]*$/])
      expect(all.some((it) => pattern.test(it))).toBe(true);
  });
});

test('the execution that is recorded to report a hang keeps its crashes and omissions', () => {
  const model = { n: 4, f: 4, rounds: 3, failures: 'general-omission' } as const;
  const recorder = Recorder.sized(model);
  for (const execution of [
    x('0101 p0@1:p2 p1!2-p0 p1?2-p0 p3!1-'),
    x('0101 p0@1:p2'),
    x('1111 p3?3'),
  ]) {
    recorder.begin(execution);
    expect(recorder.execution).toEqual(execution);
  }
});

test('an execution that is too large to record is rejected', () => {
  const recorder = Recorder.sized({ n: 2, f: 1, rounds: 1 });
  expect(() => recorder.begin(x('00 p0!1 p1!1 p0?1 p1?1'))).toThrow('too many omissions to record');
});

test('an omitting process that disagrees violates uniform agreement, but not agreement', () => {
  const replayed = replay(ownValue, x('011 p0?1-'), {
    f: 1,
    rounds: 1,
    failures: 'receive-omission',
    properties: ['agreement', 'uniform'],
  });
  if (replayed.kind !== 'replayed') throw new Error(replayed.kind);
  expect(replayed.violations.map(({ property }) => property)).toEqual(['uniform']);
  expect(explainViolation({ ...replayed.outcome, violation: replayed.violations[0]! })).toBe(
    'p0 decides 0 (and omits to receive) and p1 decides 1',
  );
});

test('an input outside the model is rejected before the algorithm runs', () => {
  expect(replay(floodset, x('012'), { f: 1, rounds: 1 })).toMatchObject({
    kind: 'no-execution',
    fault: { code: 'execution.input-value' },
  });
  expect(replay(floodset, x('012'), { f: 1, rounds: 1, values: 3 })).toMatchObject({
    kind: 'replayed',
    violations: [],
  });
});

/** Every execution with one failure, or one omitted message, less. */
function milder(execution: Execution): Execution[] {
  const { crashes, omissions = [] } = execution;
  return [
    ...crashes.map((crash) => ({ ...execution, crashes: crashes.filter((it) => it !== crash) })),
    ...omissions.map((omission) => ({
      ...execution,
      omissions: omissions.filter((it) => it !== omission),
    })),
    ...omissions.flatMap((omission, i) =>
      omission.peers.map((q) => ({
        ...execution,
        omissions: omissions.with(i, { ...omission, peers: omission.peers.filter((p) => p !== q) }),
      })),
    ),
  ];
}

function disagree(execution: Execution, rounds: number): boolean {
  const decisions = simulate(floodSet, execution, rounds).filter((_, p) => isCorrect(execution, p));
  return new Set(decisions).size > 1;
}

test.each(['send-omission', 'receive-omission', 'general-omission'] as const)(
  'a random search refutes FloodSet with %s if possible, and no omission in ' +
    'the shrunk counterexample is redundant',
  (failures) => {
    const refutation = refute(floodset, { ...random(4, 1, 1, 3000), failures });
    expect(refutation.kind).toBe(failures === 'receive-omission' ? 'not-found' : 'refuted');
    if (refutation.kind !== 'refuted') return;
    const { execution } = refutation.shrunk.counterexample;
    expect([refutation.shrunk.minimal, disagree(execution, 2)]).toEqual([true, true]);
    expect(milder(execution).filter((it) => disagree(it, 2))).toEqual([]);
    const isMerged = ({ process, round }: Crash) =>
      !execution.omissions?.some((it) => it.process === process && it.round >= round);
    expect(execution.crashes.every(isMerged)).toBe(true);
  },
);

test('shrinking respects a limit of one crash per round', () => {
  const refutation = refute(floodset, { ...byProof(6, 4, 4), failures: 'one-per-round' });
  if (refutation.kind !== 'refuted') throw new Error(refutation.kind);
  const rounds = refutation.shrunk.counterexample.execution.crashes.map(({ round }) => round);
  expect(new Set(rounds).size).toBe(rounds.length);
});
