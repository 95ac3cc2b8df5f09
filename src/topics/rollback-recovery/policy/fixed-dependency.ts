import type { Host, Policy } from './policy.js';

/**
 * Fixed dependency after send (Wang 1997). Each message carries its sender's checkpoint dependency
 * vector. A process that has sent a message since its last checkpoint takes another checkpoint
 * before it receives a new dependency. This makes zigzag paths trackable, so no checkpoint is
 * useless. Paths from initial checkpoints are not tracked, since those are never useless.
 */
export function fixedDependency(host: Host): Policy {
  const depends = Array.from({ length: host.processes }, () => new Uint32Array(host.processes));
  const hasSent = new Uint8Array(host.processes);
  const carried = new Map<number, Uint32Array>();
  const own = (process: number) => depends[process] as Uint32Array;
  const checkpoint = (process: number, forced: boolean): void => {
    host.checkpoint(process, forced);
    own(process)[process]!++;
    hasSent[process] = 0;
  };
  return {
    timer: (process) => checkpoint(process, false),
    send: (process, message) => {
      hasSent[process] = 1;
      carried.set(message, own(process).slice());
    },
    receive: (process, message) => {
      const received = carried.get(message) ?? new Uint32Array(0);
      carried.delete(message);
      const mine = own(process);
      const isNew = received.some((count, other) => count > mine[other]!);
      if (isNew && hasSent[process]) checkpoint(process, true);
      for (const [other, count] of received.entries()) mine[other] = Math.max(mine[other]!, count);
    },
    control: () => undefined,
  };
}
