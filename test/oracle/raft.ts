import type { RaftEvent, RaftEventOf } from '../../src/topics/replication/trace/event.js';

type Voters = readonly (readonly string[])[];
type Log = readonly Entry[];

interface Entry {
  readonly index: number;
  readonly term: number;
  readonly prefix: Log;
  readonly value: unknown;
  readonly voters: Voters | undefined;
}

/**
 * The rules of Raft with whole logs and plain searches, for traces whose terms are numbers and
 * that leave out no optional field. Gives the first event that breaks a rule, and the rule. With
 * `isAsync`, the trace has `persist` and `restore` events.
 */
export function firstBrokenRule(
  voters: readonly string[],
  events: readonly RaftEvent[],
  isAsync = false,
) {
  const judge = new Judge([voters], isAsync);
  for (const [index, event] of events.entries()) {
    try {
      judge.take(event);
    } catch (rule) {
      if (typeof rule !== 'string') throw rule;
      return { index, code: `trace.${rule}` };
    }
  }
  return undefined;
}

function need(condition: unknown, rule: string): asserts condition {
  if (!condition) throw rule;
}

const isQuorum = (voters: Voters, names: readonly string[]): boolean =>
  voters.every((set) => 2 * set.filter((it) => names.includes(it)).length > set.length);

/** Orders the ends of logs. */
const age = ({ term = 0, index = 0 } = {}): number => term * 1e6 + index;

class Server {
  term = 0;
  log: Log = [];
  readonly had: Entry[] = [];
  readonly votes: string[] = [];
  committed = 0;
  executed = 0;
  isDown = false;
  disk: Log = [];
  diskTerm = 0;
  /** The log after each change that is not durable yet, and the term of the change. */
  writes: { log: Log; term: number }[] = [];
  snapshot = 0;
  installed = 0;

  constructor(readonly name: string) {}

  enter(term: unknown): void {
    need(Number(term) >= this.term, 'term-decreased');
    this.term = Number(term);
  }

  change(log: Log): void {
    this.log = log;
    this.writes.push({ log, term: this.term });
  }

  hasCommandThrough(index: number): boolean {
    return this.log.slice(this.executed, index).some((it) => it.value !== undefined);
  }
}

class Judge {
  readonly servers: Server[] = [];
  readonly entries: Entry[] = [];
  readonly leaders: { server: Server; log: Log; copies: [string, number][] }[] = [];
  readonly committed: { entry: Entry; by: number }[] = [];

  constructor(
    readonly first: Voters,
    readonly isAsync: boolean,
  ) {}

  take(event: RaftEvent): void {
    const own = this.server(event.server);
    if (event.event !== 'recover')
      need(!own.isDown, event.event === 'crash' ? 'crashed-twice' : 'crashed-acts');
    own.isDown = event.event === 'crash';
    if (event.event === 'crash' || event.event === 'reconfigure') return;
    this[event.event](own, event as never);
  }

  vote(own: Server, { term, candidate, lastIndex = 0, lastTerm }: RaftEventOf<'vote'>): void {
    own.enter(term);
    if (own.votes[own.term] === candidate) return;
    need(own.votes[own.term] === undefined, 'voted-twice');
    const claimed = age({ term: Number(lastTerm), index: lastIndex });
    const had = this.server(candidate).had.filter((it) => it.term < own.term);
    if (candidate === own.name) need(claimed === age(own.log.at(-1)), 'log-forgotten');
    else
      need(
        age(own.log.at(-1)) <= claimed && claimed <= Math.max(0, ...had.map(age)),
        'vote-outdated',
      );
    own.votes[own.term] = candidate;
  }

  lead(own: Server, event: RaftEventOf<'lead'>): void {
    const term = Number(event.term);
    if (this.leaders[term]?.server === own) return;
    own.enter(term);
    own.votes[term] ??= own.name;
    need(own.votes[term] === own.name, 'voted-twice');
    need(
      this.agree(own.log, (it) => it.votes[term] === own.name),
      'lead-without-quorum',
    );
    need(!this.leaders[term], 'two-leaders');
    need(
      this.committed.every(({ entry, by }) => by > term || own.log.includes(entry)),
      'lead-incomplete',
    );
    this.leaders[term] = { server: own, log: own.log, copies: [] };
  }

  append(own: Server, event: RaftEventOf<'append'>): void {
    const { index, term, value } = event;
    own.enter(event.currentTerm);
    need(Number(term) <= own.term, 'term-decreased');
    need(index <= own.log.length + 1, 'append-past-gap');
    const entry =
      this.entries.find((it) => it.index === index && it.term === term) ?? this.create(own, event);
    need(!value || !entry.value || value === entry.value, 'two-values-in-entry');
    if (!own.log.includes(entry)) {
      need(
        entry.prefix.every((it, i) => own.log[i] === it),
        'append-mismatch',
      );
      this.mayRemove(own, event);
      own.change([...own.log.slice(0, index - 1), entry]);
      own.had.push(entry);
    }
    if (term !== own.term) return;
    const leader = this.leaders[term]!;
    if (leader.server === own && own.log.length > leader.log.length) leader.log = own.log;
    if (!this.isAsync || own.disk.includes(entry)) leader.copies.push([own.name, index]);
    this.count(term);
  }

  persist(own: Server, { index, term }: RaftEventOf<'persist'>): void {
    const entry = own.had.find((it) => it.index === index && it.term === term);
    need(entry, 'persist-unknown');
    const done = own.writes.findIndex(({ log }) => log.at(-1) === entry) + 1;
    if (done > 0) this.finishWrites(own, done, [...entry.prefix, entry]);
  }

  finishWrites(own: Server, count: number, disk: Log): void {
    own.disk = disk;
    for (const { log, term } of own.writes.splice(0, count)) {
      if (!log.every((it) => disk.includes(it))) continue;
      own.diskTerm = Math.max(own.diskTerm, term);
      if (log.at(-1)?.term !== term) continue;
      this.leaders[term]!.copies.push([own.name, log.length]);
      this.count(term);
    }
  }

  count(term: number): void {
    const leader = this.leaders[term]!;
    for (const entry of leader.log.slice(this.committed.length)) {
      const names = leader.copies.filter(([, i]) => i >= entry.index).map(([name]) => name);
      if (isQuorum(this.voters(leader.log), names)) this.committed.push({ entry, by: term });
    }
  }

  create(own: Server, { index, term, value, voters }: RaftEventOf<'append'>): Entry {
    need(term === own.term && this.leaders[term]?.server === own, 'append-unknown');
    need(!this.isAsync || own.log.length >= this.leaders[term].log.length, 'log-forgotten');
    const entry = {
      index,
      term,
      value,
      voters: voters as Voters,
      prefix: own.log.slice(0, index - 1),
    };
    if (voters) {
      const old = this.voters(own.log);
      const isSettled = own.log.every((it, i) => !it.voters || this.committed[i]?.entry === it);
      const isJoint = old.length + voters.length > 2;
      need(
        isSettled && (isJoint || this.committed.some((it) => it.by === term)),
        'reconfigured-early',
      );
      need(
        old.some((a) => entry.voters.some((b) => !canSplit(a, b))),
        'quorums-disjoint',
      );
    }
    this.entries.push(entry);
    return entry;
  }

  remove(own: Server, event: RaftEventOf<'remove'>): void {
    this.mayRemove(own, event);
    if (event.index <= own.log.length) own.change(own.log.slice(0, event.index - 1));
  }

  mayRemove(own: Server, { index, currentTerm }: RaftEventOf<'remove' | 'append'>): void {
    own.enter(currentTerm);
    const gone = own.log.slice(index - 1);
    if (gone.length === 0) return;
    const isLost = this.committed.some(({ entry, by }) => by <= own.term && gone.includes(entry));
    need(index > own.committed && !isLost, 'committed-removed');
    const leader = this.leaders[own.term];
    need(
      leader && leader.server !== own && !leader.log.includes(gone[0]!),
      'removed-without-conflict',
    );
  }

  commit(own: Server, { index }: { index: number }): void {
    const last = own.log[index - 1];
    need(last, 'commit-past-log');
    need(
      this.committed.slice(0, index).every(({ entry }, i) => own.log[i] === entry),
      'commit-differs',
    );
    const has = (it: Server) => it.log.includes(last) && (!this.isAsync || it.disk.includes(last));
    const isOld = last.term < own.term && this.agree(own.log, has);
    need(index <= this.committed.length, isOld ? 'commit-old-term' : 'commit-without-quorum');
    own.committed = Math.max(own.committed, index);
  }

  snapshot(own: Server, { index }: RaftEventOf<'snapshot'>): void {
    this.commit(own, { index });
    own.snapshot = Math.max(own.snapshot, index);
  }

  restore(own: Server, { index }: RaftEventOf<'restore'>): void {
    need(index >= own.executed, 'snapshot-older');
    this.commit(own, { index });
    own.executed = index;
  }

  execute(own: Server, { index, value }: RaftEventOf<'execute'>): void {
    need(index > own.executed, 'executed-twice');
    need(index > own.log.length || !own.hasCommandThrough(index - 1), 'execute-past-gap');
    this.commit(own, { index });
    need((own.log[index - 1]!.value ?? value) === value, 'execute-differs');
    own.executed = index;
  }

  install(own: Server, { index, term }: RaftEventOf<'install'>): void {
    const last = this.committed[index - 1]?.entry;
    need(last, 'commit-without-quorum');
    need(last.term === term, 'commit-differs');
    need(index >= (this.isAsync ? own.snapshot : own.executed), 'snapshot-older');
    if (!own.log.includes(last)) own.change([...last.prefix, last]);
    own.had.push(...own.log);
    own.committed = Math.max(own.committed, index);
    [own.snapshot, own.installed] = [index, index];
    if (!this.isAsync) own.executed = index;
  }

  recover(own: Server, event: RaftEventOf<'recover'>): void {
    const { executed = 0 } = event;
    if (this.isAsync) this.reload(own, event);
    const isReached = executed <= Math.max(own.executed, this.isAsync ? own.installed : 0);
    need(
      isReached || (executed <= own.log.length && !own.hasCommandThrough(executed)),
      'recovered-ahead',
    );
    own.executed = executed;
  }

  reload(own: Server, { lastIndex = 0, lastTerm }: RaftEventOf<'recover'>): void {
    const versions = [own.disk, ...own.writes.map(({ log }) => log)];
    const source = versions.find((it) => lastIndex === 0 || it[lastIndex - 1]?.term === lastTerm);
    need(source, 'recovered-ahead');
    const log = source.slice(0, lastIndex);
    const durable = [
      ...own.disk.filter((entry) => versions.every((it) => it.includes(entry))),
      ...this.committed.slice(0, own.snapshot).map(({ entry }) => entry),
    ];
    need(
      durable.every((it) => log.includes(it)),
      'log-forgotten',
    );
    own.committed = own.log.slice(0, own.committed).filter((it) => log.includes(it)).length;
    own.log = log;
    this.finishWrites(own, own.writes.length, log);
    own.term = Math.max(own.diskTerm, own.votes.length - 1);
  }

  server(name: string): Server {
    if (this.servers.every((it) => it.name !== name)) this.servers.push(new Server(name));
    return this.servers.find((it) => it.name === name)!;
  }

  voters(log: Log): Voters {
    return log.findLast((it) => it.voters)?.voters ?? this.first;
  }

  agree(log: Log, agrees: (server: Server) => boolean): boolean {
    return isQuorum(
      this.voters(log),
      this.servers.filter(agrees).map((it) => it.name),
    );
  }
}

/** Tries all ways to divide the servers into a majority of each set. */
function canSplit(a: readonly string[], b: readonly string[]): boolean {
  const subsets = a.reduce<string[][]>((all, it) => all.flatMap((s) => [s, [...s, it]]), [[]]);
  return subsets.some(
    (s) =>
      isQuorum([a], s) &&
      isQuorum(
        [b],
        b.filter((it) => !s.includes(it)),
      ),
  );
}

/**
 * Whether the lines of an excerpt show two executions at one index that differ in their entry's
 * term or command. Every line about an entry counts, wherever it is.
 */
export function showsDivergence(events: readonly RaftEvent[]): boolean {
  const executions = events.flatMap((it, i) => {
    if (it.event !== 'execute') return [];
    const term = heldTerm(events.slice(0, i), it.server, it.index);
    const copies = events.flatMap((copy) =>
      copy.event === 'append' && copy.index === it.index && copy.term === term ? [copy] : [],
    );
    return [{ index: it.index, term, values: [it, ...copies].map(({ value }) => value) }];
  });
  const differ = (all: readonly unknown[]): boolean =>
    new Set(all.filter((it) => it !== undefined)).size > 1;
  return executions.some(({ index }) => {
    const same = executions.filter((it) => it.index === index);
    return differ(same.map(({ term }) => term)) || differ(same.flatMap(({ values }) => values));
  });
}

/** The term of a server's entry, if it was appended and nothing since could have replaced it. */
function heldTerm(before: readonly RaftEvent[], server: string, index: number) {
  const last = before.findLast(
    (it) =>
      it.server === server &&
      (it.event === 'install' ||
        ((it.event === 'append' || it.event === 'remove') && it.index <= index)),
  );
  return last?.event === 'append' && last.index === index ? last.term : undefined;
}
