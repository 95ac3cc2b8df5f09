import type { RaftEvent, RaftEventOf, TraceHeader } from '../event.js';
import { fault, type TraceFault } from '../rule.js';
import { otherCommitFault } from './commitment.js';
import {
  checkLead,
  checkVote,
  compareClaims,
  secondLeaderFault,
  termDecreases,
} from './election.js';
import { RaftEntry } from './entry.js';
import { differentCommandFault, orderFault } from './execution.js';
import { unannounced } from './opt-in.js';
import { RAFT_RULES } from './rules.js';
import { type RaftContext, RaftState } from './state.js';
import { otherValueFault, otherVotersFault, termOfAppend } from './storage.js';
import { voterSets } from './voters.js';

/*
 * The rules for an excerpt, which is a Raft log that begins in mid-run. What a server held before
 * its first line is unknown, so an event is only rejected if it contradicts logged events.
 *
 * A server's `term`, `committed` and `executed` are lower bounds here. Its `log` has the entries
 * that it was last seen to store in a row, on top of a root that stands for the unknown ones.
 */

/** Whether a header says that its log is an excerpt. */
export function isExcerpt({ excerpt, start }: TraceHeader): boolean {
  return excerpt === true || start?.leader !== undefined;
}

/** The rules whose violations consist of logged events, and so need no history. */
const DECIDED: readonly string[] = [
  'trace.term-decreased',
  'trace.voted-twice',
  'trace.two-leaders',
  'trace.two-values-in-entry',
  'trace.executed-twice',
  'trace.execute-differs',
  'trace.crashed-acts',
  'trace.crashed-twice',
] satisfies (keyof typeof RAFT_RULES)[];

/** The rules about which an accepted excerpt claims nothing. */
export const UNDECIDED_RULES = Object.keys(RAFT_RULES).filter((it) => !DECIDED.includes(it));

/**
 * The state at the start of an excerpt. The header may say who leads a term, but that election may
 * itself lie in the excerpt, so even the leader's own state is unknown.
 */
export function excerptState({ start, ...header }: TraceHeader): RaftState {
  const state = new RaftState(header, true);
  if (start?.leader !== undefined)
    state.recordLeader(state.serverNamed(start.leader), state.term(start.term), 0);
  return state;
}

export function checkInExcerpt(context: RaftContext, event: RaftEvent): TraceFault | undefined {
  const { state, server, line } = context;
  switch (event.event) {
    case 'crash':
      return server.crash(line);
    case 'recover':
      return recover(context, event);
    case 'vote':
      return checkVote(context, event, outdatedVote);
    case 'lead':
      return checkLead(context, event, secondLeaderFault);
    case 'append':
      return append(context, event);
    case 'remove':
      return remove(context, event);
    case 'execute':
      return execute(context, event);
    case 'commit':
    case 'snapshot':
      return commit(context, event.index);
    case 'install':
      // The server may or may not keep its entries after the snapshot.
      server.log = state.root;
      return state.hasRestores ? undefined : server.reach(event.index, line);
    case 'restore':
      return state.hasRestores ? server.reach(event.index, line) : unannounced('restore');
    case 'persist':
      return state.hasPersists ? undefined : unannounced('persist');
    case 'reconfigure':
      return undefined;
  }
}

/** A voter that has an entry of the vote's own term may be repeating a grant from before that. */
export function outdatedVote(
  context: RaftContext,
  event: RaftEventOf<'vote'>,
): TraceFault | undefined {
  const { state } = context;
  const { term, voterLastTerm = term } = event;
  return state.term(voterLastTerm).isBelow(state.term(term))
    ? compareClaims(context, event)
    : undefined;
}

function append(context: RaftContext, event: RaftEventOf<'append'>): TraceFault | undefined {
  const { state, server, line } = context;
  const { index, value, voters } = event;
  const entryTerm = state.term(event.term);
  const term = termOfAppend(context, event);
  if ('code' in term) return term;
  const held = server.log.loggedAt(index);
  const copy = entryTerm.copies.get(index) ?? new RaftEntry(index, entryTerm, state.root);
  const isNew = held?.term !== entryTerm;
  const isExecuted = state.executedCopies.get(index) === copy;
  const broken =
    otherValueFault(state, copy, event) ??
    (isExecuted ? otherValueFault(state, state.root, event) : undefined) ??
    otherVotersFault(state, copy, event) ??
    (held && isNew ? removesCommitted(context, index) : undefined);
  if (broken) return broken;
  if (isNew) {
    const before = server.log.loggedAt(index - 1) ?? new RaftEntry(index - 1, state.root.term);
    server.log = new RaftEntry(index, entryTerm, before, voters && voterSets(voters));
  }
  state.recordValue(server.log, index, value, line);
  state.recordValue(copy, index, value, line);
  if (isExecuted) state.recordValue(state.root, index, value, line);
  if (voters) copy.loggedVoters ??= { voters: voterSets(voters), line };
  entryTerm.copies.set(index, copy);
  server.enter(term, line);
  return undefined;
}

function remove(
  context: RaftContext,
  { index, currentTerm }: RaftEventOf<'remove'>,
): TraceFault | undefined {
  const { state, server, line } = context;
  const term = currentTerm === undefined ? server.term : state.term(currentTerm);
  const broken =
    termDecreases(server, term, 'removes entries', 'currentTerm') ??
    removesCommitted(context, index);
  if (broken) return broken;
  if (index <= server.log.index) server.log = server.log.loggedAt(index - 1) ?? state.root;
  server.enter(term, line);
  return undefined;
}

function removesCommitted({ server }: RaftContext, index: number): TraceFault | undefined {
  if (index > server.committed) return undefined;
  const message = `${server.name} removes entry ${index}, but has committed ${server.committed}`;
  return fault('trace.committed-removed', ['index'], message);
}

/** A server commits the entries that it holds up to an index, unless its log is shorter. */
function commit({ state, server, line }: RaftContext, index: number): TraceFault | undefined {
  const held: RaftEntry[] = [];
  for (let it = server.log.loggedAt(index); it?.committedIn === 0; it = it.loggedAt(it.index - 1))
    held.push(it);
  const copyOf = (entry: RaftEntry): RaftEntry => entry.term.copies.get(entry.index)!;
  const own = held.findLast(
    (it) => (state.committedCopies.get(it.index) ?? copyOf(it)) !== copyOf(it),
  );
  if (own)
    return otherCommitFault(`${server.name} commits`, own, state.committedCopies.get(own.index)!);
  for (const entry of held) {
    entry.committedIn = line;
    copyOf(entry).committedIn ||= line;
    state.committedCopies.set(entry.index, copyOf(entry));
  }
  server.committed = Math.max(server.committed, index);
  return undefined;
}

/** A server executes the entry that it holds, so any line about that entry shows the command. */
function execute(context: RaftContext, event: RaftEventOf<'execute'>): TraceFault | undefined {
  const { state, server, line } = context;
  const { index, value } = event;
  const copy = server.log.loggedAt(index)?.term.copies.get(index);
  const broken =
    (server.executedIn > 0 ? orderFault(context, index) : undefined) ??
    differentCommandFault(server, state.valueAt(state.root, index), event) ??
    (copy && (differentCommandFault(server, copy, event) ?? otherEntryFault(context, copy)));
  if (broken) return broken;
  // The root has no entries, so this is what every server must execute at that index.
  state.recordValue(state.root, index, value, line);
  if (copy) {
    state.recordValue(state.root, index, copy.value, copy.valueIn);
    state.executedCopies.set(index, copy);
    state.committedCopies.set(index, copy);
    copy.committedIn ||= line;
  }
  server.committed = Math.max(server.committed, index);
  return server.reach(index, line);
}

/** Rejects executing an entry if another entry or command has been committed at its index. */
function otherEntryFault({ state, server }: RaftContext, copy: RaftEntry): TraceFault | undefined {
  const { index, value } = copy;
  const differs = differentCommandFault(server, state.valueAt(state.root, index), { index, value });
  if (differs) return { ...differs, path: ['index'] };
  const other = state.committedCopies.get(index);
  if (other === undefined || other === copy) return undefined;
  return otherCommitFault(`${server.name} executes`, copy, other);
}

function recover(
  { state, server, line }: RaftContext,
  { executed }: RaftEventOf<'recover'>,
): undefined {
  // With "persist" events, only a vote is known to have reached the disk.
  if (state.hasPersists) {
    [server.log, server.committed] = [state.root, 0];
    server.enter(server.lastVote, line);
  }
  // Line 0 makes its state machine unknown again.
  server.reach(executed ?? 0, executed === undefined ? 0 : line);
  server.restart(line);
}
