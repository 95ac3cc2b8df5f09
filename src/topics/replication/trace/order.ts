import { grouped } from '../../../support/text/count.js';
import type { LogRecord } from './line-parser.js';
import { type Awaits, type BlockedServer, rootCause } from './root-cause.js';
import { fault, type TraceFault, unknownServer } from './rule.js';

/** An event and the record that it came from. */
export interface Logged<Event> {
  readonly event: Event;
  readonly record: LogRecord;
}

/** The event that stops a check. `others` lists the lines at which other servers are blocked. */
export interface Halt extends Logged<object> {
  readonly fault: TraceFault;
  readonly others?: readonly number[];
}

/** Takes events in log order and checks them in causal order. */
export interface EventOrder<Event> {
  add(logged: Logged<Event>): Halt | undefined;
  end(): Halt | undefined;
}

export type CheckEvent<Event> = (event: Event, line: number) => TraceFault | undefined;

export function checkOrHalt<Event extends object>(
  check: CheckEvent<Event>,
  logged: Logged<Event>,
): Halt | undefined {
  const fault = check(logged.event, logged.record.line);
  return fault && { event: logged.event, record: logged.record, fault };
}

/** Checks events in the order written, so each line may depend only on earlier lines. */
export function inWrittenOrder<Event extends object>(check: CheckEvent<Event>): EventOrder<Event> {
  return { add: (logged) => checkOrHalt(check, logged), end: () => undefined };
}

/** Maximum number of characters that can wait to be reordered. */
const MAX_KEPT = 200_000_000;

/** Tracks the size of the waiting lines, to reject an oversized log before memory runs out. */
export class Backlog {
  #size = 0;

  add(logged: Logged<object>): Halt | undefined {
    this.#size += sizeOf(logged);
    if (this.#size <= MAX_KEPT) return undefined;
    const message =
      `more than ${grouped(MAX_KEPT / 1e6)} MB of the log is waiting to be reordered; sort ` +
      'the lines ' +
      'by time, or check the first part';
    return { ...logged, fault: fault('trace.order', [], message) };
  }

  remove(logged: Logged<object>): void {
    this.#size -= sizeOf(logged);
  }
}

/** A line counts as at least 100 characters, because a shorter one uses just as much memory. */
function sizeOf({ record }: Logged<object>): number {
  return Math.max(100, record.text.length);
}

interface Link<Event> {
  readonly logged: Logged<Event>;
  next: Link<Event> | undefined;
}

interface Queue<Event> {
  first?: Link<Event> | undefined;
  last?: Link<Event>;
  halt?: Halt | undefined;
}

/**
 * Orders a merged log, in which only each server's own lines are in order. A line whose cause is
 * missing waits, along with that server's later lines. If lines are still waiting at the end, the
 * one that holds up the others is rejected.
 */
export class ByServer<Event extends { readonly server: string }> implements EventOrder<Event> {
  readonly #queues: ReadonlyMap<string, Queue<Event>>;
  readonly #backlog = new Backlog();

  constructor(
    servers: readonly string[],
    readonly check: CheckEvent<Event>,
    readonly awaits: Awaits<Event>,
  ) {
    this.#queues = new Map(servers.map((name) => [name, {}]));
  }

  add(logged: Logged<Event>): Halt | undefined {
    const { server } = logged.event;
    const queue = this.#queues.get(server);
    if (queue === undefined) return { ...logged, fault: unknownServer(server, ['server']) };
    const link = { logged, next: undefined };
    if (queue.first) queue.last!.next = link;
    else queue.first = link;
    queue.last = link;
    const halt = this.#backlog.add(logged);
    return halt ?? (queue.first === link ? this.#advance() : undefined);
  }

  end(): Halt | undefined {
    const blocked = [...this.#queues.values()]
      .flatMap(({ first, halt }) => (first && halt ? blockedServer(first, halt.fault) : []))
      .sort((a, b) => a.record.line - b.record.line);
    const root = rootCause(blocked, this.awaits);
    if (root === undefined) return undefined;
    const others = blocked.filter((it) => it !== root).map(({ record }) => record.line);
    return { event: root.event, record: root.record, fault: root.fault, others };
  }

  /** Retries each server's first waiting line until no server makes progress. */
  #advance(): Halt | undefined {
    for (let hasProgressed = true; hasProgressed; ) {
      hasProgressed = false;
      for (const queue of this.#queues.values()) {
        if (this.#makesProgress(queue)) hasProgressed = true;
        else if (queue.halt && !queue.halt.fault.isEarly) return queue.halt;
      }
    }
    return undefined;
  }

  #makesProgress(queue: Queue<Event>): boolean {
    if (queue.first === undefined) return false;
    const { logged, next } = queue.first;
    queue.halt = checkOrHalt(this.check, logged);
    if (queue.halt) return false;
    queue.first = next;
    this.#backlog.remove(logged);
    return true;
  }
}

function blockedServer<Event>(
  first: Link<Event>,
  fault: TraceFault,
): BlockedServer<Event> & Logged<Event> {
  return {
    ...first.logged,
    fault,
    holdsUp(predicate) {
      for (let link: Link<Event> | undefined = first; link; link = link.next)
        if (predicate(link.logged.event)) return true;
      return false;
    },
  };
}
