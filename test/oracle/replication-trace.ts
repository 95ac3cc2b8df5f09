/**
 * Which rules an event of a trace breaks, by looking at all events before it: the definitions as
 * they stand, nothing remembered, quadratic and worse. It shares no code with the checker.
 */
type Value = string | null | { client: string; sequence: number; command: string };

interface Event {
  readonly event: string;
  readonly server?: string;
  readonly ballot?: string | number;
  readonly slot?: number;
  readonly value?: Value;
  readonly slots?: readonly number[];
  readonly from?: number;
  readonly accepted?: readonly { slot: number; ballot: string | number; value: Value }[];
  readonly promises?: readonly string[];
  readonly skipped?: boolean;
  readonly executed?: number;
  readonly command?: number;
  readonly acceptors?: readonly string[];
}

interface Trace {
  readonly header: {
    readonly servers: readonly string[];
    readonly quorum?: number | { promises: number; accepts: number };
    readonly weights?: Readonly<Record<string, number>>;
    readonly roles?: {
      readonly proposers?: readonly string[];
      readonly acceptors?: readonly string[];
    };
    readonly stable?: string;
    readonly firstBallot?: string | number;
    readonly firstSlot?: number;
  };
  readonly events: readonly Event[];
}

/** The first event that breaks a rule, and all that it breaks; undefined if none does. */
export function firstBroken(
  trace: Trace,
): { index: number; codes: ReadonlySet<string> } | undefined {
  for (let index = 0; index < trace.events.length; index++) {
    const codes = brokenBy(trace, index);
    if (codes.size > 0) return { index, codes };
  }
  return undefined;
}

/** All that an event breaks, if those before it break nothing. */
export function brokenBy({ header, events }: Trace, index: number): ReadonlySet<string> {
  return new Judge(header, events.slice(0, index)).codesOf(events[index]!);
}

/** The values that a quorum has accepted in a slot, each in some ballot. */
export function chosenValues({ header, events }: Trace, slot: number): readonly string[] {
  const accepts = events.filter((it) => it.event === 'accept' && it.slot === slot);
  const { weigh, accepts: size } = votersAt(header, events, slot);
  const ballots = [...new Set(accepts.map((it) => it.ballot))];
  const chosen = ballots.flatMap((ballot) => {
    const mine = accepts.filter((it) => it.ballot === ballot);
    const values = [...new Set(mine.map((it) => text(it.value)))];
    return values.filter(
      (value) => weigh(mine.filter((it) => text(it.value) === value).map(byWhom)) >= size,
    );
  });
  return [...new Set(chosen)];
}

const text = (value: Value | undefined): string =>
  typeof value === 'object' && value !== null
    ? `${value.client} ${value.sequence} ${value.command}`
    : `= ${value}`;
const byWhom = ({ server }: Event): string => server!;

interface Voters {
  readonly weigh: (servers: readonly string[]) => number;
  readonly promises: number;
  readonly accepts: number;
}

/** Who votes in a slot: the last change for it or for a slot below counts, else the header. */
function votersAt(header: Trace['header'], events: readonly Event[], slot: number): Voters {
  const change = events.findLast((it) => it.event === 'reconfigure' && it.slot! <= slot);
  const acceptors = change?.acceptors ?? header.roles?.acceptors ?? header.servers;
  const weights = change === undefined ? (header.weights ?? {}) : {};
  const weigh = (servers: readonly string[]): number =>
    [...new Set(servers)]
      .filter((it) => acceptors.includes(it))
      .reduce((sum, it) => sum + (weights[it] ?? 1), 0);
  const given = change === undefined ? header.quorum : undefined;
  const size = given ?? Math.floor(weigh(acceptors) / 2) + 1;
  return { weigh, ...(typeof size === 'number' ? { promises: size, accepts: size } : size) };
}

class Judge {
  readonly servers: readonly string[];
  readonly truncated: number;
  readonly firstSlot: number;
  readonly codes = new Set<string>();

  constructor(
    readonly header: Trace['header'],
    readonly before: readonly Event[],
  ) {
    this.servers = header.servers;
    this.firstSlot = header.firstSlot ?? 1;
    this.truncated = Math.max(
      this.firstSlot - 1,
      ...before.filter((it) => it.event === 'truncate').map((it) => it.slot!),
    );
  }

  codesOf(it: Event): ReadonlySet<string> {
    if (it.event === 'truncate') this.break('snapshot-unexecuted', it.slot! > this.furthest());
    else if (it.event === 'reconfigure') this.reconfigure(it);
    else if (!this.servers.includes(it.server!)) this.break('unknown-server', true);
    else this.ofServer(it);
    return this.codes;
  }

  break(code: string, condition: boolean): void {
    if (condition) this.codes.add(`trace.${code}`);
  }

  ofServer(it: Event): void {
    const isDown =
      this.by(it.server!).findLast(({ event }) => event === 'crash' || event === 'recover')
        ?.event === 'crash';
    if (it.event === 'crash') this.break('crashed-twice', isDown);
    else if (it.event === 'recover') {
      this.break('recovered-uncrashed', !isDown);
      this.break(
        'recovered-ahead',
        it.executed !== undefined && it.executed > this.executedBy(it.server!),
      );
    } else if (isDown) this.break('crashed-acts', true);
    else this.ofLiveServer(it);
  }

  ofLiveServer(it: Event): void {
    const ballots = [it.ballot, ...(it.accepted ?? []).map(({ ballot }) => ballot)].filter(
      (ballot) => ballot !== undefined,
    );
    const isTruncated =
      it.event !== 'promise' &&
      it.event !== 'install' &&
      it.slot !== undefined &&
      it.slot <= this.truncated;
    this.break('truncated', isTruncated && it.event !== 'snapshot');
    this.againstHeader(it, ballots);
    this.break(
      'unknown-server',
      ballots.some((ballot) => this.ownerOf(ballot) === 'unknown'),
    );
    this.break(
      'ballot-kind',
      ballots.some((ballot) => this.isOddAmong(ballot, it)),
    );
    if (this.codes.size > 0) return;
    if (it.event === 'prepare') this.prepare(it);
    if (it.event === 'promise') this.promise(it);
    if (it.event === 'propose') this.propose(it);
    if (it.event === 'accept') this.accept(it);
    if (it.event === 'chosen') this.chosen(it);
    if (it.event === 'execute') this.execute(it);
    if (it.event === 'snapshot')
      this.break('snapshot-unexecuted', it.slot! > this.executedBy(it.server!));
    if (it.event === 'install') this.break('snapshot-unexecuted', it.slot! > this.furthest());
  }

  /** What the header says of slots, roles and ballots. */
  againstHeader(it: Event, ballots: readonly (string | number)[]): void {
    const hasSlot = ['propose', 'accept', 'chosen', 'execute'].includes(it.event);
    this.break('slot-range', hasSlot && it.slot! < this.firstSlot);
    const { proposers = this.servers, acceptors = this.servers } = this.header.roles ?? {};
    const joined = this.before.flatMap((other) => other.acceptors ?? []);
    const isProposing = it.event === 'prepare' || it.event === 'propose';
    const isVoting = it.event === 'promise' || it.event === 'accept';
    this.break('wrong-role', isProposing && !proposers.includes(it.server!));
    this.break('wrong-role', isVoting && ![...acceptors, ...joined].includes(it.server!));
    const first = this.header.firstBallot;
    this.break(
      'ballot-below-first',
      first !== undefined &&
        ballots.some((ballot) => typeof ballot === typeof first && this.isLower(ballot, first)),
    );
  }

  reconfigure(it: Event): void {
    const isChosen = it.command! <= this.truncated || this.anyChosen(it.command!).length > 0;
    const isBelow = it.command! >= this.firstSlot && it.command! < it.slot!;
    this.break('reconfigured-unchosen', !isChosen || !isBelow);
    const isLate = this.before.some(
      ({ event, slot }) =>
        ['propose', 'accept', 'reconfigure'].includes(event) && slot! >= it.slot!,
    );
    this.break('reconfigured-late', isLate);
  }

  by(server: string): readonly Event[] {
    return this.before.filter((it) => it.server === server);
  }

  /** Of a ballot that is a number, the owner is not known from its name. */
  ownerOf(ballot: string | number): string | undefined {
    if (typeof ballot === 'number') return undefined;
    const name = ballot.slice(ballot.indexOf('.') + 1);
    return this.servers.includes(name) ? name : 'unknown';
  }

  isOddAmong(ballot: string | number, now: Event): boolean {
    const isOther = (it: string | number | undefined): boolean =>
      it !== undefined && typeof it !== typeof ballot;
    if (isOther(this.header.firstBallot)) return true;
    return [...this.before, now].some(
      (it) => isOther(it.ballot) || (it.accepted ?? []).some((report) => isOther(report.ballot)),
    );
  }

  isLower(a: string | number, b: string | number): boolean {
    const [x, y] = [this.order(a), this.order(b)];
    return x[0]! < y[0]! || (x[0] === y[0] && x[1]! < y[1]!);
  }

  order(ballot: string | number): readonly number[] {
    if (typeof ballot === 'number') return [ballot, 0];
    const [round, ...name] = ballot.split('.');
    return [Number(round), this.servers.indexOf(name.join('.'))];
  }

  hasCrashedSince(earlier: Event): boolean {
    const index = this.before.indexOf(earlier);
    return this.before.some(
      (it, i) => i > index && it.event === 'crash' && it.server === earlier.server,
    );
  }

  covers(range: Event, slot: number): boolean {
    if (range.slots === undefined && range.from === undefined) return true;
    return (range.slots ?? []).includes(slot) || (range.from !== undefined && slot >= range.from);
  }

  /** The untruncated slots of a range, up to where neither it nor the other ranges change. */
  slotsIn(range: Event, others: readonly Event[]): readonly number[] {
    const named = [range, ...others].flatMap((it) => [...(it.slots ?? []), it.from ?? 0]);
    const all = Array.from({ length: Math.max(...named, this.truncated) + 2 }, (_, slot) => slot);
    return all.filter((slot) => slot > this.truncated && this.covers(range, slot));
  }

  /** Is there a slot that is not truncated and in both? */
  meet(a: Event, b: Event): boolean {
    return this.slotsIn(a, [b]).some((slot) => this.covers(b, slot));
  }

  isAnothers(it: Event): boolean {
    const ballot = it.ballot!;
    if (typeof ballot === 'string') return ballot.slice(ballot.indexOf('.') + 1) !== it.server;
    const users = this.before.filter(
      ({ event, ballot: other }) =>
        (event === 'prepare' || event === 'propose') && other === ballot,
    );
    const rangeOf = (use: Event): Event =>
      use.event === 'propose' ? { ...use, slots: [use.slot!] } : use;
    return users.some((use) => use.server !== it.server && this.meet(rangeOf(use), rangeOf(it)));
  }

  prepare(it: Event): void {
    const mine = this.by(it.server!).filter((p) => p.event === 'prepare' && this.meet(p, it));
    const again = mine.find(({ ballot }) => ballot === it.ballot);
    this.break('ballot-of-another', this.isAnothers(it));
    const isForgotten = this.header.stable !== 'all';
    this.break('ballot-reused', isForgotten && again !== undefined && this.hasCrashedSince(again));
    this.break(
      'ballot-not-higher',
      again === undefined && mine.some(({ ballot }) => this.isLower(it.ballot!, ballot!)),
    );
    const same = this.before.filter((p) => p.ballot === it.ballot);
    const isBegun = same.some((p) => p.event === 'prepare' && this.meet(p, it));
    const promises = same.filter((p) => p.event === 'promise' && p.server !== it.server);
    const firsts = this.slotsIn(it, promises).flatMap((slot) =>
      this.servers.flatMap(
        (server) => promises.find((p) => p.server === server && this.covers(p, slot)) ?? [],
      ),
    );
    // Whether a promise was asked for depends on the slots that were left at that time.
    const isUnasked = (p: Event): boolean => {
      const then = new Judge(this.header, this.before.slice(0, this.before.indexOf(p)));
      return !then.before.some(
        (q) => q.event === 'prepare' && q.ballot === p.ballot && then.meet(q, p),
      );
    };
    this.break('promise-before-prepare', !isBegun && firsts.some(isUnasked));
  }

  promise(it: Event): void {
    const mine = this.by(it.server!);
    for (const earlier of mine.filter(
      (p) => p.event === 'promise' && this.meet(p, it) && this.isLower(it.ballot!, p.ballot!),
    )) {
      this.break('promise-forgotten', this.hasCrashedSince(earlier));
      this.break('promise-not-higher', !this.hasCrashedSince(earlier));
    }
    const accepts = mine.filter((a) => a.event === 'accept' && a.slot! > this.truncated);
    const concerned = accepts.filter((a) => this.covers(it, a.slot!));
    this.break(
      'promise-not-higher',
      concerned.some((a) => this.isLower(it.ballot!, a.ballot!)),
    );
    const reports = (it.accepted ?? []).filter((report) => report.slot > this.truncated);
    for (const { slot, ballot, value } of reports)
      this.break(
        'promise-reports-unaccepted',
        !accepts.some(
          (a) => a.slot === slot && a.ballot === ballot && text(a.value) === text(value),
        ) && !this.isChosen(slot, value, ballot),
      );
    const snapshot = Math.max(
      ...mine.filter(({ event }) => event === 'snapshot').map(({ slot }) => slot!),
    );
    for (const a of concerned.filter(({ ballot }) => this.isLower(ballot!, it.ballot!))) {
      if (a.slot! <= snapshot) continue;
      const isTold = reports.some(
        ({ slot, ballot, value }) =>
          slot === a.slot &&
          (!this.isLower(ballot, a.ballot!) ||
            (text(value) === text(a.value) && this.isChosen(slot, value, ballot))),
      );
      this.break('accepted-forgotten', !isTold && this.hasCrashedSince(a));
      this.break('promise-hides-accepted', !isTold && !this.hasCrashedSince(a));
    }
  }

  propose(it: Event): void {
    this.break('ballot-of-another', this.isAnothers(it));
    this.break(
      'unknown-server',
      (it.promises ?? []).some((name) => !this.servers.includes(name)),
    );
    const accepted = this.before.some(
      (a) =>
        a.event === 'accept' &&
        a.slot === it.slot &&
        a.ballot === it.ballot &&
        a.server !== it.server,
    );
    const isFirst = !this.before.some(
      (p) => p.event === 'propose' && p.slot === it.slot && p.ballot === it.ballot,
    );
    this.break('accept-before-propose', accepted && isFirst);
    this.break('ballot-reused', this.isForgotten(it));
    this.value(it);
  }

  /** Whether a new proposal's ballot had begun in its slot before its proposer crashed. */
  isForgotten(it: Event): boolean {
    const isNew = !this.before.some(
      (p) =>
        ['propose', 'accept'].includes(p.event) && p.slot === it.slot && p.ballot === it.ballot,
    );
    const begun = this.before.findIndex(
      (p) =>
        p.ballot === it.ballot &&
        (p.event === 'propose' ? p.slot === it.slot : this.covers(p, it.slot!)) &&
        (p.event === 'promise' ||
          (['prepare', 'propose'].includes(p.event) && p.server === it.server)),
    );
    const crash = this.before.findLastIndex((p) => p.event === 'crash' && p.server === it.server);
    return this.header.stable !== 'all' && isNew && begun >= 0 && begun < crash;
  }

  /** Whether there can be no lower ballot. */
  isFirst(ballot: string | number): boolean {
    const first =
      this.header.firstBallot ?? (typeof ballot === 'number' ? 0 : `0.${this.servers[0]}`);
    return ballot === first;
  }

  accept(it: Event): void {
    for (const p of this.by(it.server!).filter(
      (e) => e.event === 'promise' && this.covers(e, it.slot!),
    )) {
      const isBroken = this.isLower(it.ballot!, p.ballot!);
      this.break('accept-below-promise', isBroken && !this.hasCrashedSince(p));
      this.break('promise-forgotten', isBroken && this.hasCrashedSince(p));
    }
    for (const a of this.by(it.server!).filter((e) => e.event === 'accept' && e.slot === it.slot)) {
      const isBroken = this.isLower(it.ballot!, a.ballot!);
      this.break('accept-below-accepted', isBroken && !this.hasCrashedSince(a));
      this.break('accepted-forgotten', isBroken && this.hasCrashedSince(a));
    }
    this.value(it);
  }

  /** One value per ballot; the first time it must be safe: some quorum of promises allows it. */
  value(it: Event): void {
    const same = this.before.filter(
      (p) =>
        ['propose', 'accept'].includes(p.event) && p.slot === it.slot && p.ballot === it.ballot,
    );
    this.break(
      'two-values-in-ballot',
      same.some((p) => text(p.value) !== text(it.value)),
    );
    if (same.length > 0 || (it.promises === undefined && this.isFirst(it.ballot!))) return;
    const promisers = this.servers.filter((server) =>
      this.by(server).some(
        (p) => p.event === 'promise' && p.ballot === it.ballot && this.covers(p, it.slot!),
      ),
    );
    const { weigh, promises: size } = votersAt(this.header, this.before, it.slot!);
    const quorums = it.promises === undefined ? subsets(promisers) : [[...new Set(it.promises)]];
    const large = quorums.filter(
      (members) => weigh(members) >= size && members.every((server) => promisers.includes(server)),
    );
    this.break('propose-without-quorum', large.length === 0);
    this.break(
      'propose-not-highest',
      large.length > 0 && !large.some((members) => this.allows(members, it)),
    );
  }

  allows(members: readonly string[], it: Event): boolean {
    const accepts = members.flatMap((server) =>
      this.by(server).filter(
        (a) => a.event === 'accept' && a.slot === it.slot && this.isLower(a.ballot!, it.ballot!),
      ),
    );
    const highest = accepts.filter((a) => !accepts.some((b) => this.isLower(a.ballot!, b.ballot!)));
    return accepts.length === 0 || highest.some((a) => text(a.value) === text(it.value));
  }

  isChosen(slot: number, value: Value, ballot?: string | number): boolean {
    const mine = this.before.filter(
      (a) => a.event === 'accept' && a.slot === slot && text(a.value) === text(value),
    );
    const ballots = [...new Set(mine.map((a) => a.ballot))].filter(
      (b) => ballot === undefined || b === ballot,
    );
    const { weigh, accepts } = votersAt(this.header, this.before, slot);
    return ballots.some((b) => weigh(mine.filter((a) => a.ballot === b).map(byWhom)) >= accepts);
  }

  anyChosen(slot: number): readonly string[] {
    return chosenValues({ header: this.header, events: this.before }, slot);
  }

  chosen(it: Event): void {
    if (this.isChosen(it.slot!, it.value!, it.ballot)) return;
    const isOther = this.anyChosen(it.slot!).some((value) => value !== text(it.value));
    this.break(isOther ? 'chosen-differs' : 'chosen-without-quorum', true);
  }

  /** Through which slot it has executed. */
  executedBy(server: string): number {
    let through = this.firstSlot - 1;
    for (const it of this.by(server)) {
      if (it.event === 'execute') through = it.slot!;
      if (it.event === 'install') through = Math.max(through, it.slot!);
      if (it.event === 'recover') through = Math.max(it.executed ?? through, this.firstSlot - 1);
    }
    return through;
  }

  furthest(): number {
    return Math.max(
      this.firstSlot - 1,
      ...this.before.filter((it) => it.event === 'execute').map((it) => it.slot!),
    );
  }

  execute(it: Event): void {
    const through = this.executedBy(it.server!);
    this.break('executed-twice', it.slot! <= through);
    this.break('execute-past-gap', it.slot! > through + 1);
    const chosen = this.anyChosen(it.slot!);
    this.break('execute-unchosen', chosen.length === 0);
    this.break('execute-differs', chosen.length > 0 && !chosen.includes(text(it.value)));
    this.once(it);
  }

  once(it: Event): void {
    const firsts = this.before.filter(
      (e, i) =>
        e.event === 'execute' &&
        !this.before.some((d, j) => j < i && d.event === 'execute' && d.slot === e.slot),
    );
    const first = firsts.find((e) => e.slot === it.slot);
    if (first !== undefined)
      this.break('execution-diverges', (first.skipped ?? false) !== (it.skipped ?? false));
    else this.onceFirst(it, firsts);
  }

  onceFirst({ value, skipped }: Event, firsts: readonly Event[]): void {
    const isRequest = typeof value === 'object' && value !== null;
    const applied = firsts.filter(
      (e) =>
        !e.skipped && isRequest && (e.value as { client?: string } | null)?.client === value.client,
    );
    const sequences = applied.map((e) => (e.value as { sequence: number }).sequence);
    this.break(
      'request-executed-twice',
      !skipped && isRequest && sequences.includes(value.sequence),
    );
    this.break(
      'request-skipped',
      skipped === true && !(isRequest && sequences.some((other) => other >= value.sequence)),
    );
  }
}

function subsets(all: readonly string[]): readonly (readonly string[])[] {
  return all.reduce<readonly (readonly string[])[]>(
    (sets, it) => sets.flatMap((set) => [set, [...set, it]]),
    [[]],
  );
}
