import type { Path } from '../../../../kernel/model/model.js';
import type { BallotName } from '../event.js';
import { canonicalName, Rank, serverIn } from '../rank.js';
import { fault, type TraceFault } from '../rule.js';
import { FirstEventPerSlot } from './coverage.js';

/**
 * A ballot and what the trace has shown about it so far. Each slot is a separate instance of
 * consensus, so the same ballot can have a different history, and even owner, in each one. The base
 * class `Rank` parses and compares ballots. A server's ID is its position in the trace header.
 */
export class BallotRecord extends Rank {
  /** The first "prepare" or "propose" in each slot. Its server owns the ballot there. */
  readonly uses = new FirstEventPerSlot<{ readonly id: number; readonly line: number }>();
  /** The line on which phase 1 starts in each slot. */
  readonly startedIn = new FirstEventPerSlot<number>();
  /**
   * The promises by server ID. `isAnswer` means that a "prepare" for one of the promise's slots
   * came first.
   */
  readonly promises = new Map<
    number,
    FirstEventPerSlot<{ readonly line: number; readonly isAnswer: boolean }>
  >();

  /** Forgets the individual slots below `firstSlot`, and returns whether any others remain. */
  dropBelow(firstSlot: number): boolean {
    const all = [this.uses, this.startedIn, ...this.promises.values()];
    return all.map((coverage) => coverage.dropBelow(firstSlot)).includes(true);
  }
}

/** The ballots in a trace, with one record each. */
export class BallotTable {
  readonly known = new Map<BallotName, BallotRecord>();
  /** The ballots that may have records for individual slots, so a truncation need not visit all. */
  readonly #active = new Set<BallotRecord>();
  /** No ballot may be below this one. */
  readonly #firstBallot: BallotRecord | undefined;

  constructor(
    readonly servers: readonly string[],
    firstBallot?: BallotName,
  ) {
    const found = firstBallot === undefined ? undefined : this.findOrAdd(firstBallot);
    if (found instanceof BallotRecord) this.#firstBallot = found;
  }

  /** Whether this is the lowest possible ballot, so nothing can have been accepted before it. */
  isFirst(ballot: BallotRecord): boolean {
    return this.#firstBallot === undefined
      ? ballot.round === 0 && ballot.ownerId <= 0
      : ballot === this.#firstBallot;
  }

  /** Returns a ballot's record, creating it if needed, or a fault at `path` for an invalid name. */
  findOrAdd(written: BallotName, path?: Path): BallotRecord | TraceFault {
    const name = canonicalName(written);
    const found = this.known.get(name) ?? this.#add(name, path ?? ['ballot']);
    if (found instanceof BallotRecord) this.#active.add(found);
    return found;
  }

  /** Forgets what is known about the individual slots below `firstSlot`. */
  dropBelow(firstSlot: number): void {
    for (const ballot of this.#active)
      if (!ballot.dropBelow(firstSlot)) this.#active.delete(ballot);
  }

  #add(name: BallotName, path: Path): BallotRecord | TraceFault {
    const wrong = (code: TraceFault['code'], why: string) =>
      fault(code, path, `ballot ${name} ${why}`);
    const ballot = new BallotRecord(name, this.servers);
    const namesOwner = serverIn(name) !== undefined;
    if (namesOwner && ballot.ownerId < 0)
      return wrong('trace.unknown-server', 'belongs to a server that is not in the header');
    const [other = name] = this.known.keys();
    if (namesOwner !== (serverIn(other) !== undefined)) {
      const why = `has a different format from the earlier ballot ${other}`;
      return wrong('trace.ballot-kind', `${why}, so they cannot be compared`);
    }
    if (this.#firstBallot !== undefined && ballot.isBelow(this.#firstBallot)) {
      const why = `is below ballot ${this.#firstBallot.name}, the "firstBallot" in the header`;
      return wrong('trace.ballot-below-first', why);
    }
    this.known.set(name, ballot);
    return ballot;
  }
}
