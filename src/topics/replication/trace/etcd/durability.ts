import type { RaftEvent } from '../event.js';
import type { LogWrite } from '../raft/disk.js';
import { guaranteedLog } from '../raft/durability.js';
import { isOlder, type RaftEntry, type RaftTerm, showEntry } from '../raft/entry.js';
import type { RaftServer } from '../raft/server.js';
import type { RaftState } from '../raft/state.js';
import { fault, type TraceFault } from '../rule.js';
import type { EtcdEvent } from './event.js';

/**
 * Infers what one etcd server has made durable. The trace does not show writes, but etcd releases a
 * vote or an acknowledgement only after the write, with or without `AsyncStorageWrites`. So a
 * response that has been received proves the write, and a restart shows what else survived. Each
 * version of the log is represented by its last entry. In a merged trace, only each server's own
 * lines are in order.
 */
export class EtcdDurability {
  /** For each term, the highest received acknowledgement that has not become a `persist` yet. */
  readonly #acknowledged = new Map<RaftTerm, number>();
  /** This server's votes that have been received, each as a term and a candidate. */
  readonly #voted = new Set<string>();
  /** Merged traces only: the log versions that receipts have proven durable since the restart. */
  #proven: RaftEntry[] = [];
  /**
   * Merged traces only: a restart that is invalid unless the server receives these entries again.
   */
  loss: { log: RaftEntry; fault: TraceFault; line: number } | undefined;
  /**
   * A restart gives only the log's length, which may match several versions of the log. The oldest
   * is assumed until a line shows otherwise. This holds the other versions and the writes that
   * produced them.
   */
  #ambiguity: { assumed: RaftEntry; logs: RaftEntry[]; writes: readonly LogWrite[] } | undefined;
  #isStarting = false;

  constructor(
    readonly state: RaftState,
    readonly server: RaftServer,
  ) {}

  /** Records that a response from this server has arrived. */
  received({ type, term: name, index, to }: NonNullable<EtcdEvent['msg']>): void {
    const term = this.state.term(name);
    if (type === 'MsgVoteResp') this.#voted.add(`${name} ${to}`);
    else if (type === 'MsgAppResp')
      this.#acknowledged.set(term, Math.max(index, this.#acknowledged.get(term) ?? 0));
  }

  /** Yields the writes proven so far. In a merged trace, a receipt may precede its write. */
  *persists(): Generator<RaftEvent> {
    const disk = this.server.disk!;
    if (this.loss && this.server.log.has(this.loss.log)) this.loss = undefined;
    for (const [term, index] of this.#acknowledged) {
      const entry = term.leader?.log.at(index);
      if (entry === undefined) continue;
      yield* this.#revise((log) => log.has(entry));
      const isPending = disk.pending.some(({ log }) => log === entry);
      if (isPending || disk.log.has(entry)) this.#acknowledged.delete(term);
      if (isPending && this.state.header.order) this.#proven.push(disk.log);
      if (isPending) yield this.#persist(entry);
    }
  }

  /**
   * The `recover` event for a restart with `length` entries, or a fault if durable ones are lost.
   */
  restart(length: number, line: number): RaftEvent | TraceFault {
    const { state, server } = this;
    const { name, disk } = server;
    const guaranteed = guaranteedLog(state, server);
    const index = Math.max(length, state.root.index);
    if (index < guaranteed.index) {
      const durable = `its log was durable through ${showEntry(guaranteed)}`;
      const message = `${name} restarts with ${length} entries, but ${durable}`;
      const forgotten = fault('trace.log-forgotten', [], message);
      if (this.#proven.length === 0) return forgotten;
      // In a merged trace, the receipts may belong to a second copy that follows this restart.
      this.loss ??= { log: guaranteed, fault: forgotten, line };
      disk!.log = this.#proven.findLast((log) => log.index === index) ?? guaranteed.at(index)!;
    }
    this.#proven = [];
    const earlier = this.#ambiguity?.assumed === disk!.log ? this.#ambiguity : undefined;
    const candidates = [...disk!.versions, ...(earlier?.logs ?? [])].filter(
      (it) => it.index === index,
    );
    const [assumed = server.log.at(index) ?? server.log, ...logs] = new Set(candidates);
    const writes = [...(earlier?.writes ?? []), ...disk!.pending];
    this.#ambiguity = logs.length > 0 ? { assumed, logs, writes } : undefined;
    this.#isStarting = true;
    const last = { lastIndex: assumed.index, lastTerm: assumed.term.name };
    return { event: 'recover', server: name, ...last };
  }

  /**
   * Revises the assumed outcome of the last restart, using evidence from one of the server's lines.
   */
  *observe(traced: EtcdEvent, previous: number, line: number): Generator<RaftEvent> {
    if (this.#isStarting && traced.name === 'BecomeFollower') this.#loadVote(traced.state, line);
    if (this.#ambiguity === undefined) return;
    const { state } = this;
    const { msg, name } = traced;
    const has = (entry?: RaftEntry) => this.#revise((log) => !entry || log.has(entry));
    // Without a message that changes the log, the commit index refers to the log as it was loaded.
    if (msg === undefined) yield* has(state.committed.at(traced.state.commit));
    if (msg === undefined || msg.reject || !name.startsWith('Send')) return;
    const term = state.term(msg.term);
    if (msg.type === 'MsgVote') yield* has(state.entry(msg.index, state.term(msg.logTerm ?? 0)));
    if (msg.type === 'MsgAppResp') yield* has(term.leader?.log.at(Math.min(previous, msg.index)));
    const candidate = msg.type === 'MsgVoteResp' && state.serverNamed(msg.to).newestBefore(term);
    if (candidate) yield* this.#revise((log) => !isOlder(candidate, log));
  }

  /** Switches to another version of the loaded log if the assumed one does not fit. */
  *#revise(fits: (log: RaftEntry) => boolean): Generator<RaftEvent> {
    const { server } = this;
    const ambiguity = this.#ambiguity;
    if (ambiguity?.assumed !== server.log || fits(ambiguity.assumed)) return;
    const [assumed, ...logs] = ambiguity.logs.filter(fits);
    if (assumed === undefined) return;
    this.#ambiguity = { ...ambiguity, assumed, logs };
    server.disk!.pending.push(...ambiguity.writes.filter(({ log }) => assumed.has(log)));
    server.log = assumed;
    yield this.#persist(assumed);
  }

  #persist({ index, term }: RaftEntry): RaftEvent {
    return { event: 'persist', server: this.server.name, index, term: term.name };
  }

  /** Withdraws the votes lost in the restart, unless another server has relied on them. */
  #loadVote(loaded: EtcdEvent['state'], line: number): void {
    const { state, server } = this;
    const current = state.term(loaded.term);
    this.#isStarting = false;
    server.lastVote = state.term(0);
    for (const [term, { candidate }] of server.votes) {
      const isLost = current.isBelow(term) || (term === current && loaded.vote === '0');
      const isUsed = this.#voted.has(`${term.name} ${candidate}`) || server.leads(term);
      if (isLost && !isUsed) server.votes.delete(term);
      else server.lastVote = term;
    }
    server.enter(server.durableTerm, line);
  }
}
