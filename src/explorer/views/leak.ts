import type { Crash, Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { type Comparison, compare } from '../../lower-bound/link/comparison.js';

/**
 * A link without what hides its change. `unhidden`: the processes that are silent in both
 * executions are correct instead. `longer`: there is one more round.
 */
export interface Leak {
  readonly kind: 'unhidden' | 'longer';
  readonly comparison: Comparison;
}

/**
 * What would happen to a link if its change could spread, until no process sees the same any more.
 * Undefined if the change does not spread in either way, or if it does so already.
 */
export function leakOf({ model, first, second, witnesses }: Comparison): Leak | undefined {
  if (witnesses.length === 0) return undefined;
  const [a, b] = [first.execution, second.execution];
  const shared = a.crashes.filter((crash) => b.crashes.some((other) => isSame(crash, other)));
  const leaks: readonly Leak[] = [
    { kind: 'unhidden', comparison: compare(model, without(a, shared), without(b, shared)) },
    { kind: 'longer', comparison: compare(withAnotherRound(model), a, b) },
  ];
  return leaks.find(({ comparison }) => comparison.witnesses.length === 0);
}

/** The same executions are executions of this model, too: nothing fails in the last round. */
export function withAnotherRound(model: Model): Model {
  return { ...model, rounds: model.rounds + 1 };
}

function without(execution: Execution, crashes: readonly Crash[]): Execution {
  const rest = execution.crashes.filter((it) => !crashes.some((crash) => isSame(it, crash)));
  return { ...execution, crashes: rest };
}

function isSame(a: Crash, b: Crash): boolean {
  return (
    a.process === b.process &&
    a.round === b.round &&
    a.reaches.length === b.reaches.length &&
    a.reaches.every((q) => b.reaches.includes(q))
  );
}
