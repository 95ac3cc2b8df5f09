import { firstFound } from '../../../../support/collections/first-found.js';
import type { RaftEventOf } from '../event.js';
import { fault, type TraceFault } from '../rule.js';
import { recordDurableCopy } from './commitment.js';
import type { LogWrite } from './disk.js';
import { type RaftEntry, showEntry } from './entry.js';
import { unannounced } from './opt-in.js';
import type { RaftServer } from './server.js';
import type { RaftContext, RaftState } from './state.js';

/*
 * The rules for what a Raft server persists, and what survives its restart. A log is represented by
 * its last entry. A server has a `disk` only if the header announces "persist" events. Otherwise
 * every append is durable at once.
 */

/** A server's log is durable through an entry, which it may since have replaced in memory. */
export function checkPersist(
  context: RaftContext,
  { index, term }: RaftEventOf<'persist'>,
): TraceFault | undefined {
  const { state, server } = context;
  if (server.disk === undefined) return unannounced('persist');
  if (index <= state.root.index) return undefined;
  const last = term === undefined ? server.log.at(index) : state.entry(index, state.term(term));
  if (last && server.everHeld(last)) return countWrites(context, server.disk.flush(last));
  const entry = `entry ${index}${term === undefined ? '' : ` of term ${term}`}`;
  const message = `${server.name} persists ${entry}, which it has not appended`;
  return fault('trace.persist-unknown', ['index'], message);
}

/** A restarted server loads its log and term. It may have lost whatever was not durable. */
export function reloadLog(
  context: RaftContext,
  { lastIndex, lastTerm }: RaftEventOf<'recover'>,
): TraceFault | undefined {
  const { state, server, line } = context;
  const { disk, name } = server;
  const guaranteed = guaranteedLog(state, server);
  let last = guaranteed;
  if (state.hasEntries && lastIndex !== undefined && lastTerm !== undefined) {
    const reported = { index: lastIndex, term: state.term(lastTerm) };
    const entry = lastIndex === 0 ? state.root : state.entry(lastIndex, reported.term);
    const words = `${name} restarts with ${showEntry(reported)}`;
    if (!entry || !(disk?.versions ?? [server.log]).some((log) => log.has(entry)))
      return fault('trace.recovered-ahead', ['lastIndex'], `${words}, which was not in its log`);
    if (lastIndex < guaranteed.index || !entry.has(guaranteed)) {
      const message = `${words}, but its log was durable through ${showEntry(guaranteed)}`;
      return fault('trace.log-forgotten', ['lastIndex'], message);
    }
    last = entry;
  }
  if (disk === undefined) return undefined;
  server.assumedLossIn = lastIndex === undefined && last !== server.log ? line : 0;
  const survivors = disk.reopen(last);
  server.committed = Math.min(server.committed, last.commonIndex(server.log));
  if (last !== server.log) [server.log, server.logIn] = [last, line];
  server.enter(server.durableTerm, line);
  return countWrites(context, survivors);
}

/** The log that a server must still have after a crash. A snapshot is durable once it is logged. */
export function guaranteedLog(state: RaftState, { disk, log, snapshot }: RaftServer): RaftEntry {
  if (disk === undefined) return log;
  const { guaranteed } = disk;
  return guaranteed.index < snapshot ? state.committed.at(snapshot)! : guaranteed;
}

/** A copy counts if it was appended in the entry's own term, even if it is persisted later. */
function countWrites(context: RaftContext, writes: readonly LogWrite[]): TraceFault | undefined {
  return firstFound(writes, ({ log, term }) =>
    log.term === term ? recordDurableCopy(context, log) : undefined,
  );
}

/**
 * An extra hint for faults that can arise when a system writes in parallel but logs no `persist`.
 */
export function parallelWriteHint(state: RaftState, { code }: TraceFault): string {
  const servers = [...state.servers.values()];
  const mayExplain =
    code === 'trace.append-unknown'
      ? servers.some((it) => it.leads())
      : ['trace.vote-outdated', 'trace.log-forgotten'].includes(code) &&
        servers.some((it) => it.logIn > 0 && it.hasCrashedSince(it.logIn));
  return mayExplain && !state.hasPersists
    ? '; if entries are sent before they are on disk, log "persist" events too'
    : '';
}

const OWN_LOG_RULES: readonly TraceFault['code'][] = [
  'trace.append-past-gap',
  'trace.commit-past-log',
  'trace.lead-incomplete',
  'trace.log-forgotten',
  'trace.persist-unknown',
];

/** Points out when a fault may only come from assuming that a crash lost all pending writes. */
export function notingAssumedLoss(broken: TraceFault, { assumedLossIn }: RaftServer): TraceFault {
  if (assumedLossIn === 0 || !OWN_LOG_RULES.includes(broken.code)) return broken;
  const note =
    `if entries without "persist" survived the restart on line ${assumedLossIn}, add ` +
    '"lastIndex" and "lastTerm" to that line';
  return { ...broken, message: `${broken.message} (${note})` };
}
