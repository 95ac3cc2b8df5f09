import type { RaftEvent, RaftEventOf } from '../../src/replication/trace/event.js';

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
 * that leave out no optional field. Gives the first event that breaks a rule, and the rule.
 */
export function firstBrokenRule(voters: readonly string[], events: readonly RaftEvent[]) {
  const judge = new Judge([voters]);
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

  constructor(readonly name: string) {}

  enter(term: unknown): void {
    need(Number(term) >= this.term, 'term-decreased');
    this.term = Number(term);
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

  constructor(readonly first: Voters) {}

  take(event: RaftEvent): void {
    const own = this.server(event.server);
    if (event.event !== 'recover')
      need(!own.isDown, event.event === 'crash' ? 'crashed-twice' : 'crashed-acts');
    own.isDown = event.event === 'crash';
    if (event.event === 'crash' || event.event === 'reconfigure') return;
    this[event.event === 'snapshot' ? 'commit' : event.event](own, event as never);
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
      this.remove(own, event);
      own.log = [...own.log, entry];
      own.had.push(entry);
    }
    if (term === own.term) this.count(own, index);
  }

  count(own: Server, index: number): void {
    const leader = this.leaders[own.term]!;
    if (leader.server === own) leader.log = own.log;
    leader.copies.push([own.name, index]);
    for (const entry of own.log.slice(this.committed.length)) {
      const names = leader.copies.filter(([, i]) => i >= entry.index).map(([name]) => name);
      if (isQuorum(this.voters(leader.log), names)) this.committed.push({ entry, by: own.term });
    }
  }

  create(own: Server, { index, term, value, voters }: RaftEventOf<'append'>): Entry {
    need(term === own.term && this.leaders[term]?.server === own, 'append-unknown');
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

  remove(own: Server, { index, currentTerm }: RaftEventOf<'remove' | 'append'>): void {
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
    own.log = own.log.slice(0, index - 1);
  }

  commit(own: Server, { index }: { index: number }): void {
    const last = own.log[index - 1];
    need(last, 'commit-past-log');
    need(
      this.committed.slice(0, index).every(({ entry }, i) => own.log[i] === entry),
      'commit-differs',
    );
    const isOld = last.term < own.term && this.agree(own.log, (it) => it.log.includes(last));
    need(index <= this.committed.length, isOld ? 'commit-old-term' : 'commit-without-quorum');
    own.committed = Math.max(own.committed, index);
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
    need(index >= own.executed, 'snapshot-older');
    if (!own.log.includes(last)) own.log = [...last.prefix, last];
    own.had.push(...own.log);
    own.committed = Math.max(own.committed, index);
    own.executed = index;
  }

  recover(own: Server, { executed = 0 }: RaftEventOf<'recover'>): void {
    need(executed <= own.log.length && !own.hasCommandThrough(executed), 'recovered-ahead');
    own.executed = executed;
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
