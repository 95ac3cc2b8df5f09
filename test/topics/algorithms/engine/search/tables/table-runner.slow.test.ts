import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../../../../src/kernel/model/execution.js';
import { type Failures, OMISSIONS } from '../../../../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../../../../src/kernel/model/packed-execution.js';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { refute } from '../../../../../../src/topics/algorithms/analyses/refute.js';
import { randomExecutions } from '../../../../../../src/topics/algorithms/engine/adversary/executions/random.js';
import { Recorder } from '../../../../../../src/topics/algorithms/engine/runtime/recorder.js';
import { TableRunner } from '../../../../../../src/topics/algorithms/engine/search/tables/table-runner.js';
import { draws, law, premise } from '../../../../../law.js';
import { run } from '../../../../../oracle/run.js';
import { byProof, random } from '../../../analyses/request.js';
import { aDraw, inStyle } from '../styles.js';

/** Every message counts, and so does its place in the inbox. */
const ordered: Algorithm<number, number> = {
  ...floodset,
  receive: (own, _, inbox) => inbox.reduce((sum, it) => (3 * sum + it.message) % 7, own),
  decide: (own) => own % 2,
};

const bySender: Algorithm<number, number> = {
  ...ordered,
  receive: (own, _, inbox) => inbox.reduce((sum, it) => (sum + it.from) % 7, own),
};

const byReceiver: Algorithm<number, number> = { ...ordered, send: (own, _, to) => own + to };

law(
  [
    fc.oneof(
      aDraw.map((draw) => inStyle(draw, 2)),
      fc.constantFrom<Algorithm>(ordered, bySender, byReceiver),
    ),
    fc.constantFrom(...(Object.keys(OMISSIONS) as Failures[])),
    fc.nat(),
  ],
  { numRuns: draws(400) },
)(
  'a run with cached transitions decides as the naive simulator does, or gives up',
  (algorithm, failures, seed) => {
    const model = { n: 6, f: 3, rounds: 2, failures };
    const tables = new TableRunner(algorithm, model, Recorder.sized(model));
    const executions = randomExecutions(model, seed);
    const pattern = new PackedExecution(model);
    for (let i = 0; i < 6; i++) {
      for (const execution of withNeighbours(executions.next().value)) {
        pattern.load(execution);
        const decisions = tables.run(pattern);
        premise(decisions !== undefined);
        if (decisions === undefined) return;
        expect(decisions).toEqual(run(algorithm, execution, model));
      }
    }
  },
);

/** As in shrinking: executions that share their first or their last rounds with the one before. */
function withNeighbours(execution: Execution): readonly Execution[] {
  const { inputs, crashes, omissions = [] } = execution;
  return [
    { ...execution, inputs: inputs.with(0, 1 - inputs[0]!) },
    { ...execution, crashes: crashes.map((it) => ({ ...it, reaches: it.reaches.slice(1) })) },
    { inputs, crashes: crashes.slice(1), omissions: omissions.slice(1) },
  ].flatMap((it) => [execution, it]);
}

class CountingRecorder extends Recorder {
  receipts = 0;

  override enter(...call: Parameters<Recorder['enter']>): void {
    super.enter(...call);
    if (call[0] === 'receive') this.receipts++;
  }
}

test.each([
  ['along the chain', byProof(20, 10, 10), 0.2],
  ['at random', random(20, 10, 1, 20), 0.7],
])('searching %s, memoising equal states saves receive calls', (_, request, share) => {
  const judged = (isNumbered: boolean) => {
    // Counting in a variable would be module state, so the recorder counts the steps.
    const recorder = new CountingRecorder(Recorder.sized({ n: 20, f: 10, rounds: 11 }).cells);
    const algorithm: Algorithm<{ readonly p: number; readonly least: number }, number> = {
      ...floodset,
      init: (p, _n, _f, least) => ({ p: isNumbered ? p : 0, least }),
      send: ({ least }) => least,
      receive({ p, least }, _round, inbox) {
        return { p, least: Math.min(least, ...inbox.map((it) => it.message)) };
      },
      decide: ({ least }) => least,
    };
    return { result: refute(algorithm, request, recorder), calls: recorder.receipts };
  };
  const [shared, apart] = [judged(false), judged(true)];
  expect(shared.result).toEqual(apart.result);
  expect(shared.calls).toBeLessThan(share * apart.calls);
});

test('an algorithm that hides its state in a WeakMap is refuted like its ordinary version', () => {
  const hidden = new WeakMap<object, number>();
  const read = (state: object) => hidden.get(state) ?? 1;
  const hide = (seen: number) => {
    const state = {};
    hidden.set(state, seen);
    return state;
  };
  const hiding: Algorithm<object, number> = {
    ...floodset,
    init: (_p, _n, _f, input) => hide(1 << input),
    send: read,
    receive: (state, round, inbox) => hide(floodset.receive(read(state), round, inbox)),
    decide: (state) => floodset.decide(read(state)),
  };
  expect(refute(hiding, byProof(16, 2, 2))).toEqual({
    ...refute(floodset, byProof(16, 2, 2)),
    attempts: expect.any(Array),
    sideEffects: { changes: 'hidden' },
  });
});
