import { list } from '../../../../support/text/list.js';
import type { RaftEventOf, TermName } from '../event.js';
import { serverIn } from '../rank.js';
import { earlyFault, fault, type TraceFault } from '../rule.js';
import { inLine, sinceLine } from '../traced-server.js';
import { isOlder, type LogEnd, type RaftTerm, showEntry } from './entry.js';
import type { RaftServer } from './server.js';
import type { RaftContext, RaftState } from './state.js';
import { setWithoutMajority } from './voters.js';

/*
 * The rules for "vote" and "lead" events in a Raft log. A server's log is represented by its last
 * entry. An `earlyFault` is one that a later line from another server could still resolve.
 * `hasEntries` and `hasVotes` say whether the trace has "append" and "vote" events. Fields such as
 * `termIn` and `logIn` hold the line on which the term or log was set.
 */

/**
 * A server grants its vote.
 * @param logFault checks that the candidate's log is up to date
 */
export function checkVote(
  context: RaftContext,
  event: RaftEventOf<'vote'>,
  logFault = outdatedLog,
): TraceFault | undefined {
  const { state, server, line } = context;
  const { candidate } = event;
  const term = state.term(event.term);
  const broken =
    termDecreases(server, term, 'votes', 'term') ??
    votesTwice(server, term, candidate, `votes for ${candidate} in`, 'candidate');
  // A repeated vote is not checked again, because the voter's log may have become the newer one.
  if (broken || server.votes.has(term)) return broken;
  const outdated = logFault(context, event);
  if (!outdated) server.vote(term, candidate, line);
  return outdated;
}

function outdatedLog(context: RaftContext, event: RaftEventOf<'vote'>): TraceFault | undefined {
  if (!context.state.hasEntries) return compareClaims(context, event);
  return misstatesOwnLog(context, event) ?? compareLogs(context, event);
}

/**
 * A server becomes leader. It votes for itself, whether or not the trace says so.
 * @param electionFault checks that the server may have won the election
 */
export function checkLead(
  context: RaftContext,
  event: RaftEventOf<'lead'>,
  electionFault = unearnedLead,
): TraceFault | undefined {
  const { state, server, line } = context;
  const term = state.term(event.term);
  // An excerpt's header (line 0) may name a leader whose election is still to come.
  if (server.leads(term) && term.leader!.line > 0) return undefined;
  const { name } = server;
  const broken =
    termDecreases(server, term, 'leads', 'term') ??
    votesTwice(server, term, name, 'leads', 'term') ??
    electionFault(context, term);
  if (!broken) state.elect(server, term, line);
  return broken;
}

function unearnedLead(context: RaftContext, term: RaftTerm): TraceFault | undefined {
  return lacksVotes(context, term) ?? secondLeaderFault(context, term) ?? lacksEntry(context, term);
}

export function termDecreases(
  server: RaftServer,
  term: RaftTerm,
  verb: string,
  field: string,
): TraceFault | undefined {
  if (!term.isBelow(server.term)) return undefined;
  const message =
    `${server.name} ${verb} in term ${term.name}, but was in term ${server.term.name} ` +
    server.when(server.termIn);
  return fault('trace.term-decreased', [field], message);
}

function votesTwice(
  server: RaftServer,
  term: RaftTerm,
  candidate: string,
  verb: string,
  field: string,
): TraceFault | undefined {
  const before = server.votes.get(term);
  if (before === undefined || before.candidate === candidate) return undefined;
  const message =
    `${server.name} ${verb} term ${term.name}, but voted for ${before.candidate} ` +
    server.when(before.line);
  return fault('trace.voted-twice', [field], message);
}

function logEnd(state: RaftState, index?: number, term?: TermName): LogEnd | undefined {
  return index === undefined || term === undefined ? undefined : { index, term: state.term(term) };
}

/** Without `append` events, only the vote itself can say where the two logs end. */
export function compareClaims(
  { state, server: { name } }: RaftContext,
  event: RaftEventOf<'vote'>,
): TraceFault | undefined {
  if (event.candidate === name) return undefined;
  const claimed = logEnd(state, event.lastIndex, event.lastTerm);
  const voterEnd = logEnd(state, event.voterLastIndex, event.voterLastTerm);
  if (!claimed || !voterEnd) state.uncomparedVotes++;
  if (!claimed || !voterEnd || !isOlder(claimed, voterEnd)) return undefined;
  const message =
    `${name} votes for ${event.candidate}, which has only ${showEntry(claimed)}, but ${name} ` +
    `has ${showEntry(voterEnd)}`;
  return fault('trace.vote-outdated', ['candidate'], message);
}

function misstatesOwnLog(
  { state, server }: RaftContext,
  { voterLastIndex, voterLastTerm }: RaftEventOf<'vote'>,
): TraceFault | undefined {
  const { name, log } = server;
  const voterEnd = logEnd(state, voterLastIndex, voterLastTerm);
  if (!voterEnd || (voterEnd.index === log.index && voterEnd.term === log.term)) return undefined;
  const had = `${showEntry(log)} ${server.when(server.logIn)}`;
  const message = `${name} votes with ${showEntry(voterEnd)}, but had ${had}`;
  return fault('trace.log-forgotten', ['voterLastIndex'], message);
}

/**
 * Checks that the candidate's log is at least as up to date as the voter's. It uses the last entry
 * that the vote gives (`claimed`), or else the newest log that the candidate could have had
 * (`bestPossible`). A claim must not exceed that log, and must be exact in a vote for oneself.
 */
function compareLogs(
  { state, server }: RaftContext,
  { term: termName, candidate, lastIndex, lastTerm }: RaftEventOf<'vote'>,
): TraceFault | undefined {
  const term = state.term(termName);
  const { name, log } = server;
  const claimed = logEnd(state, lastIndex, lastTerm);
  if (candidate === name) {
    if (!claimed || (claimed.index === log.index && claimed.term === log.term)) return undefined;
    const message =
      `${name} asks for votes with ${showEntry(claimed)}, but had ${showEntry(log)} ` +
      server.when(server.logIn);
    return fault('trace.log-forgotten', ['lastIndex'], message);
  }
  const bestPossible = state.servers.get(candidate)!.newestBefore(term) ?? {
    index: 0,
    term: state.term(0),
  };
  if (isOlder(claimed ?? bestPossible, log)) {
    const message =
      `${name} votes for ${candidate}, which had ${showEntry(claimed ?? bestPossible)} before ` +
      `term ${term.name}, but ${name} has ${showEntry(log)} ${server.when(server.logIn)}`;
    return (claimed ? fault : earlyFault)('trace.vote-outdated', ['candidate'], message);
  }
  if (!claimed || !isOlder(bestPossible, claimed)) return undefined;
  const message =
    `${name} votes for ${candidate}, which claims ${showEntry(claimed)}, but never had more ` +
    `than ${showEntry(bestPossible)}`;
  return earlyFault('trace.vote-outdated', ['lastIndex'], message);
}

function lacksVotes({ state, server }: RaftContext, term: RaftTerm): TraceFault | undefined {
  const { name } = server;
  const agrees = (voter: string): boolean =>
    voter === name || state.servers.get(voter)!.votes.get(term)?.candidate === name;
  const voters = state.hasVotes && setWithoutMajority(state.votersOf(server), agrees);
  if (!voters) return undefined;
  const votes = voters.filter(agrees);
  const message =
    `${name} leads term ${term.name} with ${votes.length} of ${voters.length} votes` +
    (votes.length > 0 ? `, from ${list(votes)}` : '');
  return earlyFault('trace.lead-without-quorum', ['term'], message);
}

export function secondLeaderFault({ server }: RaftContext, term: RaftTerm): TraceFault | undefined {
  const { name } = server;
  const rival = term.leader?.server ?? serverIn(term.name) ?? name;
  if (rival === name) return undefined;
  const why = term.leader ? `has led it ${sinceLine(term.leader.line)}` : 'owns this term';
  return fault(
    'trace.two-leaders',
    ['term'],
    `${name} leads term ${term.name}, but ${rival} ${why}`,
  );
}

/** Leader completeness: a leader must have every entry committed in its term or earlier. */
function lacksEntry({ state, server }: RaftContext, term: RaftTerm): TraceFault | undefined {
  const missing = state.committedBy(term, server.log.commonIndex(state.committed) + 1);
  if (missing === undefined) return undefined;
  const message =
    `${server.name} leads term ${term.name} without ${showEntry(missing)}, committed ` +
    inLine(missing.committedIn);
  return fault('trace.lead-incomplete', ['term'], message);
}
