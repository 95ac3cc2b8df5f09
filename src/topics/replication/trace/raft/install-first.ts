import type { RaftEvent } from '../event.js';
import type { EventOrder, Halt, Logged } from '../order.js';
import type { RaftState } from './state.js';

/** Maximum number of events to read ahead for an `install`. */
const LOOKAHEAD = 1000;

/**
 * Accepting a snapshot is one step, but a server may print its new commit index before `install`. A
 * line that claims entries the server lacks therefore waits for that server's next event. If that
 * event installs the entries, it is checked first. All other lines keep their order.
 */
export class InstallFirst implements EventOrder<RaftEvent> {
  readonly #waiting: Logged<RaftEvent>[] = [];

  constructor(
    readonly state: RaftState,
    readonly next: EventOrder<RaftEvent>,
  ) {}

  add(logged: Logged<RaftEvent>): Halt | undefined {
    const waiting = this.#waiting;
    if (waiting.length === 0 && !this.#claimsMissing(logged.event)) return this.next.add(logged);
    const isFull = waiting.push(logged) > LOOKAHEAD;
    const mayDecide = isFull || logged.event.server === waiting[0]!.event.server;
    return mayDecide ? this.#release(LOOKAHEAD) : undefined;
  }

  end(): Halt | undefined {
    return this.#release(0) ?? this.next.end();
  }

  #release(maxWaiting: number): Halt | undefined {
    const waiting = this.#waiting;
    while (waiting.length > 0) {
      const { event } = waiting[0]!;
      let turn = 0;
      if (isClaim(event) && this.#claimsMissing(event)) {
        const i = waiting.findIndex((it) => it.event.server === event.server && !isClaim(it.event));
        const following = waiting[i]?.event;
        if (following === undefined && waiting.length <= maxWaiting) return undefined;
        if (following?.event === 'install' && following.index >= event.index) turn = i;
      }
      const halt = this.next.add(waiting.splice(turn, 1)[0]!);
      if (halt) return halt;
    }
    return undefined;
  }

  #claimsMissing(event: RaftEvent): boolean {
    if (!isClaim(event) || !this.state.hasEntries) return false;
    const server = this.state.servers.get(event.server);
    if (server === undefined || event.index <= server.committed) return false;
    const own = server.log.at(event.index);
    return own === undefined || !this.state.committed.has(own);
  }
}

function isClaim(event: RaftEvent): event is Extract<RaftEvent, { event: 'commit' | 'snapshot' }> {
  return event.event === 'commit' || event.event === 'snapshot';
}
