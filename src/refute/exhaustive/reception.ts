import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import type { StepTables } from '../merging/step-tables.js';
import type { Cohort, Failing } from './cohorts.js';

/** The possible standings of a process after a round, depending on which messages it receives. */
export interface NextStandings {
  readonly standings: readonly number[];
  /** For each standing, the encoded message counts that lead to it. See `Reception`. */
  readonly heard: readonly number[];
  /** With message loss, how many messages each option loses. Only the first loses none. */
  readonly losses?: readonly number[];
}

/**
 * Members of one cohort that take their step in a round and are all correct or all faulty. Each can
 * end up in any of its standings independently of the others, unless together they exceed the
 * round's limit on lost messages.
 */
export interface Receivers extends NextStandings {
  readonly cohort: number;
  readonly isFaulty: boolean;
  readonly count: number;
}

/**
 * One round from one state. Once the failing processes are fixed, each process receives
 * independently of the others, so the possibilities are computed per cohort.
 *
 * The numbers of messages received from each cohort are encoded as one mixed-radix number, with one
 * digit per cohort.
 */
export class Reception {
  readonly #omitsSends: boolean;
  readonly #omitsReceipts: boolean;
  readonly #weights: readonly number[];
  /** A cache for each cohort, keyed by the minimum message counts that it receives. */
  readonly #ways: readonly NextStandings[][];

  /** @param inbox a buffer with one entry per process */
  constructor(
    readonly tables: StepTables,
    readonly round: number,
    readonly cohorts: readonly Cohort[],
    readonly inbox: Int32Array,
  ) {
    const failures = failuresOf(tables.model);
    this.#omitsSends = failures.lossOf(true, false) !== undefined;
    this.#omitsReceipts = failures.lossOf(false, true) !== undefined;
    let weight = 1;
    this.#weights = cohorts.map(({ count }) => {
      const own = weight;
      weight *= count + 1;
      return own;
    });
    this.#ways = cohorts.map(() => []);
  }

  /** The number of messages that are sent in this round, whether or not they arrive. */
  get sent(): number {
    let sent = 0;
    for (const { count, outbox, position } of this.cohorts)
      sent += count * this.tables.sizeOf(outbox, position);
    return sent;
  }

  /** The processes that take a step despite these failures, and their possible standings. */
  receivers({ crashing, omitting, silent }: Failing): readonly Receivers[] {
    const { cohorts } = this;
    const certain = cohorts.map(({ isFaulty, count }, g) => {
      if (!this.#omitsSends) return count - (silent ?? crashing)[g]!;
      return isFaulty ? 0 : count - crashing[g]! - omitting[g]!;
    });
    const all: Receivers[] = [];
    for (let cohort = 0; cohort < cohorts.length; cohort++) {
      const running = cohorts[cohort]!.count - crashing[cohort]!;
      const faulty = cohorts[cohort]!.isFaulty ? running : omitting[cohort]!;
      if (running > faulty) {
        certain[cohort]!--;
        const { standings, heard } = silent
          ? this.#onlyWay(cohort, certain)
          : this.#waysOf(cohort, certain);
        certain[cohort]!++;
        all.push({ cohort, isFaulty: false, count: running - faulty, standings, heard });
      }
      if (faulty > 0) {
        // Without receive omissions there are send omissions, so only correct senders are certain.
        const least = this.#omitsReceipts ? certain.map(() => 0) : certain;
        const { standings, heard } = this.#waysOf(cohort, least);
        all.push({ cohort, isFaulty: true, count: faulty, standings, heard });
      }
    }
    return all;
  }

  /** The receivers when no process fails but the round loses up to `most` messages. */
  receiversLosing(most: number): readonly Receivers[] {
    return this.cohorts.map(({ count }, cohort) => ({
      cohort,
      isFaulty: false,
      count,
      ...this.#waysLosing(cohort, most),
    }));
  }

  /** The lossless option, and for each standing the option that loses the fewest messages. */
  #waysLosing(cohort: number, most: number): NextStandings {
    const weights = this.#weights;
    const all = this.cohorts.reduce((sum, { count }, g) => sum + count * weights[g]!, 0);
    const ways = { standings: [] as number[], heard: [] as number[], losses: [] as number[] };
    // Breadth-first search: the loop also visits the entries that it adds.
    const lossesOf = new Map([[all - weights[cohort]!, 0]]);
    for (const [heard, lost] of lossesOf) {
      this.tables.recorder.noteStep();
      const digits = this.digitsOf(heard);
      const standing = this.#next(cohort, digits);
      if (!ways.standings.includes(standing, 1)) {
        ways.standings.push(standing);
        ways.heard.push(heard);
        ways.losses.push(lost);
      }
      for (const [g, digit] of digits.entries())
        if (digit > 0 && lost < most) lossesOf.set(heard - weights[g]!, lost + 1);
    }
    return ways;
  }

  /** Decodes a number into the message count for each cohort. */
  digitsOf(heard: number): readonly number[] {
    return this.cohorts.map(({ count }, g) => Math.floor(heard / this.#weights[g]!) % (count + 1));
  }

  /** The options for a member of `cohort` that receives at least `least` messages per cohort. */
  #waysOf(cohort: number, least: number[]): NextStandings {
    return this.#waysFrom(cohort, this.#numberOf(least), least);
  }

  /** The single option for a member of `cohort` that receives exactly these message counts. */
  #onlyWay(cohort: number, digits: readonly number[]): NextStandings {
    return { standings: [this.#next(cohort, digits)], heard: [this.#numberOf(digits)] };
  }

  #numberOf(digits: readonly number[]): number {
    return digits.reduce((sum, digit, g) => sum + digit * this.#weights[g]!, 0);
  }

  #waysFrom(cohort: number, number: number, digits: number[]): NextStandings {
    const known = this.#ways[cohort]![number];
    if (known) return known;
    let ways: NextStandings = { standings: [this.#next(cohort, digits)], heard: [number] };
    for (let g = 0; g < digits.length; g++) {
      const { count } = this.cohorts[g]!;
      if (digits[g] === (g === cohort ? count - 1 : count)) continue;
      digits[g]!++;
      ways = union(this.#waysFrom(cohort, number + this.#weights[g]!, digits), ways);
      digits[g]!--;
    }
    this.#ways[cohort]![number] = ways;
    return ways;
  }

  #next(cohort: number, heard: readonly number[]): number {
    const { tables, cohorts, inbox } = this;
    const { position: to, outbox: own } = cohorts[cohort]!;
    for (let from = 0; from < inbox.length; from++) inbox[from] = 0;
    let size = 0;
    for (let g = 0; g < cohorts.length; g++) {
      const { position, outbox } = cohorts[g]!;
      if (!tables.isAnonymous) inbox[position] = heard[g] === 0 ? 0 : tables.messageIn(outbox, to);
      else inbox.fill(tables.messageIn(outbox, to), size, size + heard[g]!);
      size += heard[g]!;
    }
    if (tables.isAnonymous) inbox.sort().reverse();
    return tables.receive(tables.standingAfter(own), this.round, inbox, to);
  }
}

/** The union of both sets of standings. Returns `a` itself if `b` adds nothing. */
function union(a: NextStandings, b: NextStandings): NextStandings {
  let both: { standings: number[]; heard: number[] } | undefined;
  for (let i = 0; i < b.standings.length; i++) {
    if (a.standings.includes(b.standings[i]!)) continue;
    both ??= { standings: a.standings.slice(), heard: a.heard.slice() };
    both.standings.push(b.standings[i]!);
    both.heard.push(b.heard[i]!);
  }
  return both ?? a;
}

/**
 * Every combination of receiver choices for a round. Members of a cohort are interchangeable, so
 * only their counts matter. The yielded list is reused.
 */
export function* nextStateCounts(receivers: readonly Receivers[]): Generator<readonly number[]> {
  const picks: number[] = [];
  const last: number[] = [];
  const isFirst: boolean[] = [];
  for (const { count, standings } of receivers)
    for (let i = 0; i < count; i++) {
      picks.push(0);
      last.push(standings.length - 1);
      isFirst.push(i === 0);
    }
  for (;;) {
    yield picks;
    let slot = picks.length - 1;
    while (slot >= 0 && picks[slot] === last[slot]) slot--;
    if (slot < 0) return;
    picks[slot]!++;
    for (let next = slot + 1; next < picks.length; next++)
      picks[next] = isFirst[next] ? 0 : picks[next - 1]!;
  }
}

/** The combinations of lossy choices that lose at most `most` messages in total. */
export function picksLosing(
  receivers: readonly Receivers[],
  most: number,
): Generator<readonly number[]> {
  const slots = receivers.flatMap((it) => new Array<Receivers>(it.count).fill(it));
  const picks = slots.map(() => 0);
  return from(0, most);

  function* from(slot: number, left: number): Generator<readonly number[]> {
    const losses = slots[slot]?.losses;
    if (losses === undefined) return yield picks;
    const first = slots[slot] === slots[slot - 1] ? picks[slot - 1]! : 0;
    for (let pick = first; pick < losses.length && losses[pick]! <= left; pick++) {
      picks[slot] = pick;
      yield* from(slot + 1, left - losses[pick]!);
    }
  }
}
