import { describe, expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../src/kernel/model/packed-execution.js';
import type { Delivery } from '../../../src/model/failures/failure-kind.js';
import { failuresOf } from '../../../src/model/failures/failure-kinds.js';
import { faultyIn } from '../../../src/model/failures/omissions.js';
import { explainExecutionFault } from '../../../src/model/notation/explain-execution.js';
import { Deliveries } from '../../../src/similarity/graph/deliveries.js';
import { everyExecution } from '../../oracle/enumerate.js';
import { PROCESS_FAILURES } from '../../process-failures.js';

/** (n, f, rounds) */
const SIZES = [
  [2, 1, 2],
  [2, 2, 2],
  [3, 1, 1],
  [3, 2, 1],
] as const;

/** Every way to crash, and to omit to send or to receive, where all propose 0. */
const PATTERNS = new Map(
  SIZES.map((size) => {
    const [n, , rounds] = size;
    const all = everyExecution({ n, f: 2, rounds, failures: 'general-omission', values: 1 });
    return [size, all];
  }),
);

/** Two processes that omit whatever they like in two rounds take as long as all others together. */
const CASES = PROCESS_FAILURES.flatMap((failures) =>
  SIZES.map((size) => ({ failures, size })),
).filter(({ failures, size }) => failures !== 'general-omission' || String(size) !== '2,2,2');

describe.each(CASES)('the checker and the search, for $failures, (n, f, rounds) = $size', (its) => {
  const { failures, size } = its;
  const [n, f, rounds] = size;
  const model: Model = { n, f, rounds, failures };
  const kind = failuresOf(model);
  const packed = new PackedExecution(model);
  const isAccepted = (it: Execution) => packed.load(it) === undefined;
  const accepted = PATTERNS.get(size)!.filter(isAccepted);

  test('accept the same executions', () => {
    const isAllowed = (it: Execution): boolean =>
      faultyIn(it).size <= kind.mostFailing(model) &&
      (it.omissions ?? []).every((omission) => kind.omits.includes(omission.kind)) &&
      kind.allowed(it, model).crashes.length === it.crashes.length;
    const byKernel = new Set(accepted);
    expect(PATTERNS.get(size)!.filter((it) => isAllowed(it) !== byKernel.has(it))).toEqual([]);
  });

  test('give the correct processes the same set of possible views', () => {
    const made = histories(model).map((history) =>
      kind.execution({ inputs: new Array(n).fill(0), rounds: history }),
    );
    expect(made.filter((it) => !isAccepted(it))).toEqual([]);
    const seen = (all: readonly Execution[]) => new Set(all.map((it) => correctViews(it, packed)));
    expect(seen(made)).toEqual(seen(accepted));
  });
});

/** All ways for the rounds to go, one after the other. */
function histories(model: Model): readonly (readonly Delivery[])[] {
  const deliveries = new Deliveries(model, failuresOf(model));
  let all: readonly (readonly Delivery[])[] = [[]];
  for (let round = 1; round <= model.rounds; round++)
    all = all.flatMap((before) => {
      const last = before.at(-1) ?? { faulty: 0, heard: new Array<number>(model.n).fill(1) };
      const stopped = last.heard.reduce((set, heard, p) => set | (heard === 0 ? 1 << p : 0), 0);
      const next = deliveries.each(last.faulty, stopped, round === model.rounds);
      return next.map((delivery) => [...before, delivery]);
    });
  return all;
}

/** What each correct process has heard of, from whom, in the end; all propose the same. */
function correctViews(execution: Execution, packed: PackedExecution): string {
  packed.load(execution);
  let views = execution.inputs.map((_, p) => `${p}`);
  for (let round = 1; round <= packed.model.rounds; round++)
    views = views.map((own, p, before) => {
      const heard = before.filter((_, q) => packed.hears(p, q, round));
      return `(${[own, ...heard].join(' ')})`;
    });
  return views.map((view, p) => (packed.isFaulty(p) ? '-' : view)).join();
}

test.each([undefined, { n: 3 }])(
  'the error for a second crash in one round states the rule, given the model %j',
  (it) => {
    const fault = { code: 'execution.crash-round-taken', path: [], process: 1, round: 1 } as const;
    expect(explainExecutionFault(fault, it).message).toContain('at most one process crashes');
  },
);
