import { type RaftEventOf, sameTraceValue, showValue } from '../event.js';
import { earlyFault, fault, type TraceFault } from '../rule.js';
import { inLine, sinceLine } from '../traced-server.js';
import { advanceCommit, recordDurableCopy } from './commitment.js';
import { termDecreases } from './election.js';
import { RaftEntry, type RaftTerm, showEntry } from './entry.js';
import type { RaftServer } from './server.js';
import type { RaftContext, RaftState } from './state.js';
import { quorumsIntersect, sameVoters, showVoters, type VoterSets, voterSets } from './voters.js';

/*
 * The rules for changes to a Raft server's log and voters. A log is represented by its last entry,
 * so `server.log.index` is its last index. An `earlyFault` is one that a later line from another
 * server could still resolve.
 *
 * `state.root` is the log with which every server starts. `server.disk` is undefined if every
 * append is durable at once. `log.configuration` is the last entry that changes the voters, and
 * `server.voters` overrides it after a "reconfigure" event.
 */

type Append = RaftEventOf<'append'>;

/** A server stores an entry, replacing any conflicting entry and all later ones. */
export function checkAppend(context: RaftContext, event: Append): TraceFault | undefined {
  const { state, server, line } = context;
  const { index, currentTerm } = event;
  const entryTerm = state.term(event.term);
  const term = termOfAppend(context, event);
  if ('code' in term) return term;
  // The first fault, or else the entry with this index and term, which is created if it is new.
  const entry =
    gapFault(server, index) ??
    state.entry(index, entryTerm) ??
    createEntry(context, event, entryTerm, term);
  if ('code' in entry) return entry;
  const differs = otherValueFault(state, entry, event) ?? otherVotersFault(state, entry, event);
  if (differs) return differs;
  if (!server.log.has(entry)) {
    const isTermKnown = currentTerm !== undefined || entryTerm === term;
    const broken =
      logMatchingFault(server, entry) ?? removalFault(context, index, term, isTermKnown);
    if (broken) return broken;
    server.store(entry, line, term);
  }
  state.recordValue(entry, index, event.value, line);
  if (event.voters) entry.loggedVoters ??= { voters: voterSets(event.voters), line };
  server.enter(term, line);
  return entryTerm === term ? acknowledge(context, entry) : undefined;
}

/** A server truncates its log from an index onward. */
export function checkRemove(
  context: RaftContext,
  { index, currentTerm }: RaftEventOf<'remove'>,
): TraceFault | undefined {
  const { state, server, line } = context;
  const term = currentTerm === undefined ? server.term : state.term(currentTerm);
  const broken =
    termDecreases(server, term, 'removes entries', 'currentTerm') ??
    removalFault(context, index, term, currentTerm !== undefined);
  if (broken) return broken;
  if (index <= server.log.index) server.store(server.log.at(index - 1)!, line, term);
  server.enter(term, line);
  return undefined;
}

/** The term in which a server stores an entry. If the event omits it, assume the lowest one. */
export function termOfAppend({ state, server }: RaftContext, event: Append): RaftTerm | TraceFault {
  const entryTerm = state.term(event.term);
  const lowest = server.term.isBelow(entryTerm) ? entryTerm : server.term;
  const term = event.currentTerm === undefined ? lowest : state.term(event.currentTerm);
  const decreases = termDecreases(server, term, 'stores an entry', 'currentTerm');
  if (decreases) return decreases;
  if (!term.isBelow(entryTerm)) return term;
  const stores = `${server.name} stores an entry of term ${entryTerm.name}`;
  const message = `${stores}, but is only in term ${term.name}`;
  return fault('trace.term-decreased', ['currentTerm'], message);
}

function gapFault({ name, log }: RaftServer, index: number): TraceFault | undefined {
  if (index <= log.index + 1) return undefined;
  const message = `${name} stores entry ${index}, but lacks entry ${log.index + 1}`;
  return fault('trace.append-past-gap', ['index'], message);
}

/** Only a leader creates entries, and only in its current term. */
function createEntry(
  context: RaftContext,
  event: Append,
  entryTerm: RaftTerm,
  term: RaftTerm,
): RaftEntry | TraceFault {
  const { server } = context;
  const { index } = event;
  if (entryTerm === term && server.leads(term)) {
    const voters = event.voters && voterSets(event.voters);
    const unsafe = lostOwnEntries(server, term) ?? (voters && unsafeChange(context, voters));
    return unsafe ?? new RaftEntry(index, entryTerm, server.log.at(index - 1), voters);
  }
  const { leader } = entryTerm;
  const why = server.leads(entryTerm)
    ? `it has moved on to term ${term.name} without creating such an entry`
    : leader
      ? `${leader.server} has led that term ${sinceLine(leader.line)} and has no such entry`
      : 'no server leads that term';
  const message = `${server.name} stores entry ${index} of term ${entryTerm.name}, but ${why}`;
  return earlyFault('trace.append-unknown', ['term'], message);
}

/** Followers may hold entries that their leader lost in a crash, so it must stop leading. */
function lostOwnEntries(server: RaftServer, term: RaftTerm): TraceFault | undefined {
  const { log } = term.leader!;
  if (server.disk === undefined || server.log.has(log)) return undefined;
  const message = `${server.name} still leads term ${term.name} after losing ${showEntry(log)}`;
  return fault('trace.log-forgotten', ['index'], message);
}

export function otherVotersFault(
  state: RaftState,
  entry: RaftEntry,
  { index, term, voters }: Append,
): TraceFault | undefined {
  // The root represents many entries, whose voters may differ.
  const earlier = entry === state.root ? undefined : entry.loggedVoters;
  if (!voters || !earlier || sameVoters(earlier.voters, voterSets(voters))) return undefined;
  const message =
    `entry ${index} of term ${term} has the voters ${showVoters(voterSets(voters))} here, but ` +
    `${showVoters(earlier.voters)} on line ${earlier.line}`;
  return fault('trace.two-values-in-entry', ['voters'], message);
}

export function otherValueFault(
  state: RaftState,
  entry: RaftEntry,
  { index, term, value }: Append,
): TraceFault | undefined {
  if (value === undefined) return undefined;
  const earlier = entry === state.root ? state.valueAt(entry, index) : entry;
  if (earlier.value === undefined || sameTraceValue(earlier.value, value)) return undefined;
  const message =
    `entry ${index} of term ${term} is ${showValue(value)} here, but ${showValue(earlier.value)} ` +
    `on line ${earlier.valueIn}`;
  return fault('trace.two-values-in-entry', ['value'], message);
}

/** An entry must follow the same entry as it did in the log of the leader that created it. */
function logMatchingFault(
  server: RaftServer,
  { index, term, before }: RaftEntry,
): TraceFault | undefined {
  const preceding = server.log.at(index - 1)!;
  if (preceding === before) return undefined;
  const message =
    `${server.name} stores entry ${index} after ${showEntry(preceding)}, but ` +
    `${term.leader!.server} created it after an entry of term ${before!.term.name}`;
  return fault('trace.append-mismatch', ['index'], message);
}

/**
 * Returns a fault if truncating the log from `index` removes a committed entry, or one that does
 * not conflict with the leader's log. The latter is checked only if `isTermKnown`, because the
 * server may otherwise be in a later term, whose leader is not known.
 */
function removalFault(
  { state, server }: RaftContext,
  index: number,
  term: RaftTerm,
  isTermKnown: boolean,
): TraceFault | undefined {
  const firstRemoved = server.log.at(index);
  if (firstRemoved === undefined) return undefined;
  const committedEntry = index <= server.committed ? firstRemoved : state.committedBy(term, index);
  if (committedEntry && server.log.has(committedEntry)) {
    const when = inLine(committedEntry.committedIn);
    const message = `${server.name} removes ${showEntry(committedEntry)}, committed ${when}`;
    return fault('trace.committed-removed', ['index'], message);
  }
  if (!isTermKnown) return undefined;
  const needless = (kind: typeof fault, why: string): TraceFault =>
    kind(
      'trace.removed-without-conflict',
      ['index'],
      `${server.name} removes ${showEntry(firstRemoved)}, but ${why}`,
    );
  const { leader, name } = term;
  if (leader === undefined) return needless(earlyFault, `no server leads term ${name}`);
  const leads = `has led term ${name} ${sinceLine(leader.line)}`;
  if (server.leads(term)) return needless(fault, `it ${leads}`);
  return leader.log.has(firstRemoved)
    ? needless(fault, `${leader.server}, which ${leads}, also has that entry`)
    : undefined;
}

/** The server has appended an entry of its current term. The copy counts once it is durable. */
function acknowledge(context: RaftContext, entry: RaftEntry): TraceFault | undefined {
  const { server } = context;
  const { leader } = server.term;
  if (leader === undefined) return undefined;
  if (server.leads()) {
    leader.entries.set(entry.index, entry);
    // After a crash that lost entries, keep the longer log so that `lostOwnEntries` can notice.
    if (!server.disk || server.log.has(leader.log)) leader.log = server.log;
    // Logging an old configuration change again does not restore its voters.
    if (entry === server.log.configuration) leader.voters = entry.voters!;
  }
  if (server.hasDurably(entry)) return recordDurableCopy(context, entry);
  // With new voters, the copies that are already durable may be a quorum.
  return entry.voters && advanceCommit(context);
}

/** A server switches to new voters, regardless of its log. */
export function checkReconfigure(
  context: RaftContext,
  event: RaftEventOf<'reconfigure'>,
): TraceFault | undefined {
  const { server } = context;
  const voters = voterSets(event.voters);
  const broken = server.leads() ? disjointQuorumsFault(context, voters) : undefined;
  if (broken) return broken;
  server.voters = voters;
  if (!server.leads()) return undefined;
  server.term.leader!.voters = voters;
  return advanceCommit(context);
}

/**
 * Returns a fault if the leader may not create an entry with these voters now. The previous change
 * must be committed. Without joint consensus, the leader must also have committed an entry in its
 * own term. The old and new quorums must always intersect.
 */
function unsafeChange(context: RaftContext, voters: VoterSets): TraceFault | undefined {
  const { state, server } = context;
  const tooEarly = (why: string): TraceFault =>
    earlyFault(
      'trace.reconfigured-early',
      ['voters'],
      `${server.name} changes the voters, but ${why}`,
    );
  const lastChange = server.voters ? undefined : server.log.configuration;
  if (lastChange && !state.committed.has(lastChange))
    return tooEarly(`the change in entry ${lastChange.index} is not committed`);
  const isJoint = voters.length > 1 || state.votersOf(server).length > 1;
  if (!isJoint && !server.term.leader!.hasCommitted)
    return tooEarly(`has committed nothing in term ${server.term.name}`);
  return disjointQuorumsFault(context, voters);
}

function disjointQuorumsFault(
  { state, server }: RaftContext,
  after: VoterSets,
): TraceFault | undefined {
  const before = state.votersOf(server);
  if (quorumsIntersect(before, after)) return undefined;
  const message =
    `${server.name} changes the voters from ${showVoters(before)} to ${showVoters(after)}, ` +
    'whose majorities may be disjoint';
  return fault('trace.quorums-disjoint', ['voters'], message);
}
