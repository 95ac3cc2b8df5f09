import type { Event, EventPosition, Message, Run } from '../../model/events/run.js';
import { firstFound } from '../../support/collections/first-found.js';

/**
 * Why a run (each process's events, and the messages between them) is malformed. `message` is an
 * index into `run.messages`. `at` is the event responsible, or 'message' if it is the message
 * itself.
 */
export type RunFault =
  | { readonly code: 'run.empty' }
  | {
      readonly code: 'run.process-range' | 'run.to-itself' | 'run.never-sent';
      readonly at: 'message';
      readonly message: number;
    }
  | { readonly code: 'run.message-range'; readonly at: EventPosition; readonly message: number }
  | {
      readonly code:
        | 'run.wrong-sender'
        | 'run.wrong-receiver'
        | 'run.received-unsent'
        | 'run.received-though-lost';
      readonly at: EventPosition;
      readonly message: number;
    }
  | {
      readonly code: 'run.sent-twice' | 'run.received-twice';
      readonly at: EventPosition;
      readonly message: number;
      readonly first: EventPosition;
    }
  | { readonly code: 'run.after-crash' | 'run.initial-state'; readonly at: EventPosition }
  | {
      readonly code: 'run.cycle';
      readonly at: EventPosition;
      readonly message: number;
      readonly cycle: readonly number[];
    };

/** Returns a run's first error, or undefined if it is well-formed. Takes linear time. */
export function runFault(run: Run): RunFault | undefined {
  if (run.events.length === 0) return { code: 'run.empty' };
  return new RunCheck(run).fault();
}

const NOWHERE = -1;

class RunCheck {
  /** For each message, the index of its send event and its receive event, as found so far. */
  readonly #sent: Int32Array;
  readonly #received: Int32Array;

  constructor(readonly run: Run) {
    this.#sent = new Int32Array(run.messages.length).fill(NOWHERE);
    this.#received = new Int32Array(run.messages.length).fill(NOWHERE);
  }

  /** Call this once. Each pass relies on what the earlier passes have checked and recorded. */
  fault(): RunFault | undefined {
    const { events, messages } = this.run;
    return (
      firstFound(messages, (it, message) => this.#endpointsFault(it, message)) ??
      this.#eachEvent((event, at) => orderFault(event, at, events) ?? this.#sendFault(event, at)) ??
      this.#eachEvent((event, at) => this.#receiveFault(event, at)) ??
      this.#unsentFault() ??
      this.#cycleFault()
    );
  }

  #eachEvent(check: (event: Event, at: EventPosition) => RunFault | undefined) {
    return firstFound(this.run.events, (log, process) =>
      firstFound(log, (event, index) => check(event, { process, index })),
    );
  }

  #endpointsFault({ from, to }: Message, message: number): RunFault | undefined {
    const n = this.run.events.length;
    if (from >= n || to >= n) return { code: 'run.process-range', at: 'message', message };
    return from === to ? { code: 'run.to-itself', at: 'message', message } : undefined;
  }

  #sendFault(event: Event, at: EventPosition): RunFault | undefined {
    if (event.kind !== 'send' && event.kind !== 'receive') return undefined;
    const { message } = event;
    const sent = this.run.messages[message];
    if (sent === undefined) return { code: 'run.message-range', at, message };
    if (event.kind === 'receive') return undefined;
    const index = this.#sent[message]!;
    if (index !== NOWHERE)
      return { code: 'run.sent-twice', at, message, first: { process: sent.from, index } };
    if (sent.from !== at.process) return { code: 'run.wrong-sender', at, message };
    this.#sent[message] = at.index;
    return undefined;
  }

  #receiveFault(event: Event, at: EventPosition): RunFault | undefined {
    if (event.kind !== 'receive') return undefined;
    const { message } = event;
    const { to, lost } = this.run.messages[message]!;
    if (this.#sent[message] === NOWHERE) return { code: 'run.received-unsent', at, message };
    const index = this.#received[message]!;
    if (index !== NOWHERE)
      return { code: 'run.received-twice', at, message, first: { process: to, index } };
    if (to !== at.process) return { code: 'run.wrong-receiver', at, message };
    if (lost) return { code: 'run.received-though-lost', at, message };
    this.#received[message] = at.index;
    return undefined;
  }

  #unsentFault(): RunFault | undefined {
    const message = this.#sent.indexOf(NOWHERE);
    return message < 0 ? undefined : { code: 'run.never-sent', at: 'message', message };
  }

  /**
   * Advances every process until it waits for a message that has not been sent yet. Any processes
   * still waiting at the end are deadlocked.
   */
  #cycleFault(): RunFault | undefined {
    const nextIndex = this.run.events.map(() => 0);
    const waiterByMessage = new Map<number, number>();
    const todo = nextIndex.map((_, process) => process);
    for (let process = todo.pop(); process !== undefined; process = todo.pop()) {
      const log = this.run.events[process]!;
      for (
        let event = log[nextIndex[process]!];
        event !== undefined;
        event = log[nextIndex[process]!]
      ) {
        if (event.kind === 'receive' && !this.#isSent(event.message, nextIndex)) {
          waiterByMessage.set(event.message, process);
          break;
        }
        const waiter = event.kind === 'send' ? waiterByMessage.get(event.message) : undefined;
        if (waiter !== undefined) todo.push(waiter);
        nextIndex[process]!++;
      }
    }
    const stuck = nextIndex.findIndex((count, process) => count < this.run.events[process]!.length);
    return stuck < 0 ? undefined : this.#cycleFrom(stuck, nextIndex);
  }

  #isSent(message: number, nextIndex: readonly number[]): boolean {
    return this.#sent[message]! < nextIndex[this.run.messages[message]!.from]!;
  }

  /** Follows the wait-for edges from a blocked process until a process repeats. */
  #cycleFrom(stuck: number, nextIndex: readonly number[]): RunFault {
    const path: number[] = [];
    let process = stuck;
    while (!path.includes(process)) {
      path.push(process);
      process = this.run.messages[this.#awaited(process, nextIndex)]!.from;
    }
    const cycle = path.slice(path.indexOf(process));
    const at = { process, index: nextIndex[process]! };
    return { code: 'run.cycle', at, message: this.#awaited(process, nextIndex), cycle };
  }

  #awaited(process: number, nextIndex: readonly number[]): number {
    const event = this.run.events[process]![nextIndex[process]!];
    if (event?.kind !== 'receive') throw new Error(`p${process} waits for nothing`);
    return event.message;
  }
}

/** An initial state is the first event of its process, and a crash the last. */
function orderFault(event: Event, at: EventPosition, events: Run['events']): RunFault | undefined {
  if (at.index === 0) return undefined;
  if (event.kind === 'init') return { code: 'run.initial-state', at };
  const before = events[at.process]![at.index - 1]!;
  return before.kind === 'crash' ? { code: 'run.after-crash', at } : undefined;
}
