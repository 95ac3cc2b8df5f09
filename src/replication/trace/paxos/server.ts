import { bisect } from '../../../collections/bisect.js';
import { fault, type TraceFault } from '../rule.js';
import { TracedServer } from '../traced-server.js';
import type { BallotRecord, PromisedSlots } from './ballot.js';

/** One server of Multi-Paxos in the trace so far. */
export class ServerRecord extends TracedServer {
  readonly promised = new Promised();
  /** The slots in which it has accepted a value. */
  readonly accepted = new SlotList();
  /** The highest ballot that it has begun. */
  begun: BallotRecord | undefined;
  /** A server that the header does not let vote can join later. */
  readonly roles = { proposer: true, acceptor: true };

  lacksRole(role: 'proposer' | 'acceptor'): TraceFault | undefined {
    if (this.roles[role]) return undefined;
    const message = `${this.name} acts as ${role}, but the header does not give it that role`;
    return fault('trace.wrong-role', ['server'], message);
  }

  /** It goes against an earlier line of its own. If it has crashed since, it has forgotten that. */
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
  over({ slots, from }: PromisedSlots): Pledge | undefined {
    let found: Pledge | undefined;
    for (const slot of slots) found = higher(found, this.at(slot));
    if (from === Number.POSITIVE_INFINITY) return found;
    found = higher(found, this.#steps.at(-1));
    if (higher(found, this.#highestSingle) === found) return found;
    for (const [slot, pledge] of this.#single) if (slot >= from) found = higher(found, pledge);
    return found;
  }

  /** Adds a promise. It must not be lower than `over` of its range. */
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

/** The higher one of two promises; of equal ones the first, which is older. */
function higher(a: Pledge | undefined, b: Pledge | undefined): Pledge | undefined {
  return b !== undefined && isHigher(b, a) ? b : a;
}

/** A set of slots. They are mostly added in increasing order, otherwise sorted later. */
class SlotList {
  #slots: number[] = [];
  #isSorted = true;

  /** Adds a slot that the set does not have. */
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
