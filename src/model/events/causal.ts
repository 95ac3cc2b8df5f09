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
  const sends = sendPositions(run);
  const order: EventPosition[] = [];
  /** The number of events taken from each process so far. */
  const taken = run.events.map(() => 0);
  const nextOf = (process: number): Event | undefined => run.events[process]![taken[process]!];

  const take = (process: number): void => {
    const event = nextOf(process);
    const send = event && sendOf(event, sends);
    const isWaiting = send !== undefined && send.index >= taken[send.process]!;
    if (event === undefined || isWaiting) return;
    order.push({ process, index: taken[process]!++ });
    if (event.kind !== 'send') return;

    // A receiver that is waiting for this message proceeds at once.
    const { to } = run.messages[event.message]!;
    const next = nextOf(to);
    if (next?.kind === 'receive' && next.message === event.message) take(to);
  };

  // Take an event from each process in turn, until no process can proceed.
  let before: number;
  do {
    before = order.length;
    for (const process of run.events.keys()) take(process);
  } while (order.length > before);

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
