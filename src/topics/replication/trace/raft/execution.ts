import { type RaftEventOf, sameTraceValue, showValue, type TraceValue } from '../event.js';
import { earlyFault, fault, type TraceFault } from '../rule.js';
import { inLine } from '../traced-server.js';
import { checkCommit } from './commitment.js';
import { reloadLog } from './durability.js';
import type { LoggedValue } from './entry.js';
import { unannounced } from './opt-in.js';
import type { RaftServer } from './server.js';
import type { RaftContext } from './state.js';

/*
 * The rules for a Raft server's state machine: execution, snapshots and restarts. A server's log is
 * represented by its last entry. Fields such as `executedIn` hold line numbers.
 */

/** A server executes an entry. It may skip entries that have no command. */
export function checkExecute(
  context: RaftContext,
  event: RaftEventOf<'execute'>,
): TraceFault | undefined {
  const { state, server, line } = context;
  const { index, value } = event;
  const broken =
    orderFault(context, index) ??
    checkCommit(context, index, 'executes') ??
    differentCommandFault(server, state.valueAt(server.log, index), event);
  if (broken) return broken;
  state.recordValue(server.log, index, value, line);
  return server.reach(index, line);
}

export function differentCommandFault(
  { name }: RaftServer,
  known: LoggedValue,
  { index, value }: { readonly index: number; readonly value?: TraceValue | undefined },
): TraceFault | undefined {
  if (value === undefined || known.value === undefined || sameTraceValue(known.value, value))
    return undefined;
  const message =
    `${name} executes ${showValue(value)} at index ${index}, but that entry is ` +
    `${showValue(known.value)} on line ${known.valueIn}`;
  return fault('trace.execute-differs', ['value'], message);
}

/** A server takes a snapshot of the state after an entry. */
export function checkSnapshot(
  context: RaftContext,
  { index }: RaftEventOf<'snapshot'>,
): TraceFault | undefined {
  const { server } = context;
  const broken = checkCommit(context, index, 'takes a snapshot through');
  if (!broken) server.snapshot = Math.max(server.snapshot, index);
  return broken;
}

/** A server accepts a snapshot. If it has the snapshot's last entry, it keeps the later ones. */
export function checkInstall(
  context: RaftContext,
  event: RaftEventOf<'install'>,
): TraceFault | undefined {
  const { state, server, line } = context;
  const { index } = event;
  if (state.hasEntries) {
    const broken = installFault(context, event);
    if (broken) return broken;
    const last = state.committed.at(index)!;
    if (!server.log.has(last)) server.store(last, line);
    server.snapshot = index;
    server.committed = Math.max(server.committed, index);
  }
  server.installed = { index, line };
  return state.hasRestores ? undefined : server.reach(index, line);
}

/** A state machine loads a snapshot that its server has taken or installed. */
export function checkRestore(
  context: RaftContext,
  { index }: RaftEventOf<'restore'>,
): TraceFault | undefined {
  const { state, server, line } = context;
  if (!state.hasRestores) return unannounced('restore');
  if (index < server.executed && !server.mayReplay) {
    const message = `${server.name} restores a snapshot through entry ${index}, but `;
    return fault('trace.snapshot-older', ['index'], message + describeProgress(server));
  }
  return checkCommit(context, index, 'restores a snapshot through') ?? server.reach(index, line);
}

/** A server restarts. Few systems can log their own crash, so no `crash` event is required. */
export function checkRecover(
  context: RaftContext,
  event: RaftEventOf<'recover'>,
): TraceFault | undefined {
  const { state, server, line } = context;
  const { executed } = event;
  const lost = reloadLog(context, event);
  if (lost) return lost;
  if (executed === undefined) server.mayReplay = true;
  else if (state.hasEntries && isUnreachable(context, executed)) {
    const message = `${server.name} recovers with the state after entry ${executed}, but `;
    return fault('trace.recovered-ahead', ['executed'], message + describeProgress(server));
  } else server.reach(executed, line);
  return server.restart(line);
}

/**
 * True if the server cannot have the state after entry `index`. Its state machine may be ahead of
 * the durable log, or start from a snapshot that it installed but never loaded.
 */
function isUnreachable({ state, server }: RaftContext, index: number): boolean {
  if (index <= server.executed || (state.hasRestores && index <= server.installed.index))
    return false;
  return index > server.log.index || state.unexecuted(server, index) !== undefined;
}

export function orderFault({ state, server }: RaftContext, index: number): TraceFault | undefined {
  const words = (): string =>
    `${server.name} executes entry ${index}, but ${describeProgress(server)}`;
  if (index <= server.executed && !server.mayReplay)
    return fault('trace.executed-twice', ['index'], words());
  const next = index > server.log.index ? undefined : state.unexecuted(server, index - 1);
  if (next === undefined) return undefined;
  const { installed } = server;
  if (state.hasRestores && next <= installed.index && installed.index < index) {
    const message =
      `${server.name} executes entry ${index} before its state machine has loaded the snapshot ` +
      `that it installed on line ${installed.line}`;
    return fault('trace.execute-past-gap', ['index'], message);
  }
  return fault('trace.execute-past-gap', ['index'], `${words()}, so entry ${next} must come next`);
}

function installFault(
  { state, server }: RaftContext,
  { index, term }: RaftEventOf<'install'>,
): TraceFault | undefined {
  const words = `${server.name} installs the state after entry ${index}`;
  const last = state.committed.at(index);
  if (last === undefined) {
    const message = `${words}, but entry ${state.committed.index + 1} is not committed`;
    return earlyFault('trace.commit-without-quorum', ['index'], message);
  }
  if (term !== undefined && term !== last.term.name) {
    const other = `the one from term ${last.term.name} was committed ${inLine(last.committedIn)}`;
    return fault('trace.commit-differs', ['term'], `${words} of term ${term}, but ${other}`);
  }
  const { snapshot, executed } = server;
  const bySnapshot = server.mayReplay || state.hasRestores;
  if (index >= (bySnapshot ? snapshot : executed)) return undefined;
  const why = bySnapshot ? `has a snapshot through entry ${snapshot}` : describeProgress(server);
  return fault('trace.snapshot-older', ['index'], `${words}, but ${why}`);
}

function describeProgress({ executed, executedIn }: RaftServer): string {
  return executed === 0
    ? 'has executed nothing'
    : `has executed through entry ${executed} ${inLine(executedIn)}`;
}
