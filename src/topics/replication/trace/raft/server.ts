import { bisect } from '../../../../support/collections/bisect.js';
import { TracedServer } from '../traced-server.js';
import type { RaftDisk } from './disk.js';
import type { RaftEntry, RaftTerm } from './entry.js';
import type { VoterSets } from './voters.js';

/**
 * What the trace has shown so far about one Raft server. Its `log` is represented by the last
 * entry. `termIn` and `logIn` are the lines on which its term and its log last changed.
 */
export class RaftServer extends TracedServer {
  readonly votes = new Map<RaftTerm, { readonly candidate: string; readonly line: number }>();
  termIn = 0;
  logIn = 0;
  /** Its commit index. */
  committed: number;
  /** True if the server restarted with an unknown state, so it may execute entries again. */
  mayReplay = false;
  /** The voters set by a `reconfigure` event, if any. They override the voters in the log. */
  voters: VoterSets | undefined;
  /** The term of its last vote, which is durable as soon as it is logged. */
  lastVote: RaftTerm;
  /** Undefined if every `append` is durable at once. */
  disk: RaftDisk | undefined;
  /** The line of its last restart, if that is assumed to have lost entries, and otherwise 0. */
  assumedLossIn = 0;
  /** The last snapshot that it has installed, which its state machine may not have loaded yet. */
  installed = { index: 0, line: 0 };
  /** The last entry that the server has ever held from each term, sorted by term. */
  readonly #lastByTerm: RaftEntry[];

  constructor(
    name: string,
    id: number,
    public term: RaftTerm,
    public log: RaftEntry,
  ) {
    super(name, id, log.index);
    this.committed = log.index;
    this.lastVote = term;
    this.#lastByTerm = [log];
  }

  leads(term = this.term): boolean {
    return term.leader?.server === this.name;
  }

  enter(term: RaftTerm, line: number): void {
    if (term !== this.term) this.termIn = line;
    this.term = term;
  }

  vote(term: RaftTerm, candidate: string, line: number): void {
    this.enter(term, line);
    this.lastVote = term;
    if (!this.votes.has(term)) this.votes.set(term, { candidate, line });
  }

  /** Replaces the server's log with the one ending at `log`. The change is made in `term`. */
  store(log: RaftEntry, line: number, term = this.term): void {
    this.disk?.pending.push({ log, term });
    this.log = log;
    this.logIn = line;
    for (let entry: RaftEntry | undefined = log; entry; entry = entry.ofEarlierTerm) {
      const i = this.#termsBelow(entry.term);
      const known = this.#lastByTerm[i];
      if (known?.term !== entry.term) this.#lastByTerm.splice(i, 0, entry);
      else if (known.index < entry.index) this.#lastByTerm[i] = entry;
      else return;
    }
  }

  restart(line: number): undefined {
    if (!this.isDown) this.crashedIn = line;
    this.isDown = false;
  }

  /** The term that survives any crash. */
  get durableTerm(): RaftTerm {
    const { term } = this.disk ?? this;
    return term.isBelow(this.lastVote) ? this.lastVote : term;
  }

  everHeld(entry: RaftEntry): boolean {
    return this.#lastByTerm[this.#termsBelow(entry.term)]?.has(entry) ?? false;
  }

  hasDurably(entry: RaftEntry): boolean {
    return (this.disk ?? this).log.has(entry);
  }

  /** The most up-to-date log that the server could have had when it requested votes in a term. */
  newestBefore(term: RaftTerm): RaftEntry | undefined {
    return this.#lastByTerm[this.#termsBelow(term) - 1];
  }

  override reach(index: number, line: number): undefined {
    super.reach(index, line);
    this.mayReplay = false;
  }

  #termsBelow(term: RaftTerm): number {
    return bisect(0, this.#lastByTerm.length, (i) => !this.#lastByTerm[i]!.term.isBelow(term));
  }
}
