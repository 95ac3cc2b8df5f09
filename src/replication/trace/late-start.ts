import { visible } from '../../text/escape.js';
import type { RaftEvent, RaftEventOf, TermName, TraceHeader } from './event.js';
import type { RaftState } from './raft/state.js';
import type { TraceFault } from './rule.js';

/** Why a log must be an excerpt, and what to do about it. */
export interface ExcerptAdvice {
  readonly message: string;
  readonly hint: string;
}

/**
 * Recognises a Raft log that begins in mid-run, although its header does not say so. Its first
 * fault is then caused by the missing beginning, and says nothing about the implementation.
 */
export class LateStart {
  /** The number of entries that must exist before the first event that mentions any. */
  #existing: number | undefined;
  #hasFirstEntry = false;
  /** The servers that have stored something, and the last entry that any server had before that. */
  readonly #haveStored = new Set<string>();
  #lastKnown = 0;
  /** Each term's lowest index, and its highest entry as the first server, the leader, stored it. */
  readonly #terms = new Map<TermName, { lowest: number; newest: RaftEventOf<'append'> }>();
  readonly #leaders = new Map<TermName, string>();

  constructor(readonly state: RaftState) {}

  /** Observes each event in log order, before it is checked. */
  observe(event: RaftEvent): void {
    if (event.event === 'lead') this.#leaders.set(event.term, event.server);
    const existing = entriesBefore(event);
    this.#existing ??= existing;
    if (event.event === 'install') this.#haveStored.add(event.server);
    if (event.event !== 'vote' && !this.#haveStored.has(event.server))
      this.#lastKnown = Math.max(this.#lastKnown, existing ?? 0);
    if (event.event !== 'append') return;
    this.#haveStored.add(event.server);
    this.#hasFirstEntry ||= event.index === this.state.root.index + 1;
    const { lowest = event.index, newest = event } = this.#terms.get(event.term) ?? {};
    this.#terms.set(event.term, {
      lowest: Math.min(lowest, event.index),
      newest: event.index > newest.index ? event : newest,
    });
  }

  /** Whether a fault at this point could be due to a late start, as no entry has been accepted. */
  get isPossible(): boolean {
    const { header, servers, root, hasEntries } = this.state;
    const isUnchanged = [...servers.values()].every(({ log }) => log === root);
    return hasEntries && header.start?.leader === undefined && isUnchanged;
  }

  /** Undefined unless the events so far show that the log starts late. */
  advice({ code }: TraceFault): ExcerptAdvice | undefined {
    if (!this.isPossible) return undefined;
    const { header, root } = this.state;
    const existing = this.#existing ?? 0;
    // One missing entry is more likely an off-by-one error.
    if (existing > root.index + 1 && !this.#hasFirstEntry)
      return this.#advised(`it starts after entry ${existing}`);
    const [firstTerm] = this.#terms.keys();
    const isElectedBefore =
      code === 'trace.append-unknown' &&
      header.start?.term === firstTerm &&
      !this.#leaders.has(firstTerm!);
    return isElectedBefore
      ? this.#advised(`the leader of term ${firstTerm} was elected before it starts`)
      : undefined;
  }

  #advised(reason: string): ExcerptAdvice {
    const message = `the log is an excerpt, because ${reason}`;
    const index = this.#lastKnown;
    const [current] = [...this.#terms.values()]
      .filter(({ lowest }) => lowest <= index + 1)
      .map(({ newest }) => newest)
      .sort((a, b) => (this.state.term(a.term).isBelow(this.state.term(b.term)) ? 1 : -1));
    if (current === undefined)
      return { message, hint: 'add "start":{"index":…,"term":…,"leader":…} to the header' };
    const { term, server } = current;
    const leader = this.#leaders.get(term) ?? server;
    const header: TraceHeader = { ...this.state.header, start: { index, term, leader } };
    const hint = `if ${leader} is the leader, use this header: ${JSON.stringify(header)}`;
    return { message, hint: visible(hint) };
  }
}

function entriesBefore(event: RaftEvent): number | undefined {
  if (event.event === 'append') return event.index - 1;
  if ('index' in event) return event.index;
  return ('lastIndex' in event && event.lastIndex) || undefined;
}
