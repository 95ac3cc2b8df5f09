import {
  type ChosenEvent,
  type ClientRequest,
  type ExecuteEvent,
  type RecoverEvent,
  sameTraceValue,
  showValue,
  type TraceValue,
} from '../event.js';
import { earlyFault, fault, type TraceFault } from '../rule.js';
import { ownVoteHint } from './own-response.js';
import { quorumText } from './quorum.js';
import type { ServerRecord } from './server.js';
import type { ProposalRecord, SlotRecord } from './slot.js';
import type { PaxosContext, TraceState } from './state.js';

/*
 * The rules for learning and executing values, recovery and snapshots in a Multi-Paxos trace. An
 * `earlyFault` is one that a later line from another server could still resolve. Fields such as
 * `chosenIn` hold line numbers. `server.executed` is the last slot that a server has executed,
 * which `server.reach` sets, and `state.executed` is the highest slot that any server has executed.
 */

/** A server learns a slot's chosen value. A quorum must already have accepted that value. */
export function checkChosen(context: PaxosContext, event: ChosenEvent): TraceFault | undefined {
  const { state, server } = context;
  const ballot = event.ballot === undefined ? undefined : state.ballots.findOrAdd(event.ballot);
  if (ballot !== undefined && 'code' in ballot) return ballot;
  const slot = state.slot(event.slot);
  if ('code' in slot) return slot;
  const candidates = slot.proposing(event.value, ballot);
  if (candidates.some((it) => it.isChosen)) return undefined;
  const words = `${server.name} learns ${showValue(event.value)} for slot ${event.slot}`;
  if (slot.chosen !== undefined && !sameTraceValue(slot.chosen.value, event.value)) {
    const message = `${words}, but ${describeChoice(slot)}, in ballot ${slot.chosen.ballot.name}`;
    return fault('trace.chosen-differs', ['value'], message);
  }
  const where = ballot === undefined ? '' : ` in ballot ${ballot.name}`;
  const message = `${words}${where}, but ${describeAcceptances(state, event.slot, candidates)}`;
  const hint = ownVoteHint(state, event.slot, candidates);
  return { ...earlyFault('trace.chosen-without-quorum', ['value'], message), hint };
}

function describeChoice({ chosen, chosenIn }: SlotRecord): string {
  return `${showValue(chosen!.value)} was chosen on line ${chosenIn}`;
}

/** Which servers have accepted these proposals, and how many are needed. */
function describeAcceptances(
  state: TraceState,
  slot: number,
  all: readonly ProposalRecord[],
): string {
  const who = all.flatMap(({ accepts, acceptedIn, ballot }) => {
    const names = acceptedIn.flatMap((line, i) => (line ? `${state.names[i]} (line ${line})` : []));
    return accepts > 0 ? `${names.join(' and ')} in ballot ${ballot.name}` : [];
  });
  const voters = state.voters(slot);
  const subject = who.length === 0 ? 'no server has' : `only ${who.join(', and ')}`;
  return `${subject} accepted it, and ${quorumText(voters, voters.accepts)}`;
}

/** A server executes the next slot, or skips its request because it was already applied. */
export function checkExecute(context: PaxosContext, event: ExecuteEvent): TraceFault | undefined {
  const { state, server, line } = context;
  const slot = state.slot(event.slot);
  if ('code' in slot) return slot;
  const executing = { state, server, line, event, slot };
  const broken = orderFault(executing) ?? notChosenFault(executing) ?? checkAppliedOnce(executing);
  return broken ?? server.reach(event.slot, line);
}

interface ExecuteContext extends PaxosContext {
  readonly event: ExecuteEvent;
  readonly slot: SlotRecord;
}

function orderFault({ state, server, event }: ExecuteContext): TraceFault | undefined {
  const { name, executed, executedIn } = server;
  if (event.slot === executed + 1) return undefined;
  const done =
    executed < state.firstSlot ? 'nothing yet' : `through slot ${executed} on line ${executedIn}`;
  const message = `${name} executes slot ${event.slot}, but it has executed ${done}`;
  return event.slot <= executed
    ? fault('trace.executed-twice', ['slot'], message)
    : fault(
        'trace.execute-past-gap',
        ['slot'],
        `${message}, so slot ${executed + 1} must come next`,
      );
}

function notChosenFault({ state, server, event, slot }: ExecuteContext): TraceFault | undefined {
  if (slot.chosen && sameTraceValue(slot.chosen.value, event.value)) return undefined;
  const prefix = `${server.name} executes ${showValue(event.value)} in slot ${event.slot}, but`;
  if (slot.chosen)
    return fault('trace.execute-differs', ['value'], `${prefix} ${describeChoice(slot)}`);
  const candidates = slot.proposing(event.value);
  const votes = describeAcceptances(state, event.slot, candidates);
  const message = `${prefix} nothing is chosen there yet: ${votes}`;
  const hint = ownVoteHint(state, event.slot, candidates);
  return { ...earlyFault('trace.execute-unchosen', ['slot'], message), hint };
}

/** The first server to execute a slot determines whether it is skipped. All others must agree. */
function checkAppliedOnce({ state, line, event, slot }: ExecuteContext): TraceFault | undefined {
  const { value, skipped = false } = event;
  if (slot.isApplied === !skipped) return undefined;
  if (slot.isApplied !== undefined) {
    const message = describeConflict(
      event,
      `${skipped ? 'applied' : 'skipped'} on line ${slot.executedIn}`,
    );
    return fault('trace.execution-diverges', [skipped ? 'skipped' : 'slot'], message);
  }
  const broken = skipped ? losesRequest(state, event) : repeatsRequest(state, event);
  if (broken) return broken;
  slot.isApplied = !skipped;
  slot.executedIn = line;
  state.executed = event.slot;
  if (isRequest(value) && !skipped) state.requests.add(value, event.slot);
  return undefined;
}

function repeatsRequest({ requests }: TraceState, event: ExecuteEvent): TraceFault | undefined {
  const before = isRequest(event.value) ? requests.slotOf(event.value) : undefined;
  if (before === undefined) return undefined;
  const message = describeConflict(event, `applied in slot ${before}`);
  return fault('trace.request-executed-twice', ['value'], message);
}

function losesRequest({ requests }: TraceState, event: ExecuteEvent): TraceFault | undefined {
  if (isRequest(event.value) && requests.isOutdated(event.value)) return undefined;
  return fault('trace.request-skipped', ['skipped'], describeConflict(event, 'never applied'));
}

function describeConflict({ server, skipped, value, slot }: ExecuteEvent, what: string): string {
  const verb = skipped ? 'skips' : 'applies';
  return `${server} ${verb} ${showValue(value)} in slot ${slot}, but it was ${what}`;
}

function isRequest(value: TraceValue): value is ClientRequest {
  return typeof value === 'object' && value !== null;
}

/** A server recovers. If `executed` is given, its state machine is reset to that slot. */
export function checkRecover(
  context: PaxosContext,
  { executed }: RecoverEvent,
): TraceFault | undefined {
  const { state, server, line } = context;
  const words = `${server.name} recovers`;
  if (!server.isDown)
    return fault('trace.recovered-uncrashed', ['server'], `${words}, but it is not down`);
  server.isDown = false;
  if (executed === undefined) return undefined;
  if (executed <= server.executed)
    return server.reach(Math.max(executed, state.firstSlot - 1), line);
  const why = `it had executed through slot ${server.executed}`;
  const message = `${words} with the state after slot ${executed}, but ${why}`;
  return fault('trace.recovered-ahead', ['executed'], message);
}

/** A server installs the state after a slot. Some server must have executed that slot. */
export function checkInstall(context: PaxosContext, slot: number): TraceFault | undefined {
  const { state, server, line } = context;
  if (slot > state.executed)
    return unexecuted(state, `${server.name} installs the state after slot ${slot}`);
  return slot > server.executed ? server.reach(slot, line) : undefined;
}

/** A server discards its accepted values through a slot. It must have executed that slot. */
export function checkSnapshot(server: ServerRecord, slot: number): TraceFault | undefined {
  if (slot > server.executed) {
    const message =
      `${server.name} takes a snapshot through slot ${slot}, but it has executed only through ` +
      `slot ${server.executed}`;
    return fault('trace.snapshot-unexecuted', ['slot'], message);
  }
  server.snapshot = Math.max(server.snapshot, slot);
  return undefined;
}

export function checkTruncate(
  state: TraceState,
  slot: number,
  line: number,
): TraceFault | undefined {
  if (slot > state.executed) return unexecuted(state, `the log is truncated through slot ${slot}`);
  if (slot > state.truncated) state.truncate(slot, line);
  return undefined;
}

function unexecuted(state: TraceState, words: string): TraceFault {
  const who =
    state.executed < state.firstSlot
      ? 'no server has executed anything yet'
      : `no server has executed past slot ${state.executed}`;
  return earlyFault('trace.snapshot-unexecuted', ['slot'], `${words}, but ${who}`);
}
