import { LimitReached, type Work, withinLimit } from '../../../../support/work.js';

/** The work that takes about a second. A unit is about a microsecond on a modest processor. */
export const SECOND_OF_WORK = 1_000_000;

/** The units that each kind of operation is charged. */
export const COST = {
  /** Finding a row in a hash table, and each cell of that row. */
  lookup: 0.2,
  cell: 0.015,
  /** Picking what every process sends, and storing the result. */
  branch: 1.5,
  /** Calling the algorithm, and each message that the call receives. */
  call: 0.8,
  message: 0.03,
  /** A call in a batch for another process, and a call that replays a program's history. */
  batchedCall: 40,
  programCall: 400,
  /** Passing one process's state and decision to a property or check in such a batch. */
  batchedProcess: 8,
  /** Reading or copying one object of a state, and one of its parts. */
  object: 0.8,
  part: 0.2,
  /** Storing a new number or string, and reading one character of a string. */
  newValue: 4,
  character: 0.02,
  /** Storing one member of a new set. This also bounds the memory that the sets take. */
  newMember: 0.15,
  /** Building a mixture of messages, or one of its parts. */
  mixture: 15,
  /** Listing one edit of a message. */
  edit: 20,
  /** Catching an exception of the algorithm. */
  exception: 30,
  /** Using an object through a proxy. */
  proxy: 3,
} as const;

/**
 * Counts the work of a search. It is counted and not timed, so that a search stops at the same
 * point on every machine. The time that the algorithm's own code takes is not included.
 */
export class WorkMeter {
  spent = 0;

  /** @param perCall the charge for one call of the algorithm */
  constructor(
    public limit = Number.POSITIVE_INFINITY,
    readonly perCall: number = COST.call,
  ) {}

  /** @throws LimitReached if the total exceeds the limit */
  spend(units: number): void {
    this.spent += units;
    if (this.spent > this.limit) throw new LimitReached();
  }

  /** Runs optional work for up to `units`. Returns undefined if that or the limit is reached. */
  *within<T>(units: number, work: Work<T>): Work<T | undefined> {
    const limit = Math.min(this.limit, this.spent + units);
    const result = yield* withinLimit(this.#withLimit(limit, work));
    return result instanceof LimitReached ? undefined : result;
  }

  unlimited<T>(work: Work<T>): Work<T> {
    return this.#withLimit(Number.POSITIVE_INFINITY, work);
  }

  /** Runs work that is not part of the search, and so must not change where that stops. */
  *uncharged<T>(work: Work<T>): Work<T> {
    const { spent } = this;
    try {
      return yield* this.unlimited(work);
    } finally {
      this.spent = spent;
    }
  }

  *#withLimit<T>(limit: number, work: Work<T>): Work<T> {
    const before = this.limit;
    this.limit = limit;
    try {
      return yield* work;
    } finally {
      this.limit = before;
    }
  }
}
