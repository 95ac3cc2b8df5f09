import { plural } from '../../../../support/text/count.js';
import { list } from '../../../../support/text/list.js';
import { earlyFault, fault, type TraceFault } from '../rule.js';
import { inLine } from '../traced-server.js';
import { type RaftEntry, type RaftTerm, showEntry } from './entry.js';
import type { RaftContext } from './state.js';
import { quorumIndex, setWithoutMajority, showVoters } from './voters.js';

/*
 * Works out which entries of a Raft log are committed, and checks the servers' claims against that.
 * A log is represented by its last entry, so a `RaftEntry` is also the log that ends with it. An
 * `earlyFault` is one that a later line from another server could still resolve.
 */

/**
 * Records the server's durable copy of an entry that it appended in the entry's own term, and
 * commits the entry if that completes a quorum.
 */
export function recordDurableCopy(
  context: RaftContext,
  { index, term }: RaftEntry,
): TraceFault | undefined {
  const { name } = context.server;
  const stored = term.leader?.stored;
  stored?.set(name, Math.max(index, stored.get(name) ?? 0));
  return stored && advanceCommit(context, term);
}

/**
 * Commits what a quorum has stored in a term, with all entries before it. A copy that a later
 * leader sends is never counted, so figure 8 of the Raft paper needs no special case.
 */
export function advanceCommit(
  context: RaftContext,
  term: RaftTerm = context.server.term,
): TraceFault | undefined {
  const { state, server, line } = context;
  const leader = term.leader!;
  // By the time a write completes, the server's own log may have moved on.
  const fullLog = server.disk ? leader.log : server.log;
  const quorumPrefix = fullLog.at(quorumIndex(leader.voters, leader.stored)) ?? fullLog;
  const broken = mismatchFault(context, quorumPrefix, 'completes a majority for');
  if (broken || quorumPrefix.index <= state.committed.index) return broken;
  state.commit(quorumPrefix, term, line);
  leader.hasCommitted = true;
  return undefined;
}

/** A server treats its entries through `index` as committed. `verb` is the verb for diagnostics. */
export function checkCommit(
  context: RaftContext,
  index: number,
  verb: string,
): TraceFault | undefined {
  const { state, server } = context;
  if (!state.hasEntries || index <= server.committed) return undefined;
  const claimedPrefix = server.log.at(index);
  if (claimedPrefix === undefined) {
    const next = server.log.index + 1;
    const message = `${server.name} ${verb} entry ${index}, but lacks entry ${next}`;
    return fault('trace.commit-past-log', ['index'], message);
  }
  if (!state.committed.has(claimedPrefix))
    return (
      mismatchFault(context, claimedPrefix, verb) ?? uncommittedFault(context, claimedPrefix, verb)
    );
  server.committed = index;
  return undefined;
}

/** Returns a fault if `log` and the committed log have different entries at some index. */
function mismatchFault(
  { state, server }: RaftContext,
  log: RaftEntry,
  verb: string,
): TraceFault | undefined {
  const { committed } = state;
  const index = log.commonIndex(committed) + 1;
  const own = log.at(index);
  const other = own && committed.at(index);
  if (own === undefined || other === undefined) return undefined;
  const later = own === log ? '' : ` entry ${log.index}, which follows`;
  return otherCommitFault(`${server.name} ${verb}${later}`, own, other);
}

/** @param claim what a server does with its `own` entry, although `other` is committed there */
export function otherCommitFault(claim: string, own: RaftEntry, other: RaftEntry): TraceFault {
  const why = `the one from term ${other.term.name} was committed ${inLine(other.committedIn)}`;
  return fault('trace.commit-differs', ['index'], `${claim} its ${showEntry(own)}, but ${why}`);
}

/** Explains why an entry that the server treats as committed is not committed yet. */
function uncommittedFault(
  { state, server }: RaftContext,
  entry: RaftEntry,
  verb: string,
): TraceFault {
  const holders = [...state.servers.values()]
    .filter(({ log }) => log.has(entry))
    .map(({ name }) => name);
  const voters = state.votersOf(server);
  const words = `${server.name} ${verb} ${showEntry(entry)}`;
  const have = `${list(holders)} ${plural(holders.length, 'has', 'have')}`;
  if (setWithoutMajority(voters, (name) => holders.includes(name))) {
    const message = `${words}, which only ${have}; the voters are ${showVoters(voters)}`;
    return earlyFault('trace.commit-without-quorum', ['index'], message);
  }
  const unwritten = holders.filter((name) => !state.servers.get(name)!.hasDurably(entry));
  if (setWithoutMajority(voters, (name) => holders.includes(name) && !unwritten.includes(name))) {
    const message =
      `${words}, which is not durable on a majority because ${list(unwritten)} ` +
      `${plural(unwritten.length, 'has', 'have')} appended it but not persisted it`;
    return earlyFault('trace.commit-without-quorum', ['index'], message);
  }
  const late = `${words}, which ${have}, but no majority stored it during that term`;
  if (entry.term.isBelow(server.term)) return earlyFault('trace.commit-old-term', ['index'], late);
  const movedOn = holders
    .map((name) => state.servers.get(name)!)
    .filter(({ name, term }) => {
      const isCounted = (entry.term.leader?.stored.get(name) ?? 0) >= entry.index;
      return !isCounted && entry.term.isBelow(term);
    })
    .map(({ name, term }) => `${name} has moved on to term ${term.name}`);
  const why = movedOn.length === 0 ? '' : `; a copy does not count because ${list(movedOn)}`;
  return earlyFault('trace.commit-without-quorum', ['index'], late + why);
}
