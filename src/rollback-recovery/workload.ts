import { Random } from '../random.js';

/**
 * What an application does, and when each process would like to take a checkpoint. It is the same
 * for all policies. One message is sent per unit of time.
 */
export interface Workload {
  readonly processes: number;
  readonly messages: readonly {
    readonly from: number;
    readonly to: number;
    readonly sent: number;
  }[];
  /** In the order of time. `timer`: it is time for a checkpoint of the process. */
  readonly events: readonly WorkloadEvent[];
}

export interface WorkloadEvent {
  readonly kind: 'send' | 'receive' | 'timer';
  readonly time: number;
  /** The process of a timer; otherwise the message. */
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
 * A random workload: every process sends to every other one at any time. A message takes about as
 * long as its receiver needs for one event, and channels keep the order of messages. Equal options
 * give equal workloads.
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
