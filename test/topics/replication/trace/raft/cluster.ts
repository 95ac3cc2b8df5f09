import { Random } from '../../../../../src/support/random.js';
import type { RaftEvent, TraceHeader } from '../../../../../src/topics/replication/trace/event.js';

/** Mistakes of an implementation, each with the rule that it breaks most directly. */
export const BUGS = {
  'votes for all': 'voted-twice',
  'forgets its term': 'term-decreased',
  'votes for any log': 'vote-outdated',
  'forgets an entry': 'log-forgotten',
  'needs one vote less': 'lead-without-quorum',
  'skips the entry before': 'append-mismatch',
  'cuts its log on each request': 'removed-without-conflict',
  'counts old entries': 'commit-old-term',
  'commits all it has': 'commit-differs',
  'installs old snapshots': 'snapshot-older',
  'changes voters at any time': 'reconfigured-early',
} as const;

/** Mistakes that are possible only if writes and snapshots take effect in the background. */
export const ASYNC_BUGS = {
  'counts its own unwritten copy': 'commit-without-quorum',
  'acknowledges before writing': 'commit-without-quorum',
  'loses a durable entry': 'log-forgotten',
  'lets commands overtake a snapshot': 'execute-past-gap',
} as const;

export type Bug = keyof typeof BUGS | keyof typeof ASYNC_BUGS;

export const HEADER = {
  protocol: 'raft',
  servers: ['a', 'b', 'c', 'd'],
  voters: ['a', 'b', 'c'],
} as const satisfies TraceHeader;

export const ASYNC_HEADER = { ...HEADER, with: ['persist', 'restore'] } as const;

interface Entry {
  readonly term: number;
  readonly value?: string;
  readonly voters?: readonly (readonly string[])[];
}

/**
 * Runs Raft with lost, late and repeated messages, restarts, snapshots and changes of voters. With
 * `isAsync`, disks and state machines lag behind, and the log needs `ASYNC_HEADER`.
 */
export function simulate(seed: number, bug?: Bug, isAsync = false): readonly RaftEvent[] {
  const random = new Random(seed);
  const pick = <T>(items: readonly T[]): T => random.pick(items)!;
  const world: World = { bug, events: [], network: [], peers: [] };
  const { peers, network } = world;
  peers.push(...HEADER.servers.map((name) => new (isAsync ? AsyncPeer : Peer)(name, world)));
  const actions: [number, (peer: Peer, step: number) => unknown][] = [
    [40, () => network.splice(random.below(network.length + 1), 1)[0]?.()],
    [3, () => network[0]?.()],
    [1, () => network.pop()],
    [40, (peer) => peer.replicate(pick(peers), random.below(3), random.below(3))],
    [8, (peer, step) => peer.create({ value: `x${step}` })],
    [2, (peer) => peer.campaign()],
    [2, (peer) => peer.change(pick(HEADER.servers), random.below(2) === 0)],
    [3, (peer) => peer.sendSnapshot(pick(peers))],
    [1, (peer) => peer.restart()],
  ];
  if (isAsync)
    actions.push(
      // Writes slow a cluster down, so it needs more messages between two crashes.
      [130, () => network.splice(random.below(Math.min(network.length, 4)), 1)[0]?.()],
      [100, (peer) => peer.replicate(pick(peers), random.below(3), random.below(3))],
      [12, (peer, step) => peer.create({ value: `x${step}` })],
      [8, (peer) => peer.sendSnapshot(pick(peers))],
      [25, (peer) => (peer as AsyncPeer).write(1 + random.below(3))],
      [15, (peer) => (peer as AsyncPeer).deliver()],
      [1, (peer) => (peer as AsyncPeer).crashWhileWriting(random.below(3))],
    );
  const weighted = actions.flatMap(([weight, act]) => Array.from({ length: weight }, () => act));
  peers[0]!.campaign();
  for (let step = 0; step < (isAsync ? 2000 : 700); step++) pick(weighted)(pick(peers), step);
  return world.events;
}

/** Drops one event, adds one, or changes one field. Any numbers will do for `at` and `how`. */
export function withOneChange(events: readonly RaftEvent[], at: number, how: number) {
  const event = events[at % events.length]!;
  const changes = [
    [],
    [event, events[(how >> 8) % events.length]!],
    ...HEADER.servers.map((server) => [{ ...event, server }]),
    ...Object.entries(event).flatMap(([key, it]) =>
      typeof it === 'number'
        ? [it + 1, Math.max(1, it - 1)].map((n) => [{ ...event, [key]: n }])
        : [],
    ),
  ];
  return events.toSpliced(at % events.length, 1, ...changes[how % changes.length]!);
}

interface World {
  readonly bug: Bug | undefined;
  readonly events: RaftEvent[];
  readonly network: (() => void)[];
  readonly peers: Peer[];
}

class Peer {
  term = 0;
  votedFor: Peer | undefined;
  log: Entry[] = [];
  executed = 0;
  /** The last index of its newest snapshot. After a restart, `executed` can be smaller. */
  compacted = 0;
  votes: Set<string> | undefined;
  /** Only a leader has it. */
  matched: Map<string, number> | undefined;

  constructor(
    readonly name: string,
    readonly world: World,
  ) {}

  campaign(): void {
    this.enter(this.term + 1);
    this.votes = new Set();
    const last = { lastIndex: this.log.length, lastTerm: this.log.at(-1)?.term ?? 0 };
    this.vote(this, last);
    for (const peer of this.world.peers) this.send(peer, () => peer.vote(this, last));
  }

  vote(candidate: Peer, last: { lastIndex: number; lastTerm: number }): void {
    const lead = last.lastTerm - (this.log.at(-1)?.term ?? 0) || last.lastIndex - this.log.length;
    if (lead < 0 && !this.has('votes for any log')) return;
    if ((this.votedFor ?? candidate) !== candidate && !this.has('votes for all')) return;
    this.votedFor = candidate;
    this.tell('vote', { term: this.term, candidate: candidate.name, ...last });
    this.send(candidate, () => candidate.count(this.name));
  }

  count(voter: string): void {
    const votes = this.votes?.add(voter);
    if (this.has('needs one vote less')) votes?.add('b');
    if (!votes || !this.isQuorum((name) => votes.has(name))) return;
    [this.votes, this.matched] = [undefined, new Map()];
    this.tell('lead', { term: this.term });
  }

  create(content: Omit<Entry, 'term'>): void {
    if (!this.matched) return;
    this.store(this.log.length + 1, { term: this.term, ...content });
    const { term, log } = this;
    const count = () => this.term === term && this.acknowledged(this.name, log.length);
    this.whenDurable(count, 'counts its own unwritten copy');
  }

  change(name: string, isJoint: boolean): void {
    const isPending = this.log.slice(this.executed).some((it) => it.voters);
    const isSafe = !isPending && this.log[this.executed - 1]?.term === this.term;
    if (!isSafe && !this.has('changes voters at any time')) return;
    const [old = [], next] = this.voters;
    const others = HEADER.servers.filter((it) => it !== name);
    const single = old.length === 4 ? others : HEADER.servers;
    this.create({ voters: next ? [next] : isJoint ? [old, others] : [single] });
  }

  replicate(peer: Peer, ahead: number, count: number): void {
    if (!this.matched || peer === this) return;
    const from = Math.min((this.matched.get(peer.name) ?? 0) + (ahead >> 1), this.log.length);
    const [log, commit] = [this.log.slice(0, from + 2 * count), this.executed];
    this.send(peer, () => peer.append(this, log, from, commit));
  }

  append(leader: Peer, log: readonly Entry[], from: number, commit: number): void {
    this.votes = undefined;
    const fits = this.log[from - 1]?.term === log[from - 1]?.term;
    if (from > this.log.length || (!fits && !this.has('skips the entry before'))) return;
    if (this.has('cuts its log on each request') && this.log.splice(log.length).length > 0)
      this.tell('remove', { index: log.length + 1, currentTerm: this.term });
    for (let i = from; i < log.length; i++)
      if (this.log[i]?.term !== log[i]!.term) this.store(i + 1, log[i]!);
    this.commit(Math.min(commit, (this.has('commits all it has') ? this.log : log).length));
    const { term } = this;
    const reply = () => this.send(leader, () => leader.acknowledged(this.name, log.length), term);
    this.whenDurable(reply, 'acknowledges before writing');
  }

  /** Acts once the present log is on disk, or at once if the server has the bug `_unless`. */
  whenDurable(act: () => void, _unless: Bug): void {
    act();
  }

  handOver(event: 'execute' | 'restore', fields: object): void {
    if (event === 'execute') this.tell(event, fields);
  }

  acknowledged(by: string, index: number): void {
    const matched = this.matched?.set(by, Math.max(index, this.matched.get(by) ?? 0));
    if (!matched || (this.log[index - 1]?.term !== this.term && !this.has('counts old entries')))
      return;
    if (this.isQuorum((name) => (matched.get(name) ?? 0) >= index)) this.commit(index);
  }

  sendSnapshot(peer: Peer): void {
    const log = this.log.slice(0, this.executed);
    if (!this.matched || log.length === 0) return;
    this.compacted = Math.max(this.compacted, log.length);
    this.tell('snapshot', { index: log.length });
    this.send(peer, () => peer.install(log));
  }

  install(log: readonly Entry[]): void {
    const [index, { term }] = [log.length, log.at(-1)!];
    const isOld = index <= this.executed || index < this.compacted;
    if (isOld && !this.has('installs old snapshots')) return;
    if (this.log[index - 1]?.term !== term) this.log = [...log];
    [this.executed, this.compacted, this.votes] = [index, index, undefined];
    this.tell('install', { index, term });
    this.handOver('restore', { index });
  }

  restart(): void {
    [this.votes, this.matched, this.executed] = [undefined, undefined, this.executed >> 1];
    if (this.has('forgets its term')) this.enter(0);
    if (this.has('forgets an entry')) this.log.pop();
    this.tell('crash', {});
    this.tell('recover', { executed: this.executed });
  }

  store(index: number, entry: Entry): void {
    this.log = [...this.log.slice(0, index - 1), entry];
    this.tell('append', { index, ...entry, currentTerm: this.term });
  }

  commit(index: number): void {
    if (index > this.executed) this.tell('commit', { index });
    while (this.executed < index) {
      const value = this.log[this.executed++]?.value;
      if (value) this.handOver('execute', { index: this.executed, value });
    }
  }

  send(to: Peer, arrive: () => void, term = this.term): void {
    this.world.network.push(() => {
      if (term > to.term) to.enter(term);
      if (term === to.term) arrive();
    });
  }

  enter(term: number): void {
    [this.term, this.votedFor, this.votes, this.matched] = [term, undefined, undefined, undefined];
  }

  get voters(): readonly (readonly string[])[] {
    return this.log.findLast((it) => it.voters)?.voters ?? [HEADER.voters];
  }

  isQuorum(agrees: (name: string) => boolean): boolean {
    return this.voters.every((names) => 2 * names.filter(agrees).length > names.length);
  }

  has(bug: Bug): boolean {
    return this.world.bug === bug;
  }

  tell(event: RaftEvent['event'], fields: object): void {
    this.world.events.push({ event, server: this.name, ...fields } as RaftEvent);
  }
}

/** Sends entries while it writes them, and feeds its state machine through a queue. */
class AsyncPeer extends Peer {
  disk: { log: Entry[]; term: number } = { log: [], term: 0 };
  /** Votes and snapshots are written at once, apart from the log. */
  ballot: { term: number; votedFor?: Peer | undefined } = { term: 0 };
  snapshot: Entry[] = [];
  writes: { log: Entry[]; term: number; replies: (() => void)[] }[] = [];
  deliveries: ['execute' | 'restore', object][] = [];

  write(count: number): void {
    for (const write of this.writes.splice(0, count)) {
      this.disk = write;
      this.tell('persist', { index: write.log.length, term: write.log.at(-1)!.term });
      for (const reply of write.replies) reply();
    }
  }

  deliver(): void {
    const isOvertaken = this.has('lets commands overtake a snapshot');
    const order = ([kind]: [string, object]) => Number(isOvertaken && kind === 'restore');
    for (const [event, fields] of this.deliveries.sort((a, b) => order(a) - order(b)).splice(0, 3))
      this.tell(event, fields);
  }

  /** Some writes reach the disk, but the crash comes before they are logged or acknowledged. */
  crashWhileWriting(count: number): void {
    this.disk = this.writes.slice(0, count).at(-1) ?? this.disk;
    this.restart();
  }

  override restart(): void {
    const { disk, snapshot, ballot } = this;
    const isCovered = disk.log[snapshot.length - 1]?.term === snapshot.at(-1)?.term;
    this.log = [...(isCovered ? disk.log : snapshot)];
    if (this.has('loses a durable entry')) this.log.pop();
    // A snapshot can be newer than the rest of the disk, and a term never falls behind the log.
    this.enter(Math.max(disk.term, ballot.term, this.log.at(-1)?.term ?? 0));
    if (this.term === ballot.term) this.votedFor = ballot.votedFor;
    this.disk = { log: this.log, term: this.term };
    [this.writes, this.deliveries, this.executed] = [[], [], 0];
    const last = { lastIndex: this.log.length, lastTerm: this.log.at(-1)?.term ?? 0 };
    this.tell('crash', {});
    this.tell('recover', { executed: 0, ...last });
    if (snapshot.length > 0) this.handOver('restore', { index: snapshot.length });
    this.executed = snapshot.length;
  }

  override whenDurable(act: () => void, unless: Bug): void {
    if (this.has(unless) || this.writes.length === 0) act();
    else this.writes.at(-1)!.replies.push(act);
  }

  override handOver(event: 'execute' | 'restore', fields: object): void {
    this.deliveries.push([event, fields]);
  }

  override install(log: readonly Entry[]): void {
    const before = this.log;
    super.install(log);
    if (this.log !== before) this.startWrite();
  }

  override tell(event: RaftEvent['event'], fields: object): void {
    super.tell(event, fields);
    if (event === 'append') this.startWrite();
    if (event === 'vote') this.ballot = { term: this.term, votedFor: this.votedFor };
    if (event === 'snapshot' || event === 'install')
      this.snapshot = this.log.slice(0, this.executed);
  }

  startWrite(): void {
    this.writes.push({ log: [...this.log], term: this.term, replies: [] });
  }
}
