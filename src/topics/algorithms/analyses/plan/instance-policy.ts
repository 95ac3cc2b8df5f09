/*
 * Chooses whether processes share one loaded instance of the user's program (the modes are in
 * `engine/runtime/instances.ts`). If the program changes a variable outside its states, the work is
 * discarded. The next attempt swaps each process's own content into that variable around every
 * call, or loads an instance per process. The last resort is to let processes share the variable.
 */

import type { Discarded, InstanceChoice, InstanceMode } from '../../engine/runtime/instances.js';

/** Each variable that turns out to change restarts the work, up to this many times per mode. */
const MAX_SWAPS = 50;

/**
 * How to run the program after these attempts were discarded. Returns undefined if even plain runs
 * differ from each other.
 */
export function nextInstances(
  discarded: readonly Discarded[],
  first: InstanceMode,
): InstanceChoice | undefined {
  const last = discarded.at(-1);
  if (!last) return { mode: first, known: {} };
  const differences = discarded.filter((it) => it.cause === 'differs');
  if (differences.length > 1) return undefined;
  const isUsable = (mode: InstanceMode): boolean => {
    const own = discarded.filter((it) => it.mode === mode && it.cause !== 'differs');
    return own.length <= MAX_SWAPS && own.every((it) => it.cause === 'changed' && it.canSwap);
  };
  // Swapping a variable is cheaper than a new instance for each process.
  const order: readonly InstanceMode[] =
    last.cause === 'changed' ? [last.mode, 'separate', 'watched'] : ['separate', 'watched'];
  const mode = order.find(isUsable) ?? 'shared';
  const changed = discarded
    .filter((it) => it.cause === 'changed')
    .filter((it) => it.mode === 'watched');
  const changes = changed.at(mode === 'watched' ? 0 : -1)?.variable;
  const { reason, difference } = differences[0]?.fault ?? {};
  const known = {
    ...(changes !== undefined && { changes }),
    ...(reason !== undefined && { discarded: { reason, ...(difference && { difference }) } }),
  };
  return { mode, known };
}
