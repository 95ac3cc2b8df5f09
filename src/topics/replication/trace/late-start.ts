import type { RaftEvent, TermName } from './event.js';
import type { Halt, Logged } from './order.js';
import { RaftChecker, raftVerifier } from './raft/checker.js';
import { outdatedVote, UNDECIDED_RULES } from './raft/excerpt.js';
import type { RaftHistory } from './raft/history.js';
import type { RaftState } from './raft/state.js';
import type { TraceFault } from './rule.js';
import type { TraceVerifier } from './verifier.js';

/**
 * Recognises a Raft log that begins in mid-run, although nobody has said so. Its first fault is
 * then caused by the missing beginning. So the log is also checked as an excerpt, until the check
 * of the whole log has accepted an entry.
 */
export class LateStart {
  /** The check as an excerpt, and the first violation that it has found. */
  readonly verifier: TraceVerifier<RaftEvent>;
  halt: Halt | undefined;
  #isPossible = true;
  /** The number of entries that must exist before the first event that mentions any. */
  #existing: number | undefined;
  #hasFirstEntry = false;
  #firstEntryTerm: TermName | undefined;
  readonly #ledTerms = new Set<TermName>();

  /** @param state the state of the check as a whole log */
  constructor(
    readonly state: RaftState,
    readonly history: RaftHistory | undefined,
  ) {
    const header = { ...state.header, excerpt: true };
    this.verifier = raftVerifier(header, new RaftChecker(header, history));
  }

  /** Observes each event in log order, before it is checked. */
  observe(logged: Logged<RaftEvent>): void {
    if (!this.isPossible) return;
    const { event } = logged;
    this.halt ??= this.verifier.order.add(logged);
    this.#existing ??= entriesBefore(event);
    if (event.event === 'lead') this.#ledTerms.add(event.term);
    if (event.event !== 'append') return;
    this.#hasFirstEntry ||= event.index === this.state.root.index + 1;
    this.#firstEntryTerm ??= event.term;
  }

  /** Checks the events that have been waiting for a later one. */
  end(): void {
    if (this.isPossible) this.halt ??= this.verifier.order.end();
  }

  /** Whether a fault at this point could be due to a late start, as no entry has been accepted. */
  get isPossible(): boolean {
    const { servers, root } = this.state;
    this.#isPossible &&= [...servers.values()].every(({ log }) => log === root);
    return this.#isPossible;
  }

  /** How the events so far show that the log starts late, if they do. */
  evidence({ code }: TraceFault): string | undefined {
    const { header, root, hasEntries } = this.state;
    if (!hasEntries || !this.isPossible) return undefined;
    const [existing = 0, term] = [this.#existing, this.#firstEntryTerm];
    // One missing entry is more likely an off-by-one error.
    if (existing > root.index + 1 && !this.#hasFirstEntry)
      return `it starts after entry ${existing}`;
    const isElectedBefore =
      code === 'trace.append-unknown' && header.start?.term === term && !this.#ledTerms.has(term!);
    return isElectedBefore ? `the leader of term ${term} was elected before it starts` : undefined;
  }

  /** Whether events before the log could explain a violation of the rules for a whole log. */
  mayExplain({ code }: TraceFault, event: RaftEvent): boolean {
    const context = { state: this.state, server: this.state.serverNamed(event.server), line: 0 };
    return (
      UNDECIDED_RULES.includes(code) && !(event.event === 'vote' && outdatedVote(context, event))
    );
  }
}

function entriesBefore(event: RaftEvent): number | undefined {
  if (event.event === 'append') return event.index - 1;
  if ('index' in event) return event.index;
  return ('lastIndex' in event && event.lastIndex) || undefined;
}
