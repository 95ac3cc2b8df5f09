import type { RaftEvent } from '../event.js';
import type { RaftServer } from './server.js';
import type { RaftState } from './state.js';

/** A server at one moment. Logs never change, so this needs no copy of one. */
export interface RaftStanding
  extends Readonly<Pick<RaftServer, 'log' | 'term' | 'committed' | 'executed' | 'isDown'>> {
  readonly isLeader: boolean;
  /** The index through which its log is durable. */
  readonly durable: number;
}

/** An event, and its server after it. */
export interface RaftMoment {
  readonly event: RaftEvent;
  readonly line: number;
  readonly after: RaftStanding;
}

/** At least this many of the last events are kept, and at most twice as many. */
const KEPT = 1000;

/** The last events of a trace, to be shown. */
export class RaftHistory {
  state: RaftState | undefined;
  readonly moments: RaftMoment[] = [];
  /** The servers before the first of these moments, if they had acted by then. */
  readonly before = new Map<string, RaftStanding>();
  /** The event that breaks a rule. */
  wrong: RaftMoment | undefined;
  /** Of each server, the event that could not be taken so far. */
  readonly #refused = new Map<string, RaftMoment>();
  /** The term in which each server has become leader since it last started. */
  readonly #leading = new Map<string, unknown>();

  add(state: RaftState, event: RaftEvent, line: number, isRefused: boolean): void {
    this.state = state;
    const server = state.servers.get(event.server)!;
    const { name, log, term, committed, executed, isDown, disk, snapshot } = server;
    if (event.event === 'lead' && !isRefused) this.#leading.set(name, state.term(event.term));
    if (event.event === 'recover') this.#leading.delete(name);
    const isLeader = this.#leading.get(name) === term;
    const durable = disk ? Math.max(snapshot, disk.log.commonIndex(log)) : log.index;
    const after = { log, term, committed, executed, isDown, isLeader, durable };
    const moment = { event, line, after };
    if (isRefused) this.#refused.set(name, moment);
    else this.#keep(moment);
  }

  /** The check ends at the event in this line. */
  stopAt(line: number): void {
    this.wrong = [...this.#refused.values()].findLast((it) => it.line === line);
  }

  #keep(moment: RaftMoment): void {
    this.#refused.delete(moment.event.server);
    if (this.moments.push(moment) <= 2 * KEPT) return;
    for (const { event, after } of this.moments.splice(0, KEPT))
      this.before.set(event.server, after);
  }
}
