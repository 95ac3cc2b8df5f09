import { Random } from '../../support/random.js';

/**
 * An application's messages and checkpoint timers, independent of any policy. One message is sent
 * per time unit on average.
 */
export interface Workload {
  readonly processes: number;
  readonly messages: readonly {
    readonly from: number;
    readonly to: number;
    readonly sent: number;
  }[];
  /** In chronological order. A `timer` event means that a checkpoint is due. */
  readonly events: readonly WorkloadEvent[];
}

export interface WorkloadEvent {
  readonly kind: 'send' | 'receive' | 'timer';
  readonly time: number;
  /** The process for a timer event, or the message for any other event. */
  readonly subject: number;
}

export interface WorkloadOptions {
  readonly processes: number;
  readonly messages: number;
  /** How many messages a process sends and receives, on average, between two timers. */
  readonly interval: number;
  readonly seed: number;
}

/**
 * Generates a random workload in which any process may send to any other. Channels are FIFO, and a
 * message's delay is about the time between two of its receiver's events. The same options give the
 * same workload.
 */
export function workload(options: WorkloadOptions): Workload {
  const { processes, messages: count, interval, seed } = options;
  const random = new Random(seed);
  const messages: { from: number; to: number; sent: number }[] = [];
  const actions: WorkloadEvent[] = [];
  const arrivals = new Map<number, number>();
  let time = 0;
  for (let subject = 0; subject < (processes < 2 ? 0 : count); subject++) {
    time += wait(random, 1);
    const from = random.below(processes);
    const to = (from + 1 + random.below(processes - 1)) % processes;
    const channel = from * processes + to;
    const arrival = Math.max(time + wait(random, processes / 2), arrivals.get(channel) ?? 0);
    arrivals.set(channel, arrival);
    messages.push({ from, to, sent: time });
    actions.push({ kind: 'send', time, subject }, { kind: 'receive', time: arrival, subject });
  }
  const mean = (interval * processes) / 2;
  for (let subject = 0; subject < processes; subject++)
    for (let at = wait(random, mean); at < time; at += wait(random, mean))
      actions.push({ kind: 'timer', time: at, subject });
  // The sort is stable, so messages that arrive together do so in the order in which they were
  // sent.
  return { processes, messages, events: actions.sort((a, b) => a.time - b.time) };
}

/** A random time until the next event of a Poisson process with this mean interval. */
function wait(random: Random, mean: number): number {
  return -mean * Math.log(1 - random.fraction());
}
