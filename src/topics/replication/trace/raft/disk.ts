import type { RaftEntry, RaftTerm } from './entry.js';

/** A change to a server's log: the log after the change, and the term the server was in. */
export interface LogWrite {
  readonly log: RaftEntry;
  readonly term: RaftTerm;
}

/**
 * What one server has made durable, and the writes that are still in flight, oldest first. Each
 * version of the log is represented by its last entry.
 */
export class RaftDisk {
  readonly pending: LogWrite[] = [];

  constructor(
    public log: RaftEntry,
    public term: RaftTerm,
  ) {}

  /**
   * Completes the writes through the one that added `last`, and returns those contained in `last`.
   */
  flush(last: RaftEntry): readonly LogWrite[] {
    const count = this.pending.findIndex(({ log }) => log === last) + 1;
    if (count > 0) this.log = last;
    return this.#keep(this.pending.splice(0, count), last);
  }

  /** Ends all writes after a crash that left the log `last`, and returns those that survived. */
  reopen(last: RaftEntry): readonly LogWrite[] {
    this.log = last;
    return this.#keep(this.pending.splice(0), last);
  }

  /** The log that survives any crash. A write in flight may already have truncated the rest. */
  get guaranteed(): RaftEntry {
    return this.pending.reduce((kept, { log }) => kept.at(kept.commonIndex(log))!, this.log);
  }

  /** The logs that the disk may hold, or hold a prefix of, oldest first. */
  get versions(): readonly RaftEntry[] {
    return [this.log, ...this.pending.map(({ log }) => log)];
  }

  #keep(writes: readonly LogWrite[], last: RaftEntry): readonly LogWrite[] {
    const kept = writes.filter(({ log }) => last.has(log));
    for (const { term } of kept) if (this.term.isBelow(term)) this.term = term;
    return kept;
  }
}
