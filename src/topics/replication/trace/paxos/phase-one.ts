import { firstFound } from '../../../../support/collections/first-found.js';
import { addToGroup } from '../../../../support/collections/groups.js';
import {
  type PrepareEvent,
  type PromiseEvent,
  type ReportedProposal,
  sameTraceValue,
  showValue,
} from '../event.js';
import { earlyFault, fault, type TraceFault } from '../rule.js';
import type { BallotRecord } from './ballot.js';
import { FirstEventPerSlot, type SlotSet, slotsAbove } from './coverage.js';
import { type ProposalRecord, showVote } from './slot.js';
import { beforeFirst, type PaxosContext } from './state.js';

/*
 * The rules for "prepare" and "promise" events in a Multi-Paxos trace. Each check returns the rule
 * that the event breaks, or else records the event. An `earlyFault` is one that a later line from
 * another server could still resolve.
 *
 * A `range` is the slots that an event covers: `slots`, plus `from` and above. A ballot remembers
 * the first such event in each slot, which `find(range)` looks up. A server remembers its highest
 * ballot in each slot, and `over(range)` returns the highest of those.
 */

/**
 * A proposer begins a ballot in some slots. If it has already begun that ballot in one of them, it
 * repeats its request for promises. What it has done in other slots does not matter.
 */
export function checkPrepare(context: PaxosContext, event: PrepareEvent): TraceFault | undefined {
  const { state, server, line } = context;
  const ballot = state.ballots.findOrAdd(event.ballot);
  if ('code' in ballot) return ballot;
  const range = slotsAbove(event, state.truncated);
  const preparing = { state, server, line, ballot, range };
  const isNew = ballot.startedIn.find(range) === undefined;
  const broken =
    claimBallot(context, ballot, range) ??
    (isNew
      ? (lowerBallotFault(preparing) ?? latePrepareFault(preparing))
      : reusedBallotFault(preparing));
  if (broken) return broken;
  ballot.startedIn.add(range, line);
  server.started.add(range, { ballot, line });
  return undefined;
}

interface PrepareContext extends PaxosContext {
  readonly ballot: BallotRecord;
  readonly range: SlotSet;
}

/** Gives the proposer a ballot in some slots. Fails if it belongs to another proposer there. */
export function claimBallot(
  { state, server, line }: PaxosContext,
  ballot: BallotRecord,
  range: SlotSet,
): TraceFault | undefined {
  const wrong = server.lacksRole('proposer');
  if (wrong) return wrong;
  const rival = ballot.uses.find(range, ({ id }) => id !== server.id);
  // A ballot such as `5.p1` names its owner. Otherwise `ownerId` is −1, and its first user owns it.
  const owner = ballot.ownerId < 0 ? (rival ?? server).id : ballot.ownerId;
  if (owner === server.id) return void ballot.uses.add(range, { id: owner, line });
  const other = state.names[owner];
  const whose = ballot.ownerId < 0 ? `${other} used on line ${rival?.line}` : `belongs to ${other}`;
  const message = `${server.name} uses ballot ${ballot.name}, which ${whose}`;
  return fault('trace.ballot-of-another', ['ballot'], message);
}

function lowerBallotFault({ server, ballot, range }: PrepareContext): TraceFault | undefined {
  const before = server.started.over(range);
  if (before === undefined || !ballot.isBelow(before.ballot)) return undefined;
  const message =
    `${server.name} begins ballot ${ballot.name}, but it began ballot ${before.ballot.name} on ` +
    `line ${before.line}`;
  return fault('trace.ballot-not-higher', ['ballot'], message);
}

/**
 * Rejects a "prepare" that another server has already promised without being asked. An acceptor may
 * promise more slots than it was asked for, but must have been asked for one (`isAnswer`). This can
 * only be checked if the servers' lines are in causal order (`isOrdered`).
 */
function latePrepareFault({
  state,
  server,
  ballot,
  range,
}: PrepareContext): TraceFault | undefined {
  if (!state.isOrdered) return undefined;
  for (const [id, promises] of ballot.promises) {
    const unasked = promises.find(range, ({ isAnswer }) => !isAnswer);
    if (unasked === undefined || id === server.id) continue;
    const message =
      `${server.name} begins ballot ${ballot.name}, but ${state.names[id]} already promised ` +
      `it on line ${unasked.line}`;
    return fault('trace.promise-before-prepare', ['ballot'], message);
  }
  return undefined;
}

function reusedBallotFault({
  state,
  server,
  ballot,
  range,
}: PrepareContext): TraceFault | undefined {
  if (state.areProposersStable) return undefined;
  const startedIn = ballot.startedIn.find(range, (line) => server.hasCrashedSince(line));
  if (startedIn === undefined) return undefined;
  const message =
    `${server.name} began ballot ${ballot.name} on line ${startedIn}, crashed on line ` +
    `${server.crashedIn}, and begins it again`;
  return fault('trace.ballot-reused', ['ballot'], message);
}

/** An acceptor promises to reject lower ballots, and reports what it has accepted. */
export function checkPromise(context: PaxosContext, event: PromiseEvent): TraceFault | undefined {
  const { state, server, line } = context;
  const ballot = server.lacksRole('acceptor') ?? state.ballots.findOrAdd(event.ballot);
  if ('code' in ballot) return ballot;
  const promise: PromiseContext = { ...context, ballot, reported: new Map() };
  const range = slotsAbove(event, state.truncated);
  const broken =
    firstFound(event.accepted ?? [], (report, i) => checkReport(promise, report, i)) ??
    belowPromiseFault(promise, range) ??
    firstFound([...range.slots, ...server.accepted.from(range.from)], (slot) =>
      ignoredVoteFault(promise, slot),
    );
  if (broken) return broken;
  server.promised.add(range, { ballot, line });
  if (!ballot.promises.has(server.id)) ballot.promises.set(server.id, new FirstEventPerSlot());
  const isAnswer = ballot.startedIn.find(range) !== undefined;
  ballot.promises.get(server.id)!.add(range, { line, isAnswer });
  return undefined;
}

interface PromiseContext extends PaxosContext {
  readonly ballot: BallotRecord;
  /** For each slot, the proposals that the promise reports. */
  readonly reported: Map<number, ProposalRecord[]>;
}

/**
 * Checks the promise's report number `i`, and updates `reported`. The server must have accepted
 * that proposal, unless it is chosen, in which case the server may have learned it.
 */
function checkReport(
  context: PromiseContext,
  report: ReportedProposal,
  i: number,
): TraceFault | undefined {
  const { state, server, reported } = context;
  const { slot, value } = report;
  const ballot = state.ballots.findOrAdd(report.ballot, ['accepted', i, 'ballot']);
  if ('code' in ballot) return ballot;
  if (slot < state.firstSlot) return beforeFirst(state, slot, ['accepted', i, 'slot']);
  if (slot <= state.truncated) return undefined;
  const words = () => `${server.name} reports that it accepted ${showVote(value, ballot, slot)}`;
  const accepted = state.slots.get(slot)?.find(ballot);
  if (!accepted?.mayBeKnownTo(server.id)) {
    const message = `${words()}, but it accepted nothing for that slot in that ballot`;
    return earlyFault('trace.promise-reports-unaccepted', ['accepted', i, 'ballot'], message);
  }
  if (!sameTraceValue(accepted.value, value)) {
    const line = accepted.acceptedIn[server.id] || accepted.line;
    const message = `${words()}, but it was ${showValue(accepted.value)} on line ${line}`;
    return fault('trace.promise-reports-unaccepted', ['accepted', i, 'value'], message);
  }
  addToGroup(reported, slot, accepted);
  return undefined;
}

function belowPromiseFault(context: PromiseContext, range: SlotSet): TraceFault | undefined {
  const before = context.server.promised.over(range);
  if (before === undefined || !context.ballot.isBelow(before.ballot)) return undefined;
  const how =
    `promises ballot ${context.ballot.name}, ` + `but it promised ballot ${before.ballot.name}`;
  return context.server.contradicts(before.line, 'trace.promise-not-higher', 'ballot', how);
}

/**
 * Rejects a promise if the server accepted a higher ballot in the slot, or fails to report its
 * highest vote from a lower ballot.
 *
 * A chosen proposal may be reported instead of a later vote. The proposer then adopts a value from
 * that ballot or a higher one, and every such ballot has the chosen value (P2b).
 */
function ignoredVoteFault(context: PromiseContext, slotNumber: number): TraceFault | undefined {
  const { state, server, ballot } = context;
  const { name, id } = server;
  const slot = state.slots.get(slotNumber);
  const highest = slot?.acceptedBy(id);
  if (highest !== undefined && ballot.isBelow(highest.ballot)) {
    const message =
      `${name} promises ballot ${ballot.name}, but it accepted ` +
      `${showVote(highest.value, highest.ballot, slotNumber)} on line ${highest.acceptedIn[id]}`;
    return fault('trace.promise-not-higher', ['ballot'], message);
  }
  if (context.ignoreOmissions || slotNumber <= server.snapshot) return undefined;
  const mustReport = slot?.acceptedBy(id, ballot);
  const reported = context.reported.get(slotNumber) ?? [];
  if (mustReport === undefined) return undefined;
  if (reported.some((it) => it.isChosen || !it.ballot.isBelow(mustReport.ballot))) return undefined;
  const last = reported.toSorted((a, b) => (a.ballot.isBelow(b.ballot) ? -1 : 1)).at(-1);
  const hides = last ? `reports ballot ${last.ballot.name} but not` : 'does not report';
  const vote = showVote(mustReport.value, mustReport.ballot, slotNumber);
  const how = `${hides} that it accepted ${vote}`;
  const line = mustReport.acceptedIn[id]!;
  const broken = server.contradicts(line, 'trace.promise-hides-accepted', 'accepted', how);
  // In a merged log, the votes that chose the reported proposal may still follow.
  const mayBeChosen = reported.some((it) => sameTraceValue(it.value, mustReport.value));
  return mayBeChosen ? { ...broken, isEarly: true } : broken;
}
