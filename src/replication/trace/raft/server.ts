import { bisect } from '../../../collections/bisect.js';
import { TracedServer } from '../traced-server.js';
import type { RaftEntry, RaftTerm } from './entry.js';
import type { VoterSets } from './voters.js';

/** One server of Raft in the trace so far. */
export class RaftServer extends TracedServer {
  readonly votes = new Map<RaftTerm, { readonly candidate: string; readonly line: number }>();
  termIn = 0;
  logIn = 0;
  committed: number;
  /** It has restarted with an unknown state, so it may execute entries again. */
  mayReplay = false;
  /** The voters that it uses whatever its log says, if an event has told them. */
  voters: VoterSets | undefined;
  /** Of each term the last entry that it has ever had, by increasing term. */
  readonly #had: RaftEntry[];

  constructor(
    name: string,
    place: number,
    public term: RaftTerm,
    public log: RaftEntry,
  ) {
    super(name, place, log.index);
    this.committed = log.index;
    this.#had = [log];
  }

  leads(term = this.term): boolean {
    return term.leader?.server === this.name;
  }

  enter(term: RaftTerm, line: number): void {
    if (term !== this.term) this.termIn = line;
    this.term = term;
  }

  /** Its log ends with this entry from now on. */
  store(log: RaftEntry, line: number): void {
    this.log = log;
    this.logIn = line;
    for (let entry: RaftEntry | undefined = log; entry; entry = entry.ofEarlierTerm) {
      const i = this.#termsBelow(entry.term);
      const known = this.#had[i];
      if (known?.term !== entry.term) this.#had.splice(i, 0, entry);
      else if (known.index < entry.index) this.#had[i] = entry;
      else return;
    }
  }

  /** The newest log with which it can have asked for votes in a term. */
  newestBefore(term: RaftTerm): RaftEntry | undefined {
    return this.#had[this.#termsBelow(term) - 1];
  }

  override reach(index: number, line: number): undefined {
    super.reach(index, line);
    this.mayReplay = false;
  }

  #termsBelow(term: RaftTerm): number {
    return bisect(0, this.#had.length, (i) => !this.#had[i]!.term.isBelow(term));
  }
}
