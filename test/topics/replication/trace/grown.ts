import fc from 'fast-check';
import { Random } from '../../../../src/support/random.js';
import type {
  BallotName,
  ReportedProposal,
  TraceEvent,
  TraceHeader,
  TraceValue,
} from '../../../../src/topics/replication/trace/event.js';

/** How often each kind is tried. */
const KINDS = {
  promise: 18,
  propose: 9,
  accept: 30,
  chosen: 6,
  execute: 18,
  prepare: 9,
  crash: 2,
  recover: 4,
  install: 2,
  truncate: 1,
  snapshot: 2,
  reconfigure: 1,
} satisfies Record<TraceEvent['event'], number>;

const VALUES: readonly TraceValue[] = [
  'a',
  null,
  { client: 'c', sequence: 1, command: 'x' },
  { client: 'c', sequence: 2, command: 'x' },
  { client: 'c', sequence: 3, command: 'x' },
  { client: 'c', sequence: 1, command: 'y' },
];

const WEIGHTED = Object.entries(KINDS).flatMap(([kind, weight]) =>
  Array.from({ length: weight }, () => kind as keyof typeof KINDS),
);

/** An event that may happen next. What is undefined will be made to fit what happened before. */
function candidateOf(seed: number) {
  const random = new Random(seed);
  const sometimes = <T>(it: T) => (random.below(2) === 0 ? it : undefined);
  const seldom = <T>(it: T) => sometimes(sometimes(it));
  return {
    kind: random.pick(WEIGHTED)!,
    server: random.below(3),
    round: seldom(1 + random.below(3)),
    owner: seldom(random.below(3)),
    slot: sometimes(random.below(5)),
    value: seldom(random.below(VALUES.length)),
    slots: seldom([1, 2, 3, 4].filter(sometimes)),
    from: seldom(random.below(5)),
    reports: sometimes('highest' as const) ?? random.pick(['all', 'none', 'lowest'] as const)!,
    promises: seldom(Array.from({ length: 1 + random.below(3) }, () => random.below(3))),
    skipped: seldom(true),
    executed: sometimes(random.below(4)),
  };
}

type Candidate = ReturnType<typeof candidateOf>;

const candidate = fc.noShrink(fc.noBias(fc.nat())).map(candidateOf);

/** What the header of a trace of three servers can say, for ballots that are numbers and others. */
const HEADERS: readonly ((numbered: boolean) => Omit<TraceHeader, 'servers'>)[] = [
  () => ({}),
  () => ({}),
  () => ({ stable: 'all' }),
  () => ({ weights: { p0: 2 }, quorum: { promises: 3, accepts: 2 } }),
  () => ({ roles: { proposers: ['p0', 'p1'], acceptors: ['p0', 'p1', 'p2'] } }),
  () => ({ roles: { acceptors: ['p1', 'p2'] } }),
  () => ({ firstSlot: 0 }),
  (numbered) => ({ firstBallot: numbered ? 4 : '1.p1' }),
];

/**
 * What to try, one after another, as the next event of a trace of three servers whose ballots are
 * numbers, or not.
 */
export const growth = fc.record({
  header: fc.constantFrom(...HEADERS),
  numbered: fc.boolean(),
  candidates: fc.array(candidate, { minLength: 60, maxLength: 200, size: 'max' }),
});

export const SERVERS = ['p0', 'p1', 'p2'];

/** The candidate as an event; what it leaves open is made to fit the events before it. */
export function eventOf(
  it: Candidate,
  numbered: boolean,
  before: readonly TraceEvent[],
): TraceEvent {
  const server = it.kind === 'recover' ? downOf(before, `p${it.server}`) : `p${it.server}`;
  const ballot = ballotOf(it, numbered, before);
  const range = { ...(it.slots && { slots: it.slots }), ...(it.from && { from: it.from }) };
  const next = { slot: it.slot ?? nextOf(before, server) };
  switch (it.kind) {
    case 'prepare':
      return { event: 'prepare', server, ballot, ...range };
    case 'promise':
      return { event: 'promise', server, ballot, ...range, ...reports(it, before) };
    case 'propose':
      return {
        event: 'propose',
        server,
        ballot,
        ...valued(it, before),
        ...(it.promises && { promises: it.promises.map((p) => `p${p}`) }),
      };
    case 'accept':
      return { event: 'accept', server, ballot, ...valued(it, before) };
    case 'chosen':
      return { event: 'chosen', server, ...(it.skipped && { ballot }), ...valued(it, before) };
    case 'execute':
      return {
        event: 'execute',
        server,
        ...next,
        ...valued({ ...it, ...next }, before),
        ...(it.skipped && { skipped: true }),
      };
    case 'recover':
      return {
        event: 'recover',
        server,
        ...(it.executed !== undefined && { executed: it.executed }),
      };
    case 'install':
      return { event: 'install', server, slot: it.slot ?? 1 };
    case 'snapshot':
      return { event: 'snapshot', server, slot: it.slot ?? nextOf(before, server) - 1 };
    case 'reconfigure': {
      const acceptors = (it.promises ?? [0, 1, 2]).map((p) => `p${p}`);
      const used = before.flatMap((other) => ('slot' in other ? [other.slot] : []));
      const next = it.slot ?? 1 + Math.max(0, ...used);
      return { event: 'reconfigure', slot: next, command: it.value ?? 1, acceptors };
    }
    case 'truncate':
      return { event: 'truncate', slot: it.slot ?? 1 };
    case 'crash':
      return { event: 'crash', server };
  }
}

/** Mostly the one that was promised or proposed in last. */
function ballotOf(
  { round, owner, server }: Candidate,
  numbered: boolean,
  before: readonly TraceEvent[],
): BallotName {
  const last = before.findLast((it) => it.event === 'promise' || it.event === 'propose')?.ballot;
  if (round === undefined && last !== undefined) return last;
  return numbered ? 3 * (round ?? 1) + (owner ?? server) : `${round ?? 1}.p${owner ?? server}`;
}

/** Some server that is down, if any is. */
function downOf(before: readonly TraceEvent[], otherwise: string): string {
  const last = before.findLast((it) => it.event === 'crash' || it.event === 'recover');
  return last?.event === 'crash' ? last.server : otherwise;
}

function nextOf(before: readonly TraceEvent[], server: string): number {
  const last = before.findLast(
    (it) => (it.event === 'execute' || it.event === 'install') && it.server === server,
  );
  return 1 + (last !== undefined && 'slot' in last ? last.slot : 0);
}

/** Mostly the value that was accepted last in the slot. */
function valued(
  { slot: at = 1, value }: Candidate,
  before: readonly TraceEvent[],
): { slot: number; value: TraceValue } {
  const last = before.findLast((it) => it.event === 'accept' && it.slot === at);
  return {
    slot: at,
    value:
      value === undefined && last?.event === 'accept'
        ? last.value
        : VALUES[value ?? at % VALUES.length]!,
  };
}

function reports(
  { server, reports: how }: Candidate,
  before: readonly TraceEvent[],
): { accepted?: readonly ReportedProposal[] } {
  const own = before.flatMap((it): ReportedProposal[] =>
    it.event === 'accept' && it.server === `p${server}` ? [reportOf(it)] : [],
  );
  const last = own.filter((it, i) => !own.some((later, j) => j > i && later.slot === it.slot));
  const first = own.filter((it, i) => !own.some((earlier, j) => j < i && earlier.slot === it.slot));
  return how === 'none'
    ? {}
    : { accepted: { highest: last, all: own.toReversed(), lowest: first }[how] };
}

function reportOf({ slot: at, ballot, value }: ReportedProposal): ReportedProposal {
  return { slot: at, ballot, value };
}
