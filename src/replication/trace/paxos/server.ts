import { bisect } from '../../../collections/bisect.js';
import { fault, type TraceFault } from '../rule.js';
import { TracedServer } from '../traced-server.js';
import type { BallotRecord, PromisedSlots } from './ballot.js';

/** What the trace has shown so far about one Multi-Paxos server. */
export class ServerRecord extends TracedServer {
  readonly promised = new Promised();
  /** The slots in which it has accepted a value. */
  readonly accepted = new SlotList();
  /** The highest ballot that it has begun. */
  begun: BallotRecord | undefined;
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

const FORGOTTEN = {
  'trace.promise-not-higher': 'trace.promise-forgotten',
  'trace.accept-below-promise': 'trace.promise-forgotten',
  'trace.promise-hides-accepted': 'trace.accepted-forgotten',
  'trace.accept-below-accepted': 'trace.accepted-forgotten',
} as const;

/** A promise to reject ballots below this one, and its line in the trace. */
interface Pledge {
  readonly ballot: BallotRecord;
  readonly line: number;
}

/**
 * One server's highest promise for each slot. Open-ended promises form a step function with
 * increasing ballots. A new promise is never lower than those it covers, so it replaces every step
 * that starts at or after its first slot.
 */
class Promised {
  readonly #first: number[] = [];
  readonly #steps: Pledge[] = [];
  readonly #single = new Map<number, Pledge>();
  #highestSingle: Pledge | undefined;

  at(slot: number): Pledge | undefined {
    return higher(this.#step(slot), this.#single.size === 0 ? undefined : this.#single.get(slot));
  }

  /** The highest open-ended promise that covers this slot. */
  #step(slot: number): Pledge | undefined {
    return this.#steps[countBelow(this.#first, slot + 1) - 1];
  }

  /** The highest promise for any slot of a range. */
  over({ slots, from }: PromisedSlots): Pledge | undefined {
    let found: Pledge | undefined;
    for (const slot of slots) found = higher(found, this.at(slot));
    if (from === Number.POSITIVE_INFINITY) return found;
    found = higher(found, this.#steps.at(-1));
    if (higher(found, this.#highestSingle) === found) return found;
    for (const [slot, pledge] of this.#single) if (slot >= from) found = higher(found, pledge);
    return found;
  }

  /** Adds a promise, which must not be lower than what `over` returns for its range. */
  add({ slots, from }: PromisedSlots, pledge: Pledge): void {
    for (const slot of slots) if (isHigher(pledge, this.at(slot))) this.#addSingle(slot, pledge);
    if (from === Number.POSITIVE_INFINITY || !isHigher(pledge, this.#step(from))) return;
    const kept = countBelow(this.#first, from);
    this.#first.splice(kept, Number.POSITIVE_INFINITY, from);
    this.#steps.splice(kept, Number.POSITIVE_INFINITY, pledge);
  }

  #addSingle(slot: number, pledge: Pledge): void {
    this.#single.set(slot, pledge);
    this.#highestSingle = higher(this.#highestSingle, pledge);
  }

  /** Deletes the promises for single slots below `first`. */
  dropBelow(first: number): void {
    for (const slot of this.#single.keys()) if (slot < first) this.#single.delete(slot);
  }
}

function isHigher(a: Pledge, b: Pledge | undefined): boolean {
  return b === undefined || b.ballot.isBelow(a.ballot);
}

/** The higher of two promises. On a tie, returns the first, which is older. */
function higher(a: Pledge | undefined, b: Pledge | undefined): Pledge | undefined {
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
