import {
  type PrepareEvent,
  type PromiseEvent,
  type ReportedProposal,
  type SlotRange,
  sameTraceValue,
  showValue,
} from '../event.js';
import { early, fault, type TraceFault } from '../rule.js';
import type { BallotRecord } from './ballot.js';
import { beyond, Coverage, openFrom } from './range.js';
import type { ServerRecord } from './server.js';
import type { ProposalRecord } from './slot.js';
import { beforeFirst, type TraceState } from './state.js';

/** A proposer begins a ballot, or repeats its request for promises. */
export function checkPrepare(
  state: TraceState,
  server: ServerRecord,
  event: PrepareEvent,
  line: number,
): TraceFault | undefined {
  const ballot = state.ballot(event.ballot, ['ballot']);
  if ('code' in ballot) return ballot;
  const begin =
    ballot.begunIn === 0 ? begins(state, server, ballot) : beginsAgain(state, server, ballot);
  const broken = claimBallot(state, server, ballot, line) ?? begin;
  if (broken) return broken;
  if (ballot.begunIn > 0) return undefined;
  ballot.begunIn = line;
  server.begun = ballot;
  return undefined;
}

/**
 * Gives a ballot without an owner to the server. It must not belong to another one, and the server
 * must be a proposer.
 */
export function claimBallot(
  state: TraceState,
  server: ServerRecord,
  ballot: BallotRecord,
  line: number,
): TraceFault | undefined {
  if (!server.roles.isProposer) return wrongRole(server, 'proposer');
  ballot.owner ??= server.place;
  ballot.usedIn ||= line;
  if (ballot.owner === server.place) return undefined;
  return fault(
    'trace.ballot-of-another',
    ['ballot'],
    `${server.name} uses ballot ${ballot.name} of ${state.nameOf(ballot.owner)}`,
  );
}

export function wrongRole(server: ServerRecord, role: 'proposer' | 'acceptor'): TraceFault {
  const message = `${server.name} acts as ${role}, but the header does not call it one`;
  return fault('trace.wrong-role', ['server'], message);
}

function begins(
  state: TraceState,
  server: ServerRecord,
  ballot: BallotRecord,
): TraceFault | undefined {
  const { begun } = server;
  if (begun !== undefined && ballot.isBelow(begun)) {
    const message =
      `${server.name} begins ballot ${ballot.name}, but it has begun ballot ${begun.name} ` +
      `in line ${begun.begunIn}`;
    return fault('trace.ballot-not-higher', ['ballot'], message);
  }
  if (!state.isOrdered) return undefined;
  for (const [other, { line }] of ballot.promises) {
    if (other === server.place) continue;
    const message =
      `${server.name} begins ballot ${ballot.name} only here, but ${state.nameOf(other)} ` +
      `promised it in line ${line}`;
    return fault('trace.promise-before-prepare', ['ballot'], message);
  }
  return undefined;
}

function beginsAgain(
  state: TraceState,
  server: ServerRecord,
  ballot: BallotRecord,
): TraceFault | undefined {
  if (state.areProposersStable || !server.hasCrashedSince(ballot.begunIn)) return undefined;
  const message =
    `${server.name} began ballot ${ballot.name} in line ${ballot.begunIn}, crashed in line ` +
    `${server.crashedIn}, and begins it again`;
  return fault('trace.ballot-reused', ['ballot'], message);
}

/** An acceptor promises to accept no lower ballot any more, and reports what it has accepted. */
export function checkPromise(
  state: TraceState,
  server: ServerRecord,
  event: PromiseEvent,
  line: number,
): TraceFault | undefined {
  if (!server.roles.isAcceptor) return wrongRole(server, 'acceptor');
  const ballot = state.ballot(event.ballot, ['ballot']);
  if ('code' in ballot) return ballot;
  const reports = new Reports(state, server, ballot);
  for (const [i, report] of (event.accepted ?? []).entries()) {
    const broken = reports.add(report, i);
    if (broken) return broken;
  }
  const range = beyond(event, state.truncated);
  const broken = lowers(server, range, ballot) ?? reports.missing(range);
  if (broken) return broken;
  server.promised.add(range, { ballot, line });
  const coverage = ballot.promises.get(server.place) ?? new Coverage(line);
  ballot.promises.set(server.place, coverage);
  coverage.add(range);
  return undefined;
}

function lowers(
  server: ServerRecord,
  range: SlotRange,
  ballot: BallotRecord,
): TraceFault | undefined {
  const before = server.promised.over(range);
  if (before === undefined || !ballot.isBelow(before.ballot)) return undefined;
  const isForgotten = server.hasCrashedSince(before.line);
  const crash = isForgotten ? `, before it crashed in line ${server.crashedIn}` : '';
  const message =
    `${server.name} promises ballot ${ballot.name}, but it promised ballot ` +
    `${before.ballot.name} in line ${before.line}${crash}`;
  return fault(
    isForgotten ? 'trace.promise-forgotten' : 'trace.promise-not-higher',
    ['ballot'],
    message,
  );
}

/** Whether a server has accepted a proposal, or can have learnt that it is chosen. */
export function mayKnow(
  state: TraceState,
  server: ServerRecord,
  proposal: ProposalRecord,
  slot: number,
): boolean {
  return proposal.isAcceptedBy(server.place) || proposal.accepts >= state.voters(slot).accepts;
}

/** Compares what a promise reports with what its server has accepted. */
class Reports {
  readonly #highest = new Map<number, BallotRecord>();

  constructor(
    readonly state: TraceState,
    readonly server: ServerRecord,
    readonly ballot: BallotRecord,
  ) {}

  add({ slot, ballot: name, value }: ReportedProposal, i: number): TraceFault | undefined {
    const ballot = this.state.ballot(name, ['accepted', i, 'ballot']);
    if ('code' in ballot) return ballot;
    if (slot < this.state.firstSlot) return beforeFirst(this.state, slot, ['accepted', i, 'slot']);
    if (slot <= this.state.truncated) return undefined;
    const accepted = this.state.known(slot)?.find(ballot);
    if (accepted === undefined || !mayKnow(this.state, this.server, accepted, slot)) {
      const message =
        `${this.server.name} reports that it accepted ${showValue(value)} in ballot ` +
        `${ballot.name} in slot ${slot}, but it did not accept anything in that ballot ` +
        'there';
      return early('trace.promise-reports-unaccepted', ['accepted', i, 'ballot'], message);
    }
    if (!sameTraceValue(accepted.value, value)) {
      const line = accepted.acceptedIn[this.server.place] || accepted.line;
      const message =
        `${this.server.name} reports that it accepted ${showValue(value)} in ballot ` +
        `${ballot.name} in slot ${slot}, but it was ${showValue(accepted.value)} in line ` +
        `${line}`;
      return fault('trace.promise-reports-unaccepted', ['accepted', i, 'value'], message);
    }
    const known = this.#highest.get(slot);
    if (known?.isBelow(ballot) !== false) this.#highest.set(slot, ballot);
    return undefined;
  }

  /**
   * Finds a slot in which the server has accepted a higher ballot, or whose highest accepted
   * proposal is not reported.
   */
  missing(range: SlotRange): TraceFault | undefined {
    for (const slot of range.slots ?? []) {
      const broken = this.#at(slot);
      if (broken) return broken;
    }
    const from = openFrom(range);
    if (from === Number.POSITIVE_INFINITY) return undefined;
    for (const slot of this.server.accepted.from(from)) {
      const broken = this.#at(slot);
      if (broken) return broken;
    }
    return undefined;
  }

  #at(slot: number): TraceFault | undefined {
    const { server, ballot } = this;
    const highest = this.state.known(slot)?.acceptedBy(server.place);
    if (highest === undefined) return undefined;
    const reported = this.#highest.get(slot);
    const line = highest.acceptedIn[server.place]!;
    const was =
      `${showValue(highest.value)} in ballot ${highest.ballot.name} in slot ${slot} in ` +
      `line ${line}`;
    if (ballot.isBelow(highest.ballot))
      return fault(
        'trace.promise-not-higher',
        ['ballot'],
        `${server.name} promises ballot ${ballot.name}, but it accepted ${was}`,
      );
    if (slot <= server.snapshot) return undefined;
    const due = this.state.known(slot)?.acceptedBy(server.place, ballot);
    if (due === undefined || (reported !== undefined && !reported.isBelow(due.ballot)))
      return undefined;
    return this.#hidden(
      slot,
      due.acceptedIn[server.place]!,
      `${showValue(due.value)} in ballot ${due.ballot.name} in slot ${slot}`,
    );
  }

  #hidden(slot: number, line: number, what: string): TraceFault {
    const { server } = this;
    const isForgotten = server.hasCrashedSince(line);
    const instead = this.#highest.get(slot);
    const how =
      instead === undefined ? 'does not report' : `reports ballot ${instead.name}, and not`;
    const crash = isForgotten ? `, before it crashed in line ${server.crashedIn}` : '';
    const code = isForgotten ? 'trace.accepted-forgotten' : 'trace.promise-hides-accepted';
    return fault(
      code,
      ['accepted'],
      `${server.name} ${how} that it accepted ${what} in line ${line}${crash}`,
    );
  }
}
