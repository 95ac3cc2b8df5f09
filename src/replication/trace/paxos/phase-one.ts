import {
  type PrepareEvent,
  type PromiseEvent,
  type ReportedProposal,
  type SlotRange,
  sameTraceValue,
  showValue,
} from '../event.js';
import { early, fault, type TraceFault } from '../rule.js';
import { type BallotRecord, Coverage, type PromisedSlots } from './ballot.js';
import { showVote } from './slot.js';
import { beforeFirst, type PaxosContext } from './state.js';

/** A proposer begins a ballot, or repeats its request for promises. */
export function checkPrepare(at: PaxosContext, event: PrepareEvent): TraceFault | undefined {
  const ballot = at.state.ballots.find(event.ballot);
  if ('code' in ballot) return ballot;
  const isNew = ballot.begunIn === 0;
  const broken = claimBallot(at, ballot) ?? (isNew ? beginsLate(at, ballot) : reuses(at, ballot));
  if (broken || !isNew) return broken;
  ballot.begunIn = at.line;
  at.server.begun = ballot;
  return undefined;
}

/** Assigns an unowned ballot to the proposer. Fails if the ballot belongs to another proposer. */
export function claimBallot(at: PaxosContext, ballot: BallotRecord): TraceFault | undefined {
  const { state, server, line } = at;
  const wrong = server.lacksRole('proposer');
  if (wrong) return wrong;
  ballot.owner ??= server.place;
  ballot.usedIn ||= line;
  if (ballot.owner === server.place) return undefined;
  const owner = state.names[ballot.owner];
  const message = `${server.name} uses ballot ${ballot.name}, which belongs to ${owner}`;
  return fault('trace.ballot-of-another', ['ballot'], message);
}

function beginsLate({ state, server }: PaxosContext, ballot: BallotRecord): TraceFault | undefined {
  const { begun } = server;
  const words = `${server.name} begins ballot ${ballot.name}`;
  if (begun !== undefined && ballot.isBelow(begun)) {
    const message = `${words}, but it began ballot ${begun.name} on line ${begun.begunIn}`;
    return fault('trace.ballot-not-higher', ['ballot'], message);
  }
  const answer = [...ballot.promises].find(([place]) => place !== server.place);
  if (answer === undefined || !state.isOrdered) return undefined;
  const [other, { line }] = answer;
  const message = `${words}, but ${state.names[other]} already promised it on line ${line}`;
  return fault('trace.promise-before-prepare', ['ballot'], message);
}

function reuses({ state, server }: PaxosContext, ballot: BallotRecord): TraceFault | undefined {
  if (state.areProposersStable || !server.hasCrashedSince(ballot.begunIn)) return undefined;
  const message =
    `${server.name} began ballot ${ballot.name} on line ${ballot.begunIn}, crashed on line ` +
    `${server.crashedIn}, and begins it again`;
  return fault('trace.ballot-reused', ['ballot'], message);
}

/** An acceptor promises to reject lower ballots, and reports what it has accepted. */
export function checkPromise(at: PaxosContext, event: PromiseEvent): TraceFault | undefined {
  const { state, server, line } = at;
  const ballot = server.lacksRole('acceptor') ?? state.ballots.find(event.ballot);
  if ('code' in ballot) return ballot;
  const promise: Promising = { state, server, line, ballot, reported: new Map() };
  for (const [i, report] of (event.accepted ?? []).entries()) {
    const broken = checkReport(promise, report, i);
    if (broken) return broken;
  }
  const range = beyond(event, state.truncated);
  const lower = isBelowPromise(promise, range);
  if (lower) return lower;
  for (const slot of [...range.slots, ...server.accepted.from(range.from)]) {
    const broken = ignoresVote(promise, slot);
    if (broken) return broken;
  }
  server.promised.add(range, { ballot, line });
  if (!ballot.promises.has(server.place)) ballot.promises.set(server.place, new Coverage(line));
  ballot.promises.get(server.place)!.add(range);
  return undefined;
}

interface Promising extends PaxosContext {
  readonly ballot: BallotRecord;
  /** For each slot, the highest ballot that the promise reports. */
  readonly reported: Map<number, BallotRecord>;
}

/** The part of a slot range above `through`. */
function beyond({ slots, from }: SlotRange, through: number): PromisedSlots {
  return {
    slots: slots?.filter((slot) => slot > through) ?? [],
    from: Math.max(from ?? (slots ? Number.POSITIVE_INFINITY : 0), through + 1),
  };
}

function checkReport(at: Promising, report: ReportedProposal, i: number): TraceFault | undefined {
  const { state, server, reported } = at;
  const { slot, value } = report;
  const ballot = state.ballots.find(report.ballot, ['accepted', i, 'ballot']);
  if ('code' in ballot) return ballot;
  if (slot < state.firstSlot) return beforeFirst(state, slot, ['accepted', i, 'slot']);
  if (slot <= state.truncated) return undefined;
  const words = () => `${server.name} reports that it accepted ${showVote(value, ballot, slot)}`;
  const accepted = state.slots.get(slot)?.find(ballot);
  if (!accepted?.mayBeKnownTo(server.place)) {
    const message = `${words()}, but it accepted nothing for that slot in that ballot`;
    return early('trace.promise-reports-unaccepted', ['accepted', i, 'ballot'], message);
  }
  if (!sameTraceValue(accepted.value, value)) {
    const line = accepted.acceptedIn[server.place] || accepted.line;
    const message = `${words()}, but it was ${showValue(accepted.value)} on line ${line}`;
    return fault('trace.promise-reports-unaccepted', ['accepted', i, 'value'], message);
  }
  if (reported.get(slot)?.isBelow(ballot) ?? true) reported.set(slot, ballot);
  return undefined;
}

function isBelowPromise(at: Promising, range: PromisedSlots): TraceFault | undefined {
  const before = at.server.promised.over(range);
  if (before === undefined || !at.ballot.isBelow(before.ballot)) return undefined;
  const how = `promises ballot ${at.ballot.name}, but it promised ballot ${before.ballot.name}`;
  return at.server.contradicts(before.line, 'trace.promise-not-higher', 'ballot', how);
}

/**
 * Rejects a promise if the server accepted a higher ballot in the slot, or fails to report its
 * highest vote from a lower ballot.
 */
function ignoresVote(at: Promising, number: number): TraceFault | undefined {
  const { state, server, ballot } = at;
  const { name, place } = server;
  const slot = state.slots.get(number);
  const highest = slot?.acceptedBy(place);
  if (highest !== undefined && ballot.isBelow(highest.ballot)) {
    const message =
      `${name} promises ballot ${ballot.name}, but it accepted ` +
      `${showVote(highest.value, highest.ballot, number)} on line ${highest.acceptedIn[place]}`;
    return fault('trace.promise-not-higher', ['ballot'], message);
  }
  const due = number > server.snapshot ? slot?.acceptedBy(place, ballot) : undefined;
  const reported = at.reported.get(number);
  if (due === undefined || (reported && !reported.isBelow(due.ballot))) return undefined;
  const hides = reported ? `reports ballot ${reported.name} but not` : 'does not report';
  const how = `${hides} that it accepted ${showVote(due.value, due.ballot, number)}`;
  const line = due.acceptedIn[place]!;
  return server.contradicts(line, 'trace.promise-hides-accepted', 'accepted', how);
}
