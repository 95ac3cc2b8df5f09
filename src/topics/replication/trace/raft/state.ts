import { bisect } from '../../../../support/collections/bisect.js';
import type { TermName, TraceHeader, TraceValue } from '../event.js';
import { RaftDisk } from './disk.js';
import { type LoggedValue, RaftEntry, RaftTerm } from './entry.js';
import { announces } from './opt-in.js';
import { RaftServer } from './server.js';
import { type VoterSets, voterSets } from './voters.js';

/** The input to a rule: the trace so far, and the next event's server and line. */
export interface RaftContext {
  readonly state: RaftState;
  readonly server: RaftServer;
  readonly line: number;
}

/**
 * The checker's state for a Raft log. It grows with the number of entries and terms. A `RaftEntry`
 * also represents the log that ends with it. The `has…` flags say whether, according to the header,
 * the trace has "vote", "append", "persist" and "restore" events.
 */
export class RaftState {
  readonly servers = new Map<string, RaftServer>();
  readonly hasVotes: boolean;
  readonly hasEntries: boolean;
  readonly hasPersists: boolean;
  readonly hasRestores: boolean;
  /** How many votes were accepted without comparing the voter's log with the candidate's. */
  uncomparedVotes = 0;
  /** The log with which every server starts. */
  readonly root: RaftEntry;
  /** The log of all committed entries, whether or not a server knows that they are. */
  committed: RaftEntry;
  /** In an excerpt: for each index, the entry that a server held when it executed that index. */
  readonly executedCopies = new Map<number, RaftEntry>();
  /** The same for the indexes that a server has committed, whether it has executed them or not. */
  readonly committedCopies = new Map<number, RaftEntry>();
  readonly #terms = new Map<TermName, RaftTerm>();
  readonly #voters: VoterSets;
  /** The term that committed each range of entries. */
  readonly #commits: { readonly by: RaftTerm; through: number }[] = [];
  /** The commands at indexes whose entries do not appear in the trace. */
  readonly #values = new Map<number, LoggedValue>();
  /** The indexes at which some log has a command, in increasing order. */
  readonly #commands: number[] = [];

  /** @param isExcerpt whether the servers start in unknown states (see `excerpt.ts`) */
  constructor(
    readonly header: TraceHeader,
    readonly isExcerpt = false,
  ) {
    const { servers, voters = servers, start, without = [] } = header;
    this.hasVotes = !without.includes('vote');
    this.hasEntries = !without.includes('append');
    this.hasPersists = announces(header, 'persist');
    this.hasRestores = announces(header, 'restore');
    this.#voters = voterSets(voters);
    this.root = new RaftEntry(start?.index ?? 0, this.term(start?.index ? start.term : 0));
    this.committed = this.root;
    for (const name of servers) this.serverNamed(name);
  }

  /** Makes a server the leader of a term. */
  elect(server: RaftServer, term: RaftTerm, line: number): void {
    server.vote(term, server.name, line);
    this.recordLeader(server, term, line);
  }

  /** Like `elect`, but leaves the server's own state as it is. */
  recordLeader(server: RaftServer, term: RaftTerm, line: number): void {
    const { name, log } = server;
    const voters = this.votersOf(server);
    const [entries, stored] = [new Map(), new Map()];
    term.leader = { server: name, line, log, voters, entries, stored, hasCommitted: false };
  }

  /** Returns the server with this name, creating it with the common initial log if needed. */
  serverNamed(name: string): RaftServer {
    const { servers, header, root } = this;
    if (!servers.has(name)) {
      const server = new RaftServer(name, servers.size, this.term(header.start?.term ?? 0), root);
      if (this.hasPersists && !this.isExcerpt) server.disk = new RaftDisk(root, server.term);
      servers.set(name, server);
    }
    return servers.get(name)!;
  }

  term(name: TermName): RaftTerm {
    const known = this.#terms.get(name);
    if (known !== undefined) return known;
    const term = new RaftTerm(name, this.header.servers);
    this.#terms.set(name, term);
    return term;
  }

  /** The entry with this index and term, if it has been created. */
  entry(index: number, term: RaftTerm): RaftEntry | undefined {
    const { root } = this;
    return index <= root.index && term === root.term ? root : term.leader?.entries.get(index);
  }

  votersOf(server: RaftServer): VoterSets {
    return server.voters ?? server.log.configuration?.voters ?? this.#voters;
  }

  /** Commits a log that extends the committed log. */
  commit(log: RaftEntry, by: RaftTerm, line: number): void {
    for (let entry = log; entry !== this.committed; entry = entry.before!) entry.committedIn = line;
    this.committed = log;
    const last = this.#commits.at(-1);
    if (last?.by === by) last.through = log.index;
    else this.#commits.push({ by, through: log.index });
  }

  /** The first entry at or after `from` that was committed in this term or an earlier one. */
  committedBy(term: RaftTerm, from: number): RaftEntry | undefined {
    const commits = this.#commits;
    let i = bisect(0, commits.length, (it) => commits[it]!.through >= from);
    while (i < commits.length && term.isBelow(commits[i]!.by)) i++;
    return this.committed.at(Math.max(from, (commits[i - 1]?.through ?? 0) + 1));
  }

  /** What is known about the command at an index in a log. */
  valueAt(log: RaftEntry, index: number): LoggedValue {
    const entry = this.hasEntries && log.loggedAt(index);
    if (entry) return entry;
    if (!this.#values.has(index)) this.#values.set(index, { value: undefined, valueIn: 0 });
    return this.#values.get(index)!;
  }

  recordValue(log: RaftEntry, index: number, value: TraceValue | undefined, line: number): void {
    const recorded = this.valueAt(log, index);
    if (value === undefined || recorded.value !== undefined) return;
    recorded.value = value;
    recorded.valueIn = line;
    if (value === null || !this.hasEntries) return;
    const i = this.#commandsThrough(index);
    if (this.#commands[i - 1] !== index) this.#commands.splice(i, 0, index);
  }

  /** The first index up to `through` at which a server has a command that it has not executed. */
  unexecuted({ log, executed }: RaftServer, through: number): number | undefined {
    if (through <= executed) return undefined;
    for (let i = this.#commandsThrough(executed); ; i++) {
      const index = this.#commands[i];
      if (index === undefined || index > Math.min(through, log.index)) return undefined;
      // In an excerpt, an unknown entry may be a change of voters, which need not be executed.
      if (this.isExcerpt && !log.loggedAt(index)) continue;
      const { value = null } = this.valueAt(log, index);
      if (value !== null && log.at(index)!.voters === undefined) return index;
    }
  }

  #commandsThrough(index: number): number {
    return bisect(0, this.#commands.length, (i) => this.#commands[i]! > index);
  }
}
