import { firstFound } from '../../../../support/collections/first-found.js';
import { addToGroup } from '../../../../support/collections/groups.js';
import type { RaftEvent, TraceHeader } from '../event.js';
import { MAX_SERVERS } from '../header-fault.js';
import { Backlog, type EventOrder, type Halt, type Logged } from '../order.js';
import { orderedVerifier, RaftChecker } from '../raft/checker.js';
import type { RaftHistory } from '../raft/history.js';
import type { RaftServer } from '../raft/server.js';
import type { RaftState } from '../raft/state.js';
import { earlyFault, fault, type TraceFault } from '../rule.js';
import type { TraceSummary, TraceVerifier } from '../verifier.js';
import { etcdAwaits } from './awaits.js';
import { EtcdDurability } from './durability.js';
import type { EtcdEvent, EtcdLine } from './event.js';

/*
 * Lines pass through `ReadyOrder` to `EtcdChecker`, which translates them for `RaftChecker`. In an
 * etcd event, `nid` is the server, `log` is its last index, and `conf` lists its voters (two sets
 * during joint consensus). `InitState` is a start or restart, and `Replicate` is a leader's append.
 */

/** Creates a checker for an etcd-io/raft trace. */
export function etcdVerifier(header: TraceHeader, history?: RaftHistory): TraceVerifier<EtcdEvent> {
  const checker = new EtcdChecker(header, history);
  const verifier = orderedVerifier(header, checker, etcdAwaits);
  return {
    ...verifier,
    order: new ReadyOrder(verifier.order, checker),
    unchecked: [...verifier.unchecked, 'Not checked in an etcd trace: commands and executions.'],
  };
}

/**
 * etcd traces a step when it happens in memory, but the step's writes and messages only start at
 * the server's next `Ready`. Lines therefore take effect at that `Ready`, and an earlier restart
 * discards them.
 */
class ReadyOrder implements EventOrder<EtcdEvent> {
  readonly #awaitingReady = new Map<string, Logged<EtcdLine>[]>();
  readonly #backlog = new Backlog();
  /**
   * Whether the trace has `Ready` lines. They are assumed to be filtered out if a receipt or a new
   * leader comes first, and lines then take effect immediately. Undefined until this is known.
   */
  #logsReady: boolean | undefined;

  /** Restarts by line number, because a restart may only prove invalid at the end of the trace. */
  readonly #restarts = new Map<number, Logged<EtcdLine>>();

  constructor(
    readonly next: EventOrder<EtcdLine>,
    readonly checker: EtcdChecker,
  ) {}

  add({ event: traced, record }: Logged<EtcdEvent>): Halt | undefined {
    const { name, nid: server } = traced;
    if (name === 'Ready') this.#logsReady = true;
    else if (name.startsWith('Receive') || name === 'BecomeLeader') this.#logsReady ??= false;
    if (name === 'InitState') this.#takeWaiting(server);
    const logged = { event: { server, traced }, record };
    if (name === 'InitState') this.#restarts.set(record.line, logged);
    addToGroup(this.#awaitingReady, server, logged);
    const halt = this.#backlog.add(logged);
    if (halt) return halt;
    if (this.#logsReady === false) return this.#forwardAll();
    return name === 'Ready' || name === 'InitState'
      ? this.#forward(this.#takeWaiting(server))
      : undefined;
  }

  end(): Halt | undefined {
    const halt = this.#forwardAll() ?? this.next.end();
    const loss = this.checker.firstLoss;
    return halt ?? (loss && { ...this.#restarts.get(loss.line)!, fault: loss.fault });
  }

  #takeWaiting(server: string): readonly Logged<EtcdLine>[] {
    const lines = this.#awaitingReady.get(server) ?? [];
    this.#awaitingReady.delete(server);
    for (const logged of lines) this.#backlog.remove(logged);
    return lines;
  }

  #forwardAll(): Halt | undefined {
    const lines = [...this.#awaitingReady.keys()].flatMap((server) => this.#takeWaiting(server));
    return this.#forward(lines.sort((a, b) => a.record.line - b.record.line));
  }

  #forward(lines: readonly Logged<EtcdLine>[]): Halt | undefined {
    return firstFound(lines, (logged) => this.next.add(logged));
  }
}

/**
 * Derives Raft events from an etcd trace and checks them. A line whose cause has not been logged
 * yet (an early fault) may be pushed again, because its meaning is derived from the checker's
 * current state.
 */
class EtcdChecker {
  #checker: RaftChecker;
  #hasStarted = false;
  /** The servers that have taken part in an election or heard of a leader. */
  readonly #active = new Set<string>();
  /** For each server, the index just before the entries in the last request it received. */
  readonly #prevLogIndex = new Map<string, number>();
  readonly #durability = new Map<string, EtcdDurability>();
  /**
   * Stays false if received responses were filtered out. Every write is then durable immediately.
   */
  #logsReceipts = false;

  constructor(
    readonly header: TraceHeader,
    readonly history?: RaftHistory,
  ) {
    this.#checker = new RaftChecker(header);
  }

  get summary(): TraceSummary {
    return this.#checker.summary;
  }

  /** The earliest restart that lost durable entries which its server has not received again. */
  get firstLoss(): EtcdDurability['loss'] {
    const losses = [...this.#durability.values()].flatMap(({ loss }) => loss ?? []);
    return losses.sort((a, b) => a.line - b.line)[0];
  }

  push({ server: name, traced }: EtcdLine, line: number): TraceFault | undefined {
    if (!this.#active.has(name)) {
      if (isSetup(traced)) return undefined;
      const startFault = this.#activate(traced);
      if (startFault) return startFault;
    }
    return this.#check(traced, line);
  }

  #check(traced: EtcdEvent, line: number): TraceFault | undefined {
    const name = traced.nid;
    const { state } = this.#checker;
    for (const other of [...traced.conf.flat(), traced.msg?.to ?? name]) state.serverNamed(other);
    const server = state.serverNamed(name);
    if (state.servers.size > MAX_SERVERS)
      return fault('trace.servers', [], `a trace can have at most ${MAX_SERVERS} servers`);
    const durability = this.#durabilityOf(server);
    if (traced.name === 'InitState') {
      const event = durability.restart(traced.log, line);
      return 'code' in event ? event : this.#checker.push(event, line);
    }
    if (traced.name === 'ReceiveAppendEntriesRequest')
      this.#prevLogIndex.set(name, traced.msg?.index ?? 0);
    const prevLogIndex = this.#prevLogIndex.get(name) ?? 0;
    return (
      this.#pushAll(durability.observe(traced, prevLogIndex, line), line) ??
      this.#pushAll(this.#receive(traced), line) ??
      this.#pushAll(eventsOf(state, server, traced, prevLogIndex), line) ??
      this.#pushAll(this.#logsReceipts ? durability.persists() : persistAll(server), line)
    );
  }

  /** etcd responds only after writing, so a received response proves its sender's write. */
  #receive({ name, msg }: EtcdEvent): Iterable<RaftEvent> {
    if (!/^Receive.*Response$/.test(name) || msg?.from === undefined) return [];
    this.#logsReceipts = true;
    const sender = this.#checker.state.servers.get(msg.from);
    if (sender === undefined || msg.reject) return [];
    const durability = this.#durabilityOf(sender);
    durability.received(msg);
    return durability.persists();
  }

  #durabilityOf(server: RaftServer): EtcdDurability {
    if (!this.#durability.has(server.name))
      this.#durability.set(server.name, new EtcdDurability(this.#checker.state, server));
    return this.#durability.get(server.name)!;
  }

  #pushAll(events: Iterable<RaftEvent>, line: number): TraceFault | undefined {
    return firstFound(events, (event) => this.#checker.push(event, line));
  }

  /**
   * The first candidate's log is taken as every server's initial log. The trace omits its terms.
   */
  #activate({ name, nid, log }: EtcdEvent): TraceFault | undefined {
    if (!this.#hasStarted) {
      if (name !== 'BecomeCandidate')
        return earlyFault('trace.start', [], `${nid} acts before any election; ${FROM_START_HINT}`);
      this.#checker = new RaftChecker(
        { ...this.header, with: ['persist'], start: { index: log, term: 0 } },
        this.history,
      );
      this.#hasStarted = true;
    }
    const { index } = this.#checker.state.root;
    if (log > index && !name.startsWith('Send')) {
      const message = `${nid} starts with ${log} entries, but the first candidate has ${index}; `;
      return fault('trace.start', [], message + FROM_START_HINT);
    }
    this.#active.add(nid);
    return undefined;
  }
}

const FROM_START_HINT = 'the trace must cover all servers from cluster startup';

function isSetup({ name }: EtcdEvent): boolean {
  return ['InitState', 'BecomeFollower', 'ApplyConfChange', 'Ready'].includes(name);
}

function* persistAll({ name, log, disk }: RaftServer): Generator<RaftEvent> {
  if (disk!.pending.length > 0) yield { event: 'persist', server: name, index: log.index };
}

/** The Raft events that bring the checker's `raftServer` up to date with a traced line. */
function* eventsOf(
  state: RaftState,
  raftServer: RaftServer,
  traced: EtcdEvent,
  prevLogIndex: number,
): Generator<RaftEvent> {
  const { name, nid: server, msg, log } = traced;
  const { term, commit } = traced.state;
  if (traced.role === 'StateLeader') yield* leaderEvents(raftServer, traced);
  if (msg && !msg.reject) {
    if (name === 'SendRequestVoteResponse')
      yield { event: 'vote', server, term: msg.term, candidate: msg.to };
    else if (name === 'SendAppendEntriesResponse' && msg.type === 'MsgAppResp' && msg.to !== server)
      yield* acknowledged(state, raftServer, msg, prevLogIndex);
  }
  // These two events are traced partway through a log change.
  if (name === 'Replicate' || name === 'ApplyConfChange') return;
  if (Math.max(log, state.root.index) < raftServer.log.index)
    yield { event: 'remove', server, index: log + 1, currentTerm: term };
  if (commit > raftServer.committed) yield { event: 'commit', server, index: commit };
}

/**
 * A configuration change and its entry are not always traced, so both are inferred from later
 * lines.
 */
function* leaderEvents(
  raftServer: RaftServer,
  { name, nid: server, conf, log, state: { term } }: EtcdEvent,
): Generator<RaftEvent> {
  const voters = conf.filter((names) => names.length > 0);
  if (voters.length > 0 && voters.join(';') !== raftServer.voters?.join(';'))
    yield { event: 'reconfigure', server, voters };
  if (raftServer.term.name !== term || !raftServer.leads()) yield { event: 'lead', server, term };
  const next = raftServer.log.index + 1;
  if (name === 'Replicate') yield { event: 'append', server, index: next, term };
  else
    for (let index = Math.max(next, log - MAX_UNTRACED); index <= log; index++)
      yield { event: 'append', server, index, term };
}

/** If a leader's last index jumps by more than this, its log has a gap. */
const MAX_UNTRACED = 8;

/** A follower's acknowledgement shows that it has stored the leader's log through that index. */
function* acknowledged(
  state: RaftState,
  raftServer: RaftServer,
  { term: currentTerm, index: last }: NonNullable<EtcdEvent['msg']>,
  prevLogIndex: number,
): Generator<RaftEvent> {
  const leaderLog = state.term(currentTerm).leader?.log;
  const alreadyStored = Math.max(
    prevLogIndex,
    raftServer.committed,
    leaderLog ? raftServer.log.commonIndex(leaderLog) : 0,
  );
  for (let index = alreadyStored + 1; index <= last; index++) {
    const term = leaderLog?.at(index)?.term.name ?? currentTerm;
    yield { event: 'append', server: raftServer.name, index, term, currentTerm };
    // Otherwise a leader that sends acknowledgements could create an unbounded number of entries.
    if (raftServer.leads()) return;
  }
}
