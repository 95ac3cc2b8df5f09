import { bisect } from '../bisect.js';
import type { SlotRange } from '../event.js';
import type { BallotRecord } from './ballot.js';
import { openFrom } from './range.js';

/** One server in the trace so far. Lines count from 1; 0 means that there is none yet. */
export class ServerRecord {
  readonly promised = new Promised();
  /** The slots in which it has accepted a value. */
  readonly accepted = new SlotList();
  /** The highest ballot that it has begun. */
  begun: BallotRecord | undefined;
  /** The last slot that it has executed, and the line with that event. */
  executed: number;
  executedIn = 0;
  /** It keeps only the state after this slot, and not what it has accepted before. */
  snapshot: number;
  isDown = false;
  crashedIn = 0;

  constructor(
    readonly name: string,
    readonly place: number,
    /** A server that the header does not let vote can join later. */
    readonly roles: { readonly isProposer: boolean; isAcceptor: boolean },
    firstSlot: number,
  ) {
    this.executed = firstSlot - 1;
    this.snapshot = firstSlot - 1;
  }

  /** Whether it has crashed after this line. */
  hasCrashedSince(line: number): boolean {
    return this.crashedIn > line;
  }
}

/** A promise to accept no lower ballot than this one, and its line in the trace. */
interface Pledge {
  readonly ballot: BallotRecord;
  readonly line: number;
}

/**
 * The highest promise of one server for every slot. Promises for all slots from one on form steps
 * with increasing ballots: a new one is never lower than those that it covers, so it replaces all
 * that begin at its first slot or later.
 */
class Promised {
  readonly #first: number[] = [];
  readonly #steps: Pledge[] = [];
  readonly #single = new Map<number, Pledge>();
  #highestSingle: Pledge | undefined;

  at(slot: number): Pledge | undefined {
    return higher(this.#step(slot), this.#single.size === 0 ? undefined : this.#single.get(slot));
  }

  /** The highest promise for all slots from some slot on that includes this slot. */
  #step(slot: number): Pledge | undefined {
    return this.#steps[countBelow(this.#first, slot + 1) - 1];
  }

  /** The highest promise for any slot of a range. */
  over(range: SlotRange): Pledge | undefined {
    let found: Pledge | undefined;
    for (const slot of range.slots ?? []) found = higher(found, this.at(slot));
    const from = openFrom(range);
    if (from === Number.POSITIVE_INFINITY) return found;
    found = higher(found, this.#steps.at(-1));
    return higher(found, this.#singleFrom(from, found));
  }

  /** Adds a promise. It must not be lower than `over` of its range. */
  add(range: SlotRange, pledge: Pledge): void {
    for (const slot of range.slots ?? [])
      if (isHigher(pledge, this.at(slot))) this.#addSingle(slot, pledge);
    const from = openFrom(range);
    if (from === Number.POSITIVE_INFINITY || !isHigher(pledge, this.#step(from))) return;
    const kept = countBelow(this.#first, from);
    this.#first.splice(kept, Number.POSITIVE_INFINITY, from);
    this.#steps.splice(kept, Number.POSITIVE_INFINITY, pledge);
  }

  #addSingle(slot: number, pledge: Pledge): void {
    this.#single.set(slot, pledge);
    this.#highestSingle = higher(this.#highestSingle, pledge);
  }

  /** The highest promise for a single slot from `first` on, if it is above `limit`. */
  #singleFrom(first: number, limit: Pledge | undefined): Pledge | undefined {
    if (this.#highestSingle === undefined || !isHigher(this.#highestSingle, limit))
      return undefined;
    let found: Pledge | undefined;
    for (const [slot, pledge] of this.#single) if (slot >= first) found = higher(found, pledge);
    return found;
  }

  /** Deletes the promises for single slots below `first`. */
  dropBelow(first: number): void {
    for (const slot of this.#single.keys()) if (slot < first) this.#single.delete(slot);
  }
}

function isHigher(a: Pledge, b: Pledge | undefined): boolean {
  return b === undefined || b.ballot.isBelow(a.ballot);
}

/** The higher one of two promises; of equal ones the first, which is older. */
function higher(a: Pledge | undefined, b: Pledge | undefined): Pledge | undefined {
  return b !== undefined && isHigher(b, a) ? b : a;
}

/**
 * A set of slots in increasing order. They are mostly added in that order, otherwise sorted later.
 */
class SlotList {
  #slots: number[] = [];
  #isSorted = true;

  /** Adds a slot that the set does not have. */
  add(slot: number): void {
    this.#isSorted &&= this.#slots.length === 0 || this.#slots.at(-1)! < slot;
    this.#slots.push(slot);
  }

  /** The slots from `first` on. */
  *from(first: number): Generator<number> {
    this.#sort();
    for (let i = countBelow(this.#slots, first); i < this.#slots.length; i++) yield this.#slots[i]!;
  }

  /** Deletes the slots below `first`. */
  dropBelow(first: number): void {
    this.#sort();
    this.#slots = this.#slots.slice(countBelow(this.#slots, first));
  }

  #sort(): void {
    if (!this.#isSorted) this.#slots.sort((a, b) => a - b);
    this.#isSorted = true;
  }
}

/** How many of the sorted numbers are below `limit`. */
function countBelow(ascending: readonly number[], limit: number): number {
  return bisect(0, ascending.length, (i) => ascending[i]! >= limit);
}
