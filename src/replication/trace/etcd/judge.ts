import type { TraceHeader } from '../event.js';
import type { TraceJudge } from '../judge.js';
import { Backlog, type EventOrder, type Halt, type Logged } from '../order.js';
import type { RaftHistory } from '../raft/history.js';
import { raftJudge } from '../raft/judge.js';
import { EtcdChecker, type EtcdLine } from './checker.js';
import type { EtcdEvent } from './event.js';

/** Judges a trace of etcd-io/raft as it is written. */
export function etcdJudge(header: TraceHeader, history?: RaftHistory): TraceJudge<EtcdEvent> {
  const judge = raftJudge(header, new EtcdChecker(header, history));
  return {
    ...judge,
    order: new WhenReady(judge.order),
    unchecked: [...judge.unchecked, 'Not checked in a trace of etcd: commands and executions.'],
  };
}

/**
 * etcd traces a step when it is made in memory. It is stored, and its messages leave, with the
 * server's next `Ready`. So lines count from then on, and a restart before that undoes them.
 */
class WhenReady implements EventOrder<EtcdEvent> {
  readonly #unstored = new Map<string, Logged<EtcdLine>[]>();
  readonly #backlog = new Backlog();
  /** In a trace from which `Ready` was filtered out, each line counts once a message arrives. */
  #tellsReady: boolean | undefined;

  constructor(readonly next: EventOrder<EtcdLine>) {}

  add({ event: told, record }: Logged<EtcdEvent>): Halt | undefined {
    const { name, nid: server } = told;
    if (name === 'Ready') this.#tellsReady = true;
    else if (name.startsWith('Receive') || name === 'BecomeLeader') this.#tellsReady ??= false;
    if (name === 'InitState') this.#take(server);
    const logged = { event: { server, told }, record };
    if (!this.#unstored.has(server)) this.#unstored.set(server, []);
    this.#unstored.get(server)!.push(logged);
    const halt = this.#backlog.add(logged);
    if (halt) return halt;
    if (this.#tellsReady === false) return this.#storeAll();
    return name === 'Ready' || name === 'InitState' ? this.#store(this.#take(server)) : undefined;
  }

  end(): Halt | undefined {
    return this.#storeAll() ?? this.next.end();
  }

  #take(server: string): readonly Logged<EtcdLine>[] {
    const lines = this.#unstored.get(server) ?? [];
    this.#unstored.delete(server);
    for (const logged of lines) this.#backlog.remove(logged);
    return lines;
  }

  #storeAll(): Halt | undefined {
    const lines = [...this.#unstored.keys()].flatMap((server) => this.#take(server));
    return this.#store(lines.sort((a, b) => a.record.line - b.record.line));
  }

  #store(lines: readonly Logged<EtcdLine>[]): Halt | undefined {
    for (const logged of lines) {
      const halt = this.next.add(logged);
      if (halt) return halt;
    }
    return undefined;
  }
}
