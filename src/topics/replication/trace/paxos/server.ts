import { bisect } from '../../../../support/collections/bisect.js';
import { fault, type TraceFault } from '../rule.js';
import { TracedServer } from '../traced-server.js';
import type { BallotRecord } from './ballot.js';
import type { SlotSet } from './coverage.js';

/** What the trace has shown so far about one Multi-Paxos server. */
export class ServerRecord extends TracedServer {
  readonly promised = new HighestBallots();
  /** The slots in which it has accepted a value. */
  readonly accepted = new SlotList();
  /** The ballots that it has begun as a proposer. */
  readonly started = new HighestBallots();
  /** A server that is not an acceptor in the header can become one later. */
  readonly roles = { proposer: true, acceptor: true };

  lacksRole(role: 'proposer' | 'acceptor'): TraceFault | undefined {
    if (this.roles[role]) return undefined;
    const message = `${this.name} acts as ${role}, but the header does not give it that role`;
    return fault('trace.wrong-role', ['server'], message);
  }

  /**
   * The fault for contradicting the server's own earlier line. If the server has crashed since that
   * line, the fault is reported as forgotten state.
   */
  contradicts(line: number, rule: keyof typeof FORGOTTEN, field: string, how: string): TraceFault {
    const code = this.hasCrashedSince(line) ? FORGOTTEN[rule] : rule;
    return fault(code, [field], `${this.name} ${how} ${this.when(line)}`);
  }
}

/** For each rule, the code to report instead if the server crashed between the two lines. */
const FORGOTTEN = {
  'trace.promise-not-higher': 'trace.promise-forgotten',
  'trace.accept-below-promise': 'trace.promise-forgotten',
  'trace.promise-hides-accepted': 'trace.accepted-forgotten',
  'trace.accept-below-accepted': 'trace.accepted-forgotten',
} as const;

/** A ballot that a server has begun or promised, and the line on which it did. */
interface BallotEvent {
  readonly ballot: BallotRecord;
  readonly line: number;
}

/**
 * The highest ballot in each slot among one server's "prepare" or "promise" events. The open-ended
 * events form a step function with increasing ballots.
 */
class HighestBallots {
  readonly #stepStarts: number[] = [];
  readonly #steps: BallotEvent[] = [];
  readonly #single = new Map<number, BallotEvent>();
  #highestSingle: BallotEvent | undefined;

  at(slot: number): BallotEvent | undefined {
    return higher(this.#step(slot), this.#single.size === 0 ? undefined : this.#single.get(slot));
  }

  /** The highest open-ended event that covers this slot. */
  #step(slot: number): BallotEvent | undefined {
    return this.#steps[countBelow(this.#stepStarts, slot + 1) - 1];
  }

  /** The highest ballot in any slot of a range. */
  over({ slots, from }: SlotSet): BallotEvent | undefined {
    let found: BallotEvent | undefined;
    for (const slot of slots) found = higher(found, this.at(slot));
    if (from === Number.POSITIVE_INFINITY) return found;
    found = higher(found, this.#steps.at(-1));
    if (higher(found, this.#highestSingle) === found) return found;
    for (const [slot, event] of this.#single) if (slot >= from) found = higher(found, event);
    return found;
  }

  add({ slots, from }: SlotSet, event: BallotEvent): void {
    for (const slot of slots) if (isHigher(event, this.at(slot))) this.#addSingle(slot, event);
    if (from === Number.POSITIVE_INFINITY || !isHigher(event, this.#step(from))) return;
    const kept = countBelow(this.#stepStarts, from);
    const end = bisect(kept, this.#steps.length, (i) => !isHigher(event, this.#steps[i]));
    this.#stepStarts.splice(kept, end - kept, from);
    this.#steps.splice(kept, end - kept, event);
  }

  #addSingle(slot: number, event: BallotEvent): void {
    this.#single.set(slot, event);
    this.#highestSingle = higher(this.#highestSingle, event);
  }

  /** Deletes the events for single slots below `first`. */
  dropBelow(first: number): void {
    for (const slot of this.#single.keys()) if (slot < first) this.#single.delete(slot);
  }
}

function isHigher(a: BallotEvent, b: BallotEvent | undefined): boolean {
  return b === undefined || b.ballot.isBelow(a.ballot);
}

/** The event with the higher ballot. On a tie, returns the first, which is older. */
function higher(a: BallotEvent | undefined, b: BallotEvent | undefined): BallotEvent | undefined {
  return b !== undefined && isHigher(b, a) ? b : a;
}

/** A set of slots. Slots usually arrive in increasing order, and are sorted lazily otherwise. */
class SlotList {
  #slots: number[] = [];
  #isSorted = true;

  /** Adds a slot, which must not already be in the set. */
  add(slot: number): void {
    this.#isSorted &&= this.#slots.length === 0 || this.#slots.at(-1)! < slot;
    this.#slots.push(slot);
  }

  /** The slots from `first` on. */
  from(first: number): number[] {
    if (first === Number.POSITIVE_INFINITY) return [];
    if (!this.#isSorted) this.#slots.sort((a, b) => a - b);
    this.#isSorted = true;
    return this.#slots.slice(countBelow(this.#slots, first));
  }

  /** Deletes the slots below `first`. */
  dropBelow(first: number): void {
    this.#slots = this.from(first);
  }
}

/** How many of the sorted numbers are below `limit`. */
function countBelow(ascending: readonly number[], limit: number): number {
  return bisect(0, ascending.length, (i) => ascending[i]! >= limit);
}
