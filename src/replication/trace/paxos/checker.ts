import { actsWhileDown, checkCrash } from '../crash.js';
import type {
  ReconfigureEvent,
  RecoverEvent,
  ReportedProposal,
  TraceEvent,
  TraceHeader,
} from '../event.js';
import { votersFault } from '../header-fault.js';
import type { TraceSummary } from '../judge.js';
import { fault, type TraceFault, unknownServer } from '../rule.js';
import {
  checkChosen,
  checkExecute,
  checkInstall,
  checkSnapshot,
  checkTruncate,
} from './execution.js';
import { checkPrepare, checkPromise, mayKnow } from './phase-one.js';
import { checkAccept, checkPropose } from './phase-two.js';
import { votersOf } from './quorum.js';
import type { ServerRecord } from './server.js';
import { beforeFirst, TraceState } from './state.js';

/** Checks the events of Multi-Paxos one by one. It must not be used after a fault that is final. */
export class TraceChecker {
  readonly #state: TraceState;
  #events = 0;
  #ballots = 0;

  /** `headerFault` must accept the header. */
  constructor(header: TraceHeader) {
    if (header.protocol === 'raft')
      throw new TypeError('TraceChecker is for Multi-Paxos; checkTrace checks a trace of Raft');
    this.#state = new TraceState(header);
  }

  /** Checks the next event, which is in this line; gives the rule that it breaks, if any. */
  push(event: TraceEvent, line: number): TraceFault | undefined {
    const broken = 'server' in event ? this.#ofServer(event, line) : this.#ofAll(event, line);
    if (broken) return broken;
    this.#events++;
    this.#ballots = this.#state.ballots.size;
    return undefined;
  }

  get summary(): TraceSummary {
    const { servers, chosen, firstSlot } = this.#state;
    return {
      firstSlot,
      servers: servers.length,
      events: this.#events,
      ballots: this.#ballots,
      chosen,
      executed: servers.map(({ name, executed }) => ({ server: name, slot: executed })),
    };
  }

  get events(): number {
    return this.#events;
  }

  /** True if a server has accepted a proposal, or can have learnt that it is chosen. */
  mayReport(name: string, { slot, ballot }: ReportedProposal): boolean {
    const state = this.#state;
    const server = state.server(name);
    const proposal = state.known(slot)?.proposals.find((it) => it.ballot.name === String(ballot));
    return server !== undefined && proposal !== undefined && mayKnow(state, server, proposal, slot);
  }

  #ofAll(event: SystemEvent, line: number): TraceFault | undefined {
    return event.event === 'truncate'
      ? checkTruncate(this.#state, event, line)
      : checkReconfigure(this.#state, event);
  }

  #ofServer(event: Exclude<TraceEvent, SystemEvent>, line: number): TraceFault | undefined {
    const server = this.#state.server(event.server);
    if (server === undefined) return unknownServer(event.server, ['server']);
    if (event.event === 'crash') return checkCrash(server, line);
    if (event.event === 'recover') return checkRecover(this.#state, server, event, line);
    if (server.isDown) return actsWhileDown(server, event.event);
    return this.#ofLiveServer(event, server, line);
  }

  #ofLiveServer(event: LiveEvent, server: ServerRecord, line: number): TraceFault | undefined {
    switch (event.event) {
      case 'prepare':
        return checkPrepare(this.#state, server, event, line);
      case 'promise':
        return checkPromise(this.#state, server, event, line);
      case 'propose':
        return checkPropose(this.#state, server, event, line);
      case 'accept':
        return checkAccept(this.#state, server, event, line);
      case 'chosen':
        return checkChosen(this.#state, server, event);
      case 'execute':
        return checkExecute(this.#state, server, event, line);
      case 'install':
        return checkInstall(this.#state, server, event, line);
      case 'snapshot':
        return checkSnapshot(server, event);
      default:
        return fault('trace.protocol', ['event'], 'this is not an event of Multi-Paxos');
    }
  }
}

/** An event of no single server. */
type SystemEvent = Extract<TraceEvent, { event: 'truncate' | 'reconfigure' }>;

type LiveEvent = Exclude<TraceEvent, SystemEvent | { event: 'crash' | 'recover' }>;

function checkRecover(
  state: TraceState,
  server: ServerRecord,
  { executed }: RecoverEvent,
  line: number,
): TraceFault | undefined {
  if (!server.isDown)
    return fault(
      'trace.recovered-uncrashed',
      ['server'],
      `${server.name} recovers, but it is not down`,
    );
  if (executed !== undefined && executed > server.executed) {
    const message =
      `${server.name} recovers with the state after slot ${executed}, but it had executed ` +
      `through slot ${server.executed}`;
    return fault('trace.recovered-ahead', ['executed'], message);
  }
  server.isDown = false;
  if (executed === undefined) return undefined;
  server.executed = Math.max(executed, state.firstSlot - 1);
  server.executedIn = line;
  return undefined;
}

/**
 * Other servers vote from a slot on. A command in a lower slot has said so, and nothing was
 * proposed yet in the slots that it concerns.
 */
function checkReconfigure(
  state: TraceState,
  { slot, command, acceptors, weights, quorum }: ReconfigureEvent,
): TraceFault | undefined {
  const names = state.servers.map(({ name }) => name);
  const voting = {
    roles: { acceptors },
    ...(weights && { weights }),
    ...(quorum === undefined ? {} : { quorum }),
  };
  const broken =
    votersFault(names, voting, ['acceptors']) ??
    notAgreed(state, slot, command) ??
    tooLate(state, slot);
  if (broken) return broken;
  state.reconfigure(slot, votersOf(names, voting));
  for (const name of acceptors) state.server(name)!.roles.isAcceptor = true;
  return undefined;
}

function notAgreed(state: TraceState, slot: number, command: number): TraceFault | undefined {
  const isSlot = command >= state.firstSlot;
  const isChosen = command <= state.truncated || state.known(command)?.chosen !== undefined;
  if (isSlot && isChosen && command < slot) return undefined;
  const message = !isSlot
    ? beforeFirst(state, command, []).message
    : command < slot
      ? `nothing is chosen yet in slot ${command}, which is to say who votes from slot ${slot} on`
      : `the command in slot ${command} cannot say who votes in slot ${slot}`;
  return fault('trace.reconfigured-unchosen', ['command'], message);
}

function tooLate(state: TraceState, slot: number): TraceFault | undefined {
  if (slot > state.proposed && slot > state.configuredFrom) return undefined;
  const message =
    slot > state.proposed
      ? `the voters from slot ${state.configuredFrom} on were already changed`
      : `others vote from slot ${slot} on, but a value was already proposed in slot ` +
        `${state.proposed}`;
  return fault('trace.reconfigured-late', ['slot'], message);
}
