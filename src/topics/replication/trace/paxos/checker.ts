import type {
  ReconfigureEvent,
  ReportedProposal,
  TraceEvent,
  TraceHeader,
  WrittenEvent,
} from '../event.js';
import { votersFault } from '../header-fault.js';
import { canonicalName } from '../rank.js';
import { fault, type TraceFault, unknownServer } from '../rule.js';
import type { TraceSummary } from '../verifier.js';
import {
  checkChosen,
  checkExecute,
  checkInstall,
  checkRecover,
  checkSnapshot,
  checkTruncate,
} from './execution.js';
import { checkPrepare, checkPromise } from './phase-one.js';
import { checkPhaseTwo } from './phase-two.js';
import { votersOf } from './quorum.js';
import type { ProposalRecord } from './slot.js';
import { beforeFirst, type PaxosContext, TraceState } from './state.js';

/**
 * Checks Multi-Paxos events one at a time. If a fault has `isEarly`, the event's cause may still
 * follow, and the event may be pushed again. Do not use the checker after any other fault.
 */
export class TraceChecker {
  readonly #state: TraceState;
  #events = 0;
  #ballots = 0;

  /** `headerFault` must accept the header. */
  constructor(header: TraceHeader) {
    if (header.protocol === 'raft')
      throw new TypeError('TraceChecker is for Multi-Paxos; use checkTrace for Raft logs');
    this.#state = new TraceState(header);
  }

  /**
   * Checks the next event, and returns the rule that it breaks, if any. Lines count from 1. With
   * `ignoreOmissions`, a promise need not report what its server has accepted.
   */
  push(
    event: WrittenEvent,
    line = this.#events + 1,
    options?: { readonly ignoreOmissions?: boolean },
  ): TraceFault | undefined {
    const broken = check(this.#state, event, line, options?.ignoreOmissions);
    if (broken) return broken;
    this.#events++;
    this.#ballots = this.#state.ballots.known.size;
    return undefined;
  }

  get summary(): TraceSummary {
    const { servers, chosen, firstSlot } = this.#state;
    return {
      firstSlot,
      servers: servers.size,
      events: this.#events,
      ballots: this.#ballots,
      chosen,
      executed: [...servers.values()].map((it) => ({ server: it.name, slot: it.executed })),
    };
  }

  get events(): number {
    return this.#events;
  }

  /** True if the server accepted the proposal, or could have learned that it was chosen. */
  mayReport(name: string, report: ReportedProposal | Omit<ReportedProposal, 'value'>): boolean {
    const server = this.#state.servers.get(name);
    return server !== undefined && this.#proposal(report)?.mayBeKnownTo(server.id) === true;
  }

  /** Fills in the value of an "accept" that omits it. `push` must just have accepted the event. */
  withValue(event: WrittenEvent): TraceEvent {
    if (event.event !== 'accept' || event.value !== undefined) return event;
    return { ...event, value: this.#proposal(event)!.value };
  }

  #proposal({ slot, ballot }: Omit<ReportedProposal, 'value'>): ProposalRecord | undefined {
    const wanted = canonicalName(ballot);
    return this.#state.slots.get(slot)?.proposals.find((it) => it.ballot.name === wanted);
  }
}

function check(
  state: TraceState,
  event: WrittenEvent,
  line: number,
  ignoreOmissions = false,
): TraceFault | undefined {
  if (!('server' in event))
    return event.event === 'truncate'
      ? checkTruncate(state, event.slot, line)
      : checkReconfigure(state, event);
  const server = state.servers.get(event.server);
  if (server === undefined) return unknownServer(event.server, ['server']);
  return (
    server.actsWhileDown(event.event) ??
    checkServer({ state, server, line, ignoreOmissions }, event)
  );
}

function checkServer(context: PaxosContext, event: WrittenEvent): TraceFault | undefined {
  switch (event.event) {
    case 'prepare':
      return checkPrepare(context, event);
    case 'promise':
      return checkPromise(context, event);
    case 'propose':
    case 'accept':
      return checkPhaseTwo(context, event);
    case 'chosen':
      return checkChosen(context, event);
    case 'execute':
      return checkExecute(context, event);
    case 'crash':
      return context.server.crash(context.line);
    case 'recover':
      return checkRecover(context, event);
    case 'install':
      return checkInstall(context, event.slot);
    case 'snapshot':
      return checkSnapshot(context.server, event.slot);
    default:
      return fault('trace.protocol', ['event'], 'this is not a Multi-Paxos event');
  }
}

/**
 * The set of acceptors changes from a given slot onward. The change must be chosen in an earlier
 * slot, and nothing may have been proposed yet in the affected slots.
 */
function checkReconfigure(state: TraceState, event: ReconfigureEvent): TraceFault | undefined {
  const { slot, command, acceptors } = event;
  const voting = { ...event, roles: { acceptors } };
  const broken =
    votersFault(state.names, voting, ['acceptors']) ??
    notAgreed(state, slot, command) ??
    tooLate(state, slot);
  if (broken) return broken;
  state.configurations.unshift({ from: slot, voters: votersOf(state.names, voting) });
  for (const name of acceptors) state.servers.get(name)!.roles.acceptor = true;
  return undefined;
}

function notAgreed(state: TraceState, slot: number, command: number): TraceFault | undefined {
  const isSlot = command >= state.firstSlot;
  const isChosen = command <= state.truncated || state.slots.get(command)?.chosen !== undefined;
  if (isSlot && isChosen && command < slot) return undefined;
  const message = !isSlot
    ? beforeFirst(state, command, []).message
    : command < slot
      ? `the acceptors change at slot ${slot}, but the command in slot ${command} is not chosen yet`
      : `the command in slot ${command} cannot change the acceptors for slot ${slot}`;
  return fault('trace.reconfigured-unchosen', ['command'], message);
}

function tooLate({ proposed, configurations }: TraceState, slot: number): TraceFault | undefined {
  const { from } = configurations[0]!;
  if (slot > proposed && slot > from) return undefined;
  const message =
    slot > proposed
      ? `the acceptors have already been changed at slot ${from}`
      : `the acceptors change at slot ${slot}, but a value was already proposed in slot ` +
        `${proposed}`;
  return fault('trace.reconfigured-late', ['slot'], message);
}
