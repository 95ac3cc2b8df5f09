import type { Host, Policy } from './policy.js';

/**
 * Distributed snapshots (Chandy and Lamport 1985). p0 starts a snapshot when its timer fires and
 * the previous one is complete. After its checkpoint, a process sends a marker to all others before
 * anything else. A process that receives its first marker takes a checkpoint. Channels must be
 * FIFO.
 */
export function coordinated(host: Host): Policy {
  const recorded = new Set<number>();
  let awaited = 0;
  const record = (process: number): void => {
    recorded.add(process);
    host.checkpoint(process, process !== 0);
    for (let other = 0; other < host.processes; other++)
      if (other !== process) host.control(process, other);
  };
  return {
    timer: (process) => {
      if (process !== 0 || awaited > 0) return;
      recorded.clear();
      awaited = host.processes * (host.processes - 1);
      record(0);
    },
    send: () => undefined,
    receive: () => undefined,
    control: (process) => {
      awaited--;
      if (!recorded.has(process)) record(process);
    },
  };
}
