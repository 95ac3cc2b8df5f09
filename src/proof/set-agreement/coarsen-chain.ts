import { Difference } from '../../kernel/chain/difference.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { type Chain, stepsFrom } from '../../similarity/chain/chain.js';
import { sizeOf } from '../../support/collections/bits.js';
import type { Work } from '../../support/work.js';

/**
 * A consensus chain from α^0 to α^n with some executions skipped, from which `subdivision.ts`
 * builds its simplices. `steps` are the remaining executions, and `faulty` holds a bit set for
 * each. `unfit` holds a bit set for each link: the processes that cannot witness it, because they
 * are faulty on either side or can distinguish the two sides.
 */
export interface CoarseChain {
  readonly steps: readonly Execution[];
  readonly faulty: readonly number[];
  readonly unfit: readonly number[];
}

/** Maximum number of original links that one new link may replace. */
const MAX_SPAN = 64;

/**
 * Picks as few executions of a chain as possible such that each link has at most `maxUnfit` unfit
 * processes. Supports up to 31 processes, since a set is one word.
 */
export function* coarsenChain(chain: Chain, maxUnfit: number): Work<CoarseChain> {
  const executions = Array.from(stepsFrom(chain), ({ execution }) => execution);
  const compare = nonWitnesses(chain.model);
  const places = yield* shortestPath(
    executions.length,
    (from, to) => sizeOf(compare(executions[from]!, executions[to]!)) <= maxUnfit,
  );
  const steps = places.map((i) => executions[i]!);
  return {
    steps,
    faulty: steps.map((it) => compare(it, it)),
    unfit: steps.slice(1).map((it, i) => compare(steps[i]!, it)),
  };
}

/** The processes that cannot witness that two executions are similar. */
function nonWitnesses(model: Model): (one: Execution, other: Execution) => number {
  const a = new PackedExecution(model);
  const b = new PackedExecution(model);
  const difference = new Difference(model);
  return (one, other) => {
    if (a.load(one) ?? b.load(other)) throw new Error('a chain has executions of its model');
    difference.propagate(a, b);
    let unfit = a.faulty[0]! | b.faulty[0]!;
    for (let p = 0; p < model.n; p++) if (difference.has(p)) unfit |= 1 << p;
    return unfit;
  };
}

/** A shortest path from 0 to `count` − 1 that uses only allowed steps of bounded length. */
function* shortestPath(
  count: number,
  isAllowed: (from: number, to: number) => boolean,
): Work<readonly number[]> {
  const [distance, before] = [[0], [-1]];
  for (let to = 1; to < count; to++) {
    const from = predecessor(distance, to, isAllowed);
    if (from === undefined) throw new Error('a chain that this model has no room for');
    distance.push(distance[from]! + 1);
    before.push(from);
    if (to % 256 === 0) yield to / count;
  }
  const way: number[] = [];
  for (let at = count - 1; at >= 0; at = before[at]!) way.unshift(at);
  return way;
}

/** The predecessor of `to` on a shortest path. */
function predecessor(
  distance: readonly number[],
  to: number,
  isAllowed: (from: number, to: number) => boolean,
): number | undefined {
  let best: number | undefined;
  for (let from = to - 1; from >= Math.max(0, to - MAX_SPAN); from--) {
    if ((best === undefined || distance[from]! < distance[best]!) && isAllowed(from, to))
      best = from;
  }
  return best;
}
