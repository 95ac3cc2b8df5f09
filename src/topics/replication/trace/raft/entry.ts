import { bisect } from '../../../../support/collections/bisect.js';
import type { TraceValue } from '../event.js';
import { Rank } from '../rank.js';
import type { VoterSets } from './voters.js';

/** A term, which `Rank` parses and compares, and its leader once one is elected. */
export class RaftTerm extends Rank {
  leader: Leadership | undefined;
  /** In an excerpt, whose servers share no entries: what all copies at an index have shown. */
  readonly copies = new Map<number, RaftEntry>();
}

/** What a leader has done during its term. */
interface Leadership {
  readonly server: string;
  readonly line: number;
  /** The entries that it has created, by index. */
  readonly entries: Map<number, RaftEntry>;
  /** The last index each server stored during this term: an upper bound on `matchIndex`. */
  readonly stored: Map<string, number>;
  voters: VoterSets;
  log: RaftEntry;
  hasCommitted: boolean;
}

/** The command at an index, once a line has revealed it. `valueIn` is that line's number. */
export interface LoggedValue {
  value: TraceValue | undefined;
  valueIn: number;
}

/**
 * An entry, and the log that ends with it. Logs that share an entry are identical up to that entry,
 * so all logs form one tree and none is ever copied. The root represents all entries that precede
 * the trace.
 */
export class RaftEntry implements LoggedValue {
  value: TraceValue | undefined;
  valueIn = 0;
  /** The line on which the entry became committed, or 0 if there is none. */
  committedIn = 0;
  /** The voters from the first line, on any server, that lists voters for this entry. */
  loggedVoters: { readonly voters: VoterSets; readonly line: number } | undefined;
  /** The last configuration entry in this log. */
  readonly configuration: RaftEntry | undefined;
  /** The last entry in this log from an earlier term. */
  readonly ofEarlierTerm: RaftEntry | undefined;
  /** An earlier entry, at a distance of 2^k − 1, so that `at` takes logarithmic time. */
  readonly #jump: RaftEntry;

  constructor(
    readonly index: number,
    readonly term: RaftTerm,
    readonly before?: RaftEntry,
    readonly voters?: VoterSets,
  ) {
    this.configuration = voters ? this : before?.configuration;
    this.ofEarlierTerm = before?.term === term ? before.ofEarlierTerm : before;
    this.#jump = before === undefined ? this : before.#jumpOfNext();
  }

  /** The entry of this log at an index; undefined beyond its end. */
  at(index: number): RaftEntry | undefined {
    if (index > this.index) return undefined;
    let entry: RaftEntry = this;
    while (entry.index > index && entry.before !== undefined)
      entry = entry.#jump.index >= index ? entry.#jump : entry.before;
    return entry;
  }

  /** Like `at`, but undefined for the entries that the root represents. */
  loggedAt(index: number): RaftEntry | undefined {
    const entry = this.at(index);
    return entry?.before && entry;
  }

  has(entry: RaftEntry): boolean {
    return this.at(entry.index) === entry;
  }

  /** The last index through which two logs are the same. */
  commonIndex(other: RaftEntry): number {
    const shorter = Math.min(this.index, other.index);
    if (this.at(shorter) === other.at(shorter)) return shorter;
    return bisect(0, shorter, (i) => this.at(i) !== other.at(i)) - 1;
  }

  #jumpOfNext(): RaftEntry {
    const near = this.#jump;
    return this.index - near.index === near.index - near.#jump.index ? near.#jump : this;
  }
}

export type LogEnd = Pick<RaftEntry, 'index' | 'term'>;

/** Compares the ends of two logs as a voter does: first by term, then by length. */
export function isOlder(a: LogEnd, b: LogEnd): boolean {
  return a.term === b.term ? a.index < b.index : a.term.isBelow(b.term);
}

export function showEntry({ index, term }: LogEnd): string {
  if (term.name === 0) return index === 0 ? 'an empty log' : `entry ${index}`;
  return `entry ${index} of term ${term.name}`;
}
