import type { Event, EventPosition, Run } from './run.js';

/** A prefix of each process's events, given by its length, starting with p0. */
export type Prefix = readonly number[];

/**
 * The causal past of a process: its events, and every event that happened before one of them. An
 * event happened before another if the same process did it earlier, if it sent the message that the
 * other received, or through a third event (Lamport).
 */
export function causalPast(run: Run, process: number): Prefix {
  const count = run.events[process]?.length ?? 0;
  const sends = sendPositions(run);
  const past: number[] = run.events.map(() => 0);
  const todo: EventPosition[] = [{ process, index: count - 1 }];
  for (let last = todo.pop(); last !== undefined; last = todo.pop()) {
    for (let index = past[last.process]!; index <= last.index; index++) {
      past[last.process] = index + 1;
      const send = sendOf(run.events[last.process]![index]!, sends);
      if (send !== undefined) todo.push(send);
    }
  }
  return past;
}

/**
 * Sorts all events topologically by happened-before. A waiting process receives a message as early
 * as possible, to keep sends and receipts close together.
 * @throws Error if the events do not form a run, because a message is received before it is sent
 */
export function linearExtension(run: Run): readonly EventPosition[] {
  const { order } = new LinearExtension(run);
  if (order.length < run.events.reduce((sum, log) => sum + log.length, 0))
    throw new Error('not a run: a message is received before it is sent');
  return order;
}

/**
 * Assigns each event the leftmost column (from 0) that is to the right of every event that happened
 * before it. Initial states are in column −1.
 */
export function columns(run: Run): readonly (readonly number[])[] {
  const sends = sendPositions(run);
  const table: number[][] = run.events.map(() => []);
  for (const { process, index } of linearExtension(run)) {
    const event = run.events[process]![index]!;
    const send = sendOf(event, sends);
    const before = Math.max(
      table[process]![index - 1] ?? -1,
      send === undefined ? -1 : table[send.process]![send.index]!,
    );
    table[process]!.push(event.kind === 'init' ? -1 : before + 1);
  }
  return table;
}

/** Takes events from each process in turn, until no process can proceed. */
class LinearExtension {
  readonly order: EventPosition[] = [];
  /** The number of events taken from each process so far. */
  readonly #taken: number[];
  readonly #sends: ReadonlyMap<number, EventPosition>;

  constructor(readonly run: Run) {
    this.#taken = run.events.map(() => 0);
    this.#sends = sendPositions(run);
    let before: number;
    do {
      before = this.order.length;
      for (const process of run.events.keys()) this.#take(process);
    } while (this.order.length > before);
  }

  #take(process: number): void {
    const event = this.#next(process);
    if (event === undefined || !this.#isPossible(event)) return;
    this.order.push({ process, index: this.#taken[process]!++ });
    if (event.kind === 'send') this.#deliver(event.message);
  }

  #next(process: number): Event | undefined {
    return this.run.events[process]![this.#taken[process]!];
  }

  #isPossible(event: Event): boolean {
    const send = sendOf(event, this.#sends);
    return send === undefined || send.index < this.#taken[send.process]!;
  }

  /** Lets the receiver of a message proceed if it is waiting for that message. */
  #deliver(message: number): void {
    const { to } = this.run.messages[message]!;
    const next = this.#next(to);
    if (next?.kind === 'receive' && next.message === message) this.#take(to);
  }
}

/** For a receive event, the position of the matching send; undefined for other events. */
function sendOf(
  event: Event,
  sends: ReadonlyMap<number, EventPosition>,
): EventPosition | undefined {
  return event.kind === 'receive' ? sends.get(event.message) : undefined;
}

/** Where each message is sent. */
function sendPositions(run: Run): ReadonlyMap<number, EventPosition> {
  const positions = new Map<number, EventPosition>();
  for (const [process, log] of run.events.entries())
    for (const [index, event] of log.entries())
      if (event.kind === 'send') positions.set(event.message, { process, index });
  return positions;
}
