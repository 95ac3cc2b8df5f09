import { groupedCount } from '../../../../support/text/count.js';
import type { RaftEvent, RaftVoters, TermName, TraceHeader } from '../event.js';
import { ByServer, type CheckEvent, inWrittenOrder } from '../order.js';
import { serverIn } from '../rank.js';
import type { Awaits } from '../root-cause.js';
import { type TraceFault, unknownServer } from '../rule.js';
import {
  MERGED_HINT,
  type TraceSummary,
  type TraceVerifier,
  UNCHECKED_IF_MERGED,
} from '../verifier.js';
import { raftAwaits } from './awaits.js';
import { checkCommit } from './commitment.js';
import { checkPersist, notingAssumedLoss, parallelWriteHint } from './durability.js';
import { checkLead, checkVote } from './election.js';
import type { RaftTerm } from './entry.js';
import { checkInExcerpt, excerptState, isExcerpt, UNDECIDED_RULES } from './excerpt.js';
import {
  checkExecute,
  checkInstall,
  checkRecover,
  checkRestore,
  checkSnapshot,
} from './execution.js';
import type { RaftHistory } from './history.js';
import { InstallFirst } from './install-first.js';
import { RAFT_RULES } from './rules.js';
import { type RaftContext, RaftState } from './state.js';
import { checkAppend, checkReconfigure, checkRemove } from './storage.js';

/**
 * Checks Raft events one at a time. If a fault has `isEarly`, the event's cause may still follow.
 * Such an event has no effect and may be pushed again. Do not use the checker after any other
 * fault.
 */
export class RaftChecker {
  readonly state: RaftState;
  readonly #terms = new Set<RaftTerm>();
  /** The last entry that the header gives as committed. */
  readonly #start: number;
  #events = 0;

  /** `headerFault` must accept the header. */
  constructor(
    header: TraceHeader,
    readonly history?: RaftHistory,
  ) {
    this.#start = header.start?.index ?? 0;
    this.state = isExcerpt(header) ? excerptState(header) : new RaftState(header);
  }

  push(event: RaftEvent, line: number): TraceFault | undefined {
    const server = this.state.servers.get(event.server);
    if (server === undefined) return unknownServer(event.server, ['server']);
    const broken =
      unknownName(this.state, event) ??
      server.actsWhileDown(event.event) ??
      (this.state.isExcerpt ? checkInExcerpt : check)({ state: this.state, server, line }, event);
    this.history?.add(this.state, event, line, broken !== undefined);
    if (broken) return notingAssumedLoss(broken, server);
    this.#events++;
    // Count a term when a server enters it.
    if (server.termIn === line) this.#terms.add(server.term);
    return undefined;
  }

  /**
   * The summary uses Paxos terms: a slot is an index, a ballot is a term, and chosen means
   * committed. Without "append" events (`hasEntries`), executed entries also count as committed.
   */
  get summary(): TraceSummary {
    const { servers, committed, hasEntries } = this.state;
    const executed = [...servers.values()].map((it) => ({
      server: it.name,
      slot: it.executedIn > 0 ? it.executed : Math.max(it.executed, this.#start),
    }));
    const { isExcerpt: isPart } = this.state;
    const last = Math.max(
      committed.index,
      ...(hasEntries ? [] : executed.map(({ slot }) => slot)),
      ...(isPart ? [this.#start, ...[...servers.values()].map((it) => it.committed)] : []),
    );
    return {
      protocol: 'raft',
      firstSlot: this.#start + 1,
      servers: servers.size,
      events: this.#events,
      ballots: this.#terms.size,
      chosen: last - this.#start,
      executed,
      ...(isPart && { undecided: UNDECIDED_RULES }),
    };
  }
}

function check(context: RaftContext, event: RaftEvent): TraceFault | undefined {
  switch (event.event) {
    case 'crash':
      return context.server.crash(context.line);
    case 'recover':
      return checkRecover(context, event);
    case 'vote':
      return checkVote(context, event);
    case 'lead':
      return checkLead(context, event);
    case 'append':
      return checkAppend(context, event);
    case 'persist':
      return checkPersist(context, event);
    case 'remove':
      return checkRemove(context, event);
    case 'commit':
      return checkCommit(context, event.index, 'commits');
    case 'execute':
      return checkExecute(context, event);
    case 'snapshot':
      return checkSnapshot(context, event);
    case 'install':
      return checkInstall(context, event);
    case 'restore':
      return checkRestore(context, event);
    case 'reconfigure':
      return checkReconfigure(context, event);
  }
}

/** The event fields that can name a server. */
interface ServerFields
  extends Partial<Record<'term' | 'lastTerm' | 'voterLastTerm' | 'currentTerm', TermName>> {
  readonly server: string;
  readonly candidate?: string;
  readonly voters?: RaftVoters;
}

function unknownName({ servers }: RaftState, event: ServerFields): TraceFault | undefined {
  const unknownIn = (field: string, name: string | undefined): TraceFault | undefined =>
    name === undefined || servers.has(name) ? undefined : unknownServer(name, [field]);
  const voter = event.voters?.flat().find((name) => !servers.has(name));
  return (
    unknownIn('candidate', event.candidate) ??
    unknownIn('term', serverIn(event.term)) ??
    unknownIn('lastTerm', serverIn(event.lastTerm)) ??
    unknownIn('voterLastTerm', serverIn(event.voterLastTerm)) ??
    unknownIn('currentTerm', serverIn(event.currentTerm)) ??
    unknownIn('voters', voter)
  );
}

/** Checks a Raft log that uses sameview's event vocabulary. */
export function raftVerifier(header: TraceHeader, checker: RaftChecker): TraceVerifier<RaftEvent> {
  // No rule for an excerpt waits for another server, so the order among servers does not matter.
  const { isExcerpt } = checker.state;
  const settings = isExcerpt ? { servers: header.servers } : header;
  const verifier = orderedVerifier(settings, checker, raftAwaits);
  // A server may log its new commit index before the "install" that justifies it.
  const order = new InstallFirst(checker.state, verifier.order);
  if (isExcerpt) return { ...verifier, order };
  return {
    ...verifier,
    order,
    hint: (fault) => verifier.hint(fault) + parallelWriteHint(checker.state, fault),
    get unchecked() {
      return [...verifier.unchecked, ...uncheckedSoFar(checker.state)];
    },
  };
}

/** Describes the checks that were skipped because the events so far lack detail. */
function* uncheckedSoFar(state: RaftState): Generator<string> {
  if (state.uncomparedVotes > 0)
    yield `Not checked in ${groupedCount(state.uncomparedVotes, 'vote')}: whether the ` +
      `candidate's log is up to date. Log "lastIndex", "lastTerm", "voterLastIndex" and ` +
      '"voterLastTerm".';
  if (!state.hasRestores && [...state.servers.values()].some((it) => it.installed.line > 0))
    yield 'Not checked without "restore": the order in which snapshots and commands reach the ' +
      'state machine.';
}

/** Feeds a Raft or etcd checker its events in the order that the header specifies. */
export function orderedVerifier<Event extends { readonly server: string }>(
  { order, servers, without = [] }: TraceHeader,
  checker: { readonly push: CheckEvent<Event>; readonly summary: TraceSummary },
  awaits: Awaits<Event>,
): TraceVerifier<Event> {
  const check: CheckEvent<Event> = (event, line) => checker.push(event, line);
  return {
    checker,
    order: order ? new ByServer(servers, check, awaits) : inWrittenOrder(check),
    unchecked: [
      ...(order ? [UNCHECKED_IF_MERGED] : []),
      ...(without.includes('vote') ? ['Not checked without "vote": how leaders are elected.'] : []),
      ...(without.includes('append')
        ? ['Not checked without "append": what servers store and commit, and skipped entries.']
        : []),
    ],
    hint: ({ code, isEarly }) =>
      RAFT_RULES[code as keyof typeof RAFT_RULES] + (isEarly && !order ? MERGED_HINT : ''),
  };
}
