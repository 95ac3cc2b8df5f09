import type { Execution } from '../../kernel/index.js';
import { executionKey } from '../../model/notation/same-execution.js';
import { addToGroup } from '../../support/collections/groups.js';
import type { Work } from '../../support/work.js';

interface Visit {
  readonly index: number;
  readonly execution: Execution;
}

/**
 * Returns a function that finds the shortest part of a chain between two executions. The chain may
 * visit them in either order, and the two visits are in its order.
 */
export function* closestVisits<V extends Visit>(
  steps: readonly V[],
  rounds: number,
): Work<(from: Execution, to: Execution) => readonly [V, V] | undefined> {
  const keyOf = (it: Execution): string => executionKey(it, rounds);
  const visits = new Map<string, V[]>();
  for (const step of steps) {
    addToGroup(visits, keyOf(step.execution), step);
    yield 0;
  }

  return (from, to) => {
    const [starts, ends] = [from, to].map((it) => visits.get(keyOf(it)) ?? []);
    const all = [...starts!, ...ends!].sort((a, b) => a.index - b.index);
    const isStart = new Set(starts);
    const [span] = all
      .slice(1)
      .flatMap((it, i) =>
        isStart.has(it) === isStart.has(all[i]!) ? [] : [[all[i]!, it] as const],
      )
      .sort(([a, b], [c, d]) => b.index - a.index - (d.index - c.index));
    return span;
  };
}
