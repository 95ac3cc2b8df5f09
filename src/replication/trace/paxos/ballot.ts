import type { BallotName } from '../event.js';
import type { Coverage } from './range.js';

/**
 * A ballot, and its part of the trace so far. Ballots are ordered by round, then by the place of
 * their server in the header.
 */
export class BallotRecord {
  /** The server that may propose in it. A ballot that is a number belongs to its first user. */
  owner: number | undefined;
  /** The line in which its owner begins phase 1; 0 until then. */
  begunIn = 0;
  /** The first line in which its owner uses it; 0 until then. */
  usedIn = 0;
  /** The servers that have promised it, and for which slots. */
  readonly promises = new Map<number, Coverage>();

  constructor(
    readonly name: string,
    readonly round: number,
    readonly place: number | undefined,
  ) {
    this.owner = place;
  }

  isBelow(other: BallotRecord): boolean {
    return (
      this.round < other.round ||
      (this.round === other.round && (this.place ?? 0) < (other.place ?? 0))
    );
  }
}

/** Why a name is not a ballot of this trace. */
export interface UnknownBallot {
  readonly code: 'trace.unknown-server' | 'trace.ballot-kind' | 'trace.ballot-below-first';
  readonly message: string;
}

/** All ballots of a trace, with one record for each. */
export class BallotTable {
  readonly #known = new Map<BallotName, BallotRecord>();
  #first: BallotRecord | undefined;

  /** `places` has the position of each server in the header. */
  constructor(readonly places: ReadonlyMap<string, number>) {}

  /** There will be no ballot below this one. */
  beginWith(name: BallotName): UnknownBallot | undefined {
    const ballot = this.find(name);
    if (!(ballot instanceof BallotRecord)) return ballot;
    this.#first = ballot;
    return undefined;
  }

  /** Whether no ballot can be lower, so that nothing can have been accepted before it. */
  isFirst(ballot: BallotRecord): boolean {
    return this.#first === undefined
      ? ballot.round === 0 && (ballot.place ?? 0) === 0
      : ballot === this.#first;
  }

  get size(): number {
    return this.#known.size;
  }

  find(name: BallotName): BallotRecord | UnknownBallot {
    return this.#known.get(name) ?? this.#add(name);
  }

  #add(name: BallotName): BallotRecord | UnknownBallot {
    const ballot =
      typeof name === 'number' ? new BallotRecord(String(name), name, undefined) : this.#read(name);
    if (!(ballot instanceof BallotRecord)) return ballot;
    const [other] = this.#known.keys();
    if (other !== undefined && typeof other !== typeof name) return mixed(name, other);
    if (this.#first !== undefined && ballot.isBelow(this.#first)) return tooLow(name, this.#first);
    this.#known.set(name, ballot);
    return ballot;
  }

  #read(name: string): BallotRecord | UnknownBallot {
    const dot = name.indexOf('.');
    const place = this.places.get(name.slice(dot + 1));
    if (place !== undefined) return new BallotRecord(name, Number(name.slice(0, dot)), place);
    return {
      code: 'trace.unknown-server',
      message: `ballot ${name} belongs to a server that is not in the header`,
    };
  }
}

function tooLow(name: BallotName, first: BallotRecord): UnknownBallot {
  const message = `ballot ${name} is below ballot ${first.name}, which the header calls the first`;
  return { code: 'trace.ballot-below-first', message };
}

function mixed(name: BallotName, other: BallotName): UnknownBallot {
  const message =
    `ballot ${name} is written in another way than ballot ${other} before it, so they cannot be ` +
    'compared';
  return { code: 'trace.ballot-kind', message };
}
