import type { RaftEvent } from '../event.js';
import type { RaftServer } from './server.js';
import type { RaftState } from './state.js';

/** A server's state at one moment. Logs are immutable, so the log is not copied. */
export interface RaftServerState
  extends Readonly<Pick<RaftServer, 'log' | 'term' | 'committed' | 'executed' | 'isDown'>> {
  readonly isLeader: boolean;
  /** The index through which its log is durable. */
  readonly durable: number;
}

/** An event, and its server's state afterwards. */
export interface RaftMoment {
  readonly event: RaftEvent;
  readonly line: number;
  readonly after: RaftServerState;
}

/** The history keeps at least this many recent events, and at most twice as many. */
const MIN_KEPT = 1000;

/** The most recent events in a trace, kept for display. */
export class RaftHistory {
  state: RaftState | undefined;
  readonly moments: RaftMoment[] = [];
  /** The state of each server that acted before the first of these moments. */
  readonly before = new Map<string, RaftServerState>();
  /** The event that breaks a rule. */
  violation: RaftMoment | undefined;
  /** Each server's rejected event, if it has not been accepted on a retry. */
  readonly #rejected = new Map<string, RaftMoment>();
  /** The term in which each server has become leader since it last started. */
  readonly #leading = new Map<string, unknown>();

  add(state: RaftState, event: RaftEvent, line: number, isRejected: boolean): void {
    this.state = state;
    const server = state.servers.get(event.server)!;
    const { name, log, term, committed, executed, isDown, disk, snapshot } = server;
    if (event.event === 'lead' && !isRejected) this.#leading.set(name, state.term(event.term));
    if (event.event === 'recover') this.#leading.delete(name);
    const isLeader = this.#leading.get(name) === term;
    const durable = disk ? Math.max(snapshot, disk.log.commonIndex(log)) : log.index;
    const after = { log, term, committed, executed, isDown, isLeader, durable };
    const moment = { event, line, after };
    if (isRejected) this.#rejected.set(name, moment);
    else this.#keep(moment);
  }

  /** Records that the check stopped at the event on this line. */
  stopAt(line: number): void {
    this.violation = [...this.#rejected.values()].findLast((it) => it.line === line);
  }

  #keep(moment: RaftMoment): void {
    this.#rejected.delete(moment.event.server);
    if (this.moments.push(moment) <= 2 * MIN_KEPT) return;
    for (const { event, after } of this.moments.splice(0, MIN_KEPT))
      this.before.set(event.server, after);
  }
}
