import {
  type ChosenEvent,
  type ClientRequest,
  type ExecuteEvent,
  type InstallEvent,
  type SnapshotEvent,
  sameTraceValue,
  showValue,
  type TraceValue,
  type TruncateEvent,
} from '../event.js';
import { early, fault, type TraceFault } from '../rule.js';
import type { BallotRecord } from './ballot.js';
import { quorumWords } from './quorum.js';
import type { ServerRecord } from './server.js';
import type { SlotRecord } from './slot.js';
import type { TraceState } from './state.js';

/** A server learns the chosen value of a slot. A quorum must have accepted it before. */
export function checkChosen(
  state: TraceState,
  server: ServerRecord,
  event: ChosenEvent,
): TraceFault | undefined {
  const ballot = event.ballot === undefined ? undefined : state.ballot(event.ballot, ['ballot']);
  if (ballot !== undefined && 'code' in ballot) return ballot;
  const slot = state.slot(event.slot);
  if ('code' in slot) return slot;
  const candidates = slot.proposals.filter(
    (it) => sameTraceValue(it.value, event.value) && (ballot === undefined || it.ballot === ballot),
  );
  const quorum = state.voters(event.slot).accepts;
  if (candidates.some(({ accepts }) => accepts >= quorum)) return undefined;
  const words = `${server.name} takes ${showValue(event.value)} as chosen in slot ${event.slot}`;
  if (slot.chosen !== undefined && !sameTraceValue(slot.chosen.value, event.value)) {
    const message =
      `${words}, but ${showValue(slot.chosen.value)} was chosen in line ${slot.chosenIn}, ` +
      `in ballot ${slot.chosen.ballot.name}`;
    return fault('trace.chosen-differs', ['value'], message);
  }
  const where = ballot === undefined ? '' : ` in ballot ${ballot.name}`;
  return early(
    'trace.chosen-without-quorum',
    ['value'],
    `${words}${where}, but ${acceptances(state, event.slot, slot, event.value, ballot)}`,
  );
}

/** The servers that have accepted a value, in each ballot or in the given one. */
function acceptances(
  state: TraceState,
  number: number,
  slot: SlotRecord,
  value: TraceValue,
  ballot?: BallotRecord,
): string {
  const found = slot.proposals.filter(
    (it) =>
      it.accepts > 0 &&
      sameTraceValue(it.value, value) &&
      (ballot === undefined || it.ballot === ballot),
  );
  const who = found.map((it) => {
    const names = it.acceptedIn.flatMap((line, place) =>
      line > 0 ? [`${state.nameOf(place)} (line ${line})`] : [],
    );
    return `${names.join(' and ')} in ballot ${it.ballot.name}`;
  });
  const voters = state.voters(number);
  const quorum = quorumWords(voters, voters.accepts);
  return who.length === 0
    ? `no server has accepted it, and ${quorum}`
    : `only ${who.join(', and ')} accepted it, and ${quorum}`;
}

/**
 * A server executes the command of the next slot, or skips it because it has executed the same
 * request before.
 */
export function checkExecute(
  state: TraceState,
  server: ServerRecord,
  event: ExecuteEvent,
  line: number,
): TraceFault | undefined {
  const slot = state.slot(event.slot);
  if ('code' in slot) return slot;
  const broken =
    isOutOfOrder(state, server, event) ??
    isNotChosen(state, server, event, slot) ??
    isNotOnce(state, server, event, slot);
  if (broken) return broken;
  if (slot.isApplied === undefined) executedFirst(state, event, slot, line);
  server.executed = event.slot;
  server.executedIn = line;
  return undefined;
}

/**
 * The first server that executes a slot decides whether it is skipped. All others must do the same.
 */
function executedFirst(
  state: TraceState,
  { slot: number, value, skipped = false }: ExecuteEvent,
  slot: SlotRecord,
  line: number,
): void {
  slot.isApplied = !skipped;
  slot.executedIn = line;
  state.executed = number;
  if (isRequest(value) && !skipped) state.requests.add(value, number);
}

function isRequest(value: ExecuteEvent['value']): value is ClientRequest {
  return typeof value === 'object' && value !== null;
}

function isOutOfOrder(
  state: TraceState,
  server: ServerRecord,
  { slot }: ExecuteEvent,
): TraceFault | undefined {
  if (slot === server.executed + 1) return undefined;
  const came =
    server.executed < state.firstSlot
      ? 'it has executed nothing yet'
      : `it has executed through slot ${server.executed} in line ${server.executedIn}`;
  if (slot <= server.executed)
    return fault(
      'trace.executed-twice',
      ['slot'],
      `${server.name} executes slot ${slot}, but ${came}`,
    );
  const message =
    `${server.name} executes slot ${slot}, but ${came}: slot ${server.executed + 1} comes ` +
    'next';
  return fault('trace.execute-past-gap', ['slot'], message);
}

function isNotChosen(
  state: TraceState,
  server: ServerRecord,
  { slot: number, value }: ExecuteEvent,
  slot: SlotRecord,
): TraceFault | undefined {
  const words = (): string => `${server.name} executes ${showValue(value)} in slot ${number}`;
  if (slot.chosen === undefined)
    return early(
      'trace.execute-unchosen',
      ['slot'],
      `${words()}, but nothing is chosen there yet: ${acceptances(state, number, slot, value)}`,
    );
  if (sameTraceValue(slot.chosen.value, value)) return undefined;
  return fault(
    'trace.execute-differs',
    ['value'],
    `${words()}, but ${showValue(slot.chosen.value)} was chosen in line ${slot.chosenIn}`,
  );
}

function isNotOnce(
  state: TraceState,
  server: ServerRecord,
  { slot: number, value, skipped = false }: ExecuteEvent,
  slot: SlotRecord,
): TraceFault | undefined {
  const verb = skipped ? 'skips' : 'applies';
  const words = (): string => `${server.name} ${verb} ${showValue(value)} in slot ${number}`;
  if (slot.isApplied !== undefined) {
    if (slot.isApplied === !skipped) return undefined;
    const message =
      `${words()}, but it was ${slot.isApplied ? 'applied' : 'skipped'} in line ` +
      `${slot.executedIn}`;
    return fault('trace.execution-diverges', skipped ? ['skipped'] : ['slot'], message);
  }
  const before = isRequest(value) ? state.requests.slotOf(value) : undefined;
  if (!skipped && before !== undefined)
    return fault(
      'trace.request-executed-twice',
      ['value'],
      `${words()}, but it was applied in slot ${before}`,
    );
  const isOld = isRequest(value) && (before !== undefined || state.requests.isOutdated(value));
  if (!skipped || isOld) return undefined;
  return fault('trace.request-skipped', ['skipped'], `${words()}, but it was never applied`);
}

/** A server installs the state after a slot. Some server must have executed that slot. */
export function checkInstall(
  state: TraceState,
  server: ServerRecord,
  { slot }: InstallEvent,
  line: number,
): TraceFault | undefined {
  if (slot > state.executed)
    return unexecuted(state, `${server.name} installs the state after slot ${slot}`);
  if (slot <= server.executed) return undefined;
  server.executed = slot;
  server.executedIn = line;
  return undefined;
}

/** A server forgets what it has accepted through a slot. It must have executed that slot. */
export function checkSnapshot(
  server: ServerRecord,
  { slot }: SnapshotEvent,
): TraceFault | undefined {
  if (slot > server.executed) {
    const message =
      `${server.name} keeps only the state after slot ${slot}, but it has executed through ` +
      `slot ${server.executed}`;
    return fault('trace.snapshot-unexecuted', ['slot'], message);
  }
  server.snapshot = Math.max(server.snapshot, slot);
  return undefined;
}

export function checkTruncate(
  state: TraceState,
  { slot }: TruncateEvent,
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
      : `no server has executed more than slot ${state.executed}`;
  return early('trace.snapshot-unexecuted', ['slot'], `${words}, but ${who}`);
}
