import { plural } from '../../../support/text/count.js';
import { visible } from '../../../support/text/escape.js';
import { list } from '../../../support/text/list.js';
import { ClusterStarts } from './cluster-starts.js';
import type { RaftEvent, RaftEventOf, TermName } from './event.js';
import type { RaftServer } from './raft/server.js';
import type { RaftState } from './raft/state.js';
import { setWithoutMajority } from './raft/voters.js';
import type { TraceFault } from './rule.js';

/**
 * Recognises header or logging mistakes that look like Raft bugs. Such a mistake changes only the
 * hint, never the verdict, and is reported only if the log has evidence for it.
 */
export class UsageMistakes {
  readonly starts = new ClusterStarts();
  /** The servers that have acted, or that another server has named. */
  readonly #seen = new Set<string>();
  /** The servers that have logged a `recover` event. */
  readonly #started = new Set<string>();
  readonly #firstExecuted = new Map<string, number>();
  /** The terms that have a vote or a leader. */
  readonly #elections = new Set<TermName>();
  /** The last entry that was stored before any election. */
  #initial: RaftEventOf<'append'> | undefined;

  constructor(readonly state: RaftState) {}

  /** Observes each event in log order, before it is checked. */
  observe(event: RaftEvent, line: number): void {
    const { server } = event;
    this.starts.observe(event, line);
    this.#seen.add(server);
    if ('voters' in event) for (const name of event.voters?.flat() ?? []) this.#seen.add(name);
    if (event.event === 'vote') this.#seen.add(event.candidate);
    if (event.event === 'vote' || event.event === 'lead') this.#elections.add(event.term);
    else if (event.event === 'recover') this.#started.add(server);
    else if (event.event === 'append' && this.#elections.size === 0) this.#initial = event;
    else if (event.event === 'execute' && !this.#firstExecuted.has(server))
      this.#firstExecuted.set(server, event.index);
  }

  /** Whether the events after a fault could still confirm or rule out a mistake. */
  needsRest(event: RaftEvent, { code }: TraceFault): boolean {
    return (
      this.#unusedServers(event, code).length > 0 ||
      (this.#precedesElections(event, code) && !this.#elections.has(event.term))
    );
  }

  /**
   * The hint for the likely mistake, if any. `isWhole` means that every event has been observed.
   */
  hint(event: RaftEvent, { code }: TraceFault, line: number, isWhole: boolean): string | undefined {
    return (
      (this.state.header.order ? undefined : this.starts.hint(line)) ??
      this.#headerTooLarge(event, code, isWhole) ??
      this.#unloggedRestart(event, code) ??
      this.#bootstrap(event, code, isWhole) ??
      this.#textAfterCommand(event, code)
    );
  }

  #headerTooLarge(event: RaftEvent, code: string, isWhole: boolean): string | undefined {
    const unused = this.#unusedServers(event, code);
    // If every other server has logged its start, these would have done so too.
    const haveStarted = [...this.#seen].every((name) => this.#started.has(name));
    if (unused.length === 0 || !(isWhole || haveStarted)) return undefined;
    const { length } = unused;
    const names = length > 5 ? `${length} servers in the header` : list(unused.map(visible));
    const absent = isWhole
      ? `never ${plural(length, 'appears', 'appear')} in the log`
      : 'did not start before this event';
    return (
      `${names} ${absent}; if the cluster has only ${this.state.servers.size - length} servers, ` +
      'list only those under "servers" in the header'
    );
  }

  /** The servers that the log does not mention, if the event would have a quorum without them. */
  #unusedServers(event: RaftEvent, code: string): readonly string[] {
    const isQuorum = code === 'trace.lead-without-quorum' || code === 'trace.commit-without-quorum';
    if (!isQuorum || this.#seen.size < 2) return [];
    const { state } = this;
    const server = this.#server(event.server);
    const entry = 'index' in event ? server.log.at(event.index) : undefined;
    const agrees = (name: string): boolean => {
      const { votes, log } = this.#server(name);
      if (event.event !== 'lead') return entry !== undefined && log.has(entry);
      return name === server.name || votes.get(state.term(event.term))?.candidate === server.name;
    };
    const voters = state.votersOf(server);
    const present = voters.map((set) => set.filter((name) => this.#seen.has(name)));
    if (!setWithoutMajority(voters, agrees) || setWithoutMajority(present, agrees)) return [];
    return state.header.servers.filter((name) => !this.#seen.has(name));
  }

  #unloggedRestart(event: RaftEvent, code: string): string | undefined {
    if (code !== 'trace.executed-twice' || event.event !== 'execute' || this.#started.size > 0)
      return undefined;
    const { name, executed, executedIn, termIn, snapshot } = this.#server(event.server);
    const isFromStart = [this.#firstExecuted.get(name), snapshot + 1].includes(event.index);
    // The same entry twice in a row, within one term, is a duplicate rather than a replay.
    const isReplay = event.index < executed || termIn > executedIn;
    if (!isFromStart || !isReplay) return undefined;
    return (
      `${visible(name)} starts over at entry ${event.index}, as it would after a restart; ` +
      'if it did restart, log a "recover" event whenever a server starts'
    );
  }

  #bootstrap(event: RaftEvent, code: string, isWhole: boolean): string | undefined {
    if (!this.#precedesElections(event, code) || this.#elections.has(event.term)) return undefined;
    if (!event.voters && !(isWhole && this.#elections.size > 0)) return undefined;
    const { index, term } = this.#initial!;
    return (
      'this entry is stored before any election; if it bootstraps the cluster, write ' +
      `"start":${visible(JSON.stringify({ index, term }))} in the header`
    );
  }

  #precedesElections(event: RaftEvent, code: string): event is RaftEventOf<'append'> {
    return (
      code === 'trace.append-unknown' &&
      event.event === 'append' &&
      this.state.header.start === undefined &&
      event.term === this.#initial?.term &&
      event.index === 1
    );
  }

  #textAfterCommand(event: RaftEvent, code: string): string | undefined {
    const { state } = this;
    const differs = code === 'trace.two-values-in-entry' || code === 'trace.execute-differs';
    if (!differs || !state.header.mapping?.parser || !('value' in event)) return undefined;
    const known =
      event.event === 'append'
        ? state.entry(event.index, state.term(event.term))
        : state.valueAt(this.#server(event.server).log, event.index);
    const [a, b] = [event.value, known?.value];
    if (typeof a !== 'string' || typeof b !== 'string') return undefined;
    return a.startsWith(`${b} `) || b.startsWith(`${a} `)
      ? 'an unquoted command extends to the next key or the end of the line; ' +
          'if the extra words are not part of the command, quote it'
      : undefined;
  }

  #server(name: string): RaftServer {
    return this.state.servers.get(name)!;
  }
}
