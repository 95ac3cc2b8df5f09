import type { Path } from '../../../kernel/model/model.js';
import type { BallotName } from '../event.js';
import { canonicalName, Rank, serverIn } from '../rank.js';
import { fault, type TraceFault } from '../rule.js';
import { Coverage } from './coverage.js';

/**
 * A ballot and what the trace has shown about it so far. Each slot is a separate instance of
 * consensus, so the same ballot can have a different history, and even owner, in each one. The base
 * class `Rank` parses and compares ballots. A server's ID is its position in the trace header.
 */
export class BallotRecord extends Rank {
  /** The first "prepare" or "propose" in each slot. Its server owns the ballot there. */
  readonly uses = new Coverage<{ readonly place: number; readonly line: number }>();
  /** The line on which phase 1 starts in each slot. */
  readonly startedIn = new Coverage<number>();
  /**
   * The promises by server ID. `isAnswer` means that a "prepare" for one of the promise's slots
   * came first.
   */
  readonly promises = new Map<
    number,
    Coverage<{ readonly line: number; readonly isAnswer: boolean }>
  >();

  /** Forgets the individual slots below `firstSlot`, and returns whether any others remain. */
  dropBelow(first: number): boolean {
    const all = [this.uses, this.startedIn, ...this.promises.values()];
    return all.map((coverage) => coverage.dropBelow(first)).includes(true);
  }
}

/** The ballots in a trace, with one record each. */
export class BallotTable {
  readonly known = new Map<BallotName, BallotRecord>();
  /** The ballots that may have records for individual slots, so a truncation need not visit all. */
  readonly #active = new Set<BallotRecord>();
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

  /** Returns a ballot's record, creating it if needed, or a fault at `path` for an invalid name. */
  find(written: BallotName, path?: Path): BallotRecord | TraceFault {
    const name = canonicalName(written);
    const found = this.known.get(name) ?? this.#add(name, path ?? ['ballot']);
    if (found instanceof BallotRecord) this.#active.add(found);
    return found;
  }

  /** Forgets what is known about the individual slots below `firstSlot`. */
  dropBelow(first: number): void {
    for (const ballot of this.#active) if (!ballot.dropBelow(first)) this.#active.delete(ballot);
  }

  #add(name: BallotName, path: Path): BallotRecord | TraceFault {
    const wrong = (code: TraceFault['code'], why: string) =>
      fault(code, path, `ballot ${name} ${why}`);
    const ballot = new BallotRecord(name, this.servers);
    const isPair = serverIn(name) !== undefined;
    if (isPair && ballot.place < 0)
      return wrong('trace.unknown-server', 'belongs to a server that is not in the header');
    const [other = name] = this.known.keys();
    if (isPair !== (serverIn(other) !== undefined)) {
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
