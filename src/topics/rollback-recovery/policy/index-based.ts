import type { Host, Policy } from './policy.js';

/**
 * Index-based checkpointing (Briatico, Ciuffoletti and Simoncini 1984). Checkpoints have an index,
 * and messages carry the index of their sender. Before it receives a larger index, a process takes
 * a checkpoint with that index. Checkpoints with the same index are consistent.
 */
export function indexBased(host: Host): Policy {
  const index = new Float64Array(host.processes);
  const carried = new Map<number, number>();
  return {
    timer: (process) => {
      index[process]!++;
      host.checkpoint(process, false);
    },
    send: (process, message) => void carried.set(message, index[process]!),
    receive: (process, message) => {
      const received = carried.get(message) ?? 0;
      carried.delete(message);
      if (received <= index[process]!) return;
      index[process] = received;
      host.checkpoint(process, true);
    },
    control: () => undefined,
  };
}
