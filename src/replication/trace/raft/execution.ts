import { type RaftEventOf, sameTraceValue, showValue } from '../event.js';
import { early, fault, type TraceFault } from '../rule.js';
import { inLine } from '../traced-server.js';
import { checkCommit } from './commitment.js';
import type { RaftServer } from './server.js';
import type { RaftContext } from './state.js';

/** A server executes an entry. It may pass over entries that have no command. */
export function checkExecute(
  at: RaftContext,
  { index, value }: RaftEventOf<'execute'>,
): TraceFault | undefined {
  const { state, server, line } = at;
  const broken = isOutOfOrder(at, index) ?? checkCommit(at, index, 'executes');
  if (broken) return broken;
  const known = state.valueAt(server.log, index);
  if (value !== undefined && known.value !== undefined && !sameTraceValue(known.value, value)) {
    const message =
      `${server.name} executes ${showValue(value)} at index ${index}, but that entry is ` +
      `${showValue(known.value)} in line ${known.valueIn}`;
    return fault('trace.execute-differs', ['value'], message);
  }
  if (known.value === undefined) state.tell(server.log, index, value, line);
  return server.reach(index, line);
}

/** A server keeps the state after an entry. */
export function checkSnapshot(
  at: RaftContext,
  { index }: RaftEventOf<'snapshot'>,
): TraceFault | undefined {
  const { server } = at;
  const broken = checkCommit(at, index, 'takes a snapshot through');
  if (!broken) server.snapshot = Math.max(server.snapshot, index);
  return broken;
}

/** A server takes over the state after an entry. If it has that entry, it keeps the later ones. */
export function checkInstall(
  at: RaftContext,
  event: RaftEventOf<'install'>,
): TraceFault | undefined {
  const { state, server, line } = at;
  const { index } = event;
  if (state.hasEntries) {
    const broken = mayNotInstall(at, event);
    if (broken) return broken;
    const last = state.committed.at(index)!;
    if (!server.log.has(last)) server.store(last, line);
    server.snapshot = index;
    server.committed = Math.max(server.committed, index);
  }
  return server.reach(index, line);
}

/** A server starts again. Few systems can log their crash, so none is needed before it. */
export function checkRecover(
  { state, server, line }: RaftContext,
  { executed }: RaftEventOf<'recover'>,
): TraceFault | undefined {
  if (executed === undefined) server.mayReplay = true;
  else if (
    state.hasEntries &&
    (executed > server.log.index || state.unexecuted(server, executed))
  ) {
    const message = `${server.name} recovers with the state after entry ${executed}, but `;
    return fault('trace.recovered-ahead', ['executed'], message + progress(server));
  } else server.reach(executed, line);
  if (!server.isDown) server.crashedIn = line;
  server.isDown = false;
  return undefined;
}

function isOutOfOrder({ state, server }: RaftContext, index: number): TraceFault | undefined {
  const words = (): string => `${server.name} executes entry ${index}, but ${progress(server)}`;
  if (index <= server.executed && !server.mayReplay)
    return fault('trace.executed-twice', ['index'], words());
  const next = index > server.log.index ? undefined : state.unexecuted(server, index - 1);
  if (next === undefined) return undefined;
  return fault('trace.execute-past-gap', ['index'], `${words()}: entry ${next} comes next`);
}

function mayNotInstall(
  { state, server }: RaftContext,
  { index, term }: RaftEventOf<'install'>,
): TraceFault | undefined {
  const words = `${server.name} installs the state after entry ${index}`;
  const last = state.committed.at(index);
  if (last === undefined) {
    const message = `${words}, but entry ${state.committed.index + 1} is not committed`;
    return early('trace.commit-without-quorum', ['index'], message);
  }
  if (term !== undefined && term !== last.term.name) {
    const other = `that of term ${last.term.name} was committed ${inLine(last.committedIn)}`;
    return fault('trace.commit-differs', ['term'], `${words} of term ${term}, but ${other}`);
  }
  const { mayReplay, snapshot, executed } = server;
  if (index >= (mayReplay ? snapshot : executed)) return undefined;
  const why = mayReplay ? `has a snapshot through entry ${snapshot}` : progress(server);
  return fault('trace.snapshot-older', ['index'], `${words}, but ${why}`);
}

function progress({ executed, executedIn }: RaftServer): string {
  return executed === 0
    ? 'has executed nothing'
    : `has executed through entry ${executed} ${inLine(executedIn)}`;
}
