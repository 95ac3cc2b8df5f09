import type { Path } from '../../../kernel/model/model.js';
import type { BallotName, SlotRange } from '../event.js';
import { Rank } from '../rank.js';
import { fault, type TraceFault } from '../rule.js';

/** A ballot and what the trace has shown about it so far. */
export class BallotRecord extends Rank {
  /** The server that may propose in this ballot. A numeric ballot belongs to its first user. */
  owner = this.place < 0 ? undefined : this.place;
  /** The line on which its owner starts phase 1, or 0 until then. */
  begunIn = 0;
  /** The first line on which its owner uses it, or 0 until then. */
  usedIn = 0;
  /** The servers that have promised it, and for which slots. */
  readonly promises = new Map<number, Coverage>();
}

/** The slots a promise covers: individual slots, plus `from` and above. `from` may be Infinity. */
export type PromisedSlots = Required<SlotRange>;

/** The slots for which one server has promised one ballot. */
export class Coverage {
  #from = Number.POSITIVE_INFINITY;
  readonly #slots = new Set<number>();

  /** `line` is the line of the first promise. */
  constructor(readonly line: number) {}

  add({ slots, from }: PromisedSlots): void {
    this.#from = Math.min(this.#from, from);
    for (const slot of slots) if (slot < this.#from) this.#slots.add(slot);
  }

  has(slot: number): boolean {
    return slot >= this.#from || this.#slots.has(slot);
  }
}

/** The ballots in a trace, with one record each. */
export class BallotTable {
  readonly known = new Map<BallotName, BallotRecord>();
  /** No ballot may be below this one. */
  readonly #first: BallotRecord | undefined;

  constructor(
    readonly servers: readonly string[],
    first?: BallotName,
  ) {
    const found = first === undefined ? undefined : this.find(first);
    if (found instanceof BallotRecord) this.#first = found;
  }

  /** Whether this is the lowest possible ballot, so nothing can have been accepted before it. */
  isFirst(ballot: BallotRecord): boolean {
    return this.#first === undefined
      ? ballot.round === 0 && ballot.place <= 0
      : ballot === this.#first;
  }

  /** Looks up a ballot by name. Returns a fault at `path` if the name is invalid. */
  find(name: BallotName, path?: Path): BallotRecord | TraceFault {
    return this.known.get(name) ?? this.#add(name, path ?? ['ballot']);
  }

  #add(name: BallotName, path: Path): BallotRecord | TraceFault {
    const wrong = (code: TraceFault['code'], why: string) =>
      fault(code, path, `ballot ${name} ${why}`);
    const ballot = new BallotRecord(name, this.servers);
    if (typeof name === 'string' && ballot.place < 0)
      return wrong('trace.unknown-server', 'belongs to a server that is not in the header');
    const [other = name] = this.known.keys();
    if (typeof other !== typeof name) {
      const why = `has a different format from the earlier ballot ${other}`;
      return wrong('trace.ballot-kind', `${why}, so they cannot be compared`);
    }
    if (this.#first !== undefined && ballot.isBelow(this.#first)) {
      const why = `is below ballot ${this.#first.name}, the "firstBallot" in the header`;
      return wrong('trace.ballot-below-first', why);
    }
    this.known.set(name, ballot);
    return ballot;
  }
}
