import { failuresOf } from '../../failures/failure-kinds.js';
import type { Behaviour } from './behaviour.js';
import type { Cohort, Failing } from './cohorts.js';

/** How a process can stand after a round, depending on what it hears in it. */
export interface NextStandings {
  readonly standings: readonly number[];
  /** For each standing, what leads there: see `Reception`. */
  readonly heard: readonly number[];
  /** With message loss: how many messages each way loses. Only the first way loses none. */
  readonly losses?: readonly number[];
}

/**
 * Members of one cohort that take their step in a round, and are alike correct or faulty. Each of
 * them stands in any of its ways afterwards, whatever the others do, unless all together lose
 * more messages than a round may.
 */
export interface Receivers extends NextStandings {
  readonly cohort: number;
  readonly isFaulty: boolean;
  readonly count: number;
}

/**
 * One round from one state. Once it is settled which processes fail, what a process hears does not
 * depend on what the others hear, so the ways of each cohort are found for themselves.
 *
 * How many messages a process hears from each cohort is written as one number, with a digit for
 * each cohort that goes up to its count.
 */
export class Reception {
  readonly #omitsSends: boolean;
  readonly #omitsReceipts: boolean;
  readonly #weights: readonly number[];
  /** For each cohort, by the least that it hears. */
  readonly #ways: readonly NextStandings[][];
  readonly #inbox: Int32Array;

  constructor(
    readonly behaviour: Behaviour,
    readonly round: number,
    readonly cohorts: readonly Cohort[],
  ) {
    const { omits } = failuresOf(behaviour.model);
    this.#omitsSends = omits.includes('send');
    this.#omitsReceipts = omits.includes('receive');
    let weight = 1;
    this.#weights = cohorts.map(({ count }) => {
      const own = weight;
      weight *= count + 1;
      return own;
    });
    this.#ways = cohorts.map(() => []);
    this.#inbox = new Int32Array(behaviour.model.n);
  }

  /** The processes that take a step although these fail, and how they can stand after it. */
  receivers({ crashing, omitting }: Failing): readonly Receivers[] {
    const { cohorts } = this;
    const correct = cohorts.map(({ isFaulty, count }, g) =>
      isFaulty ? 0 : count - crashing[g]! - omitting[g]!,
    );
    const faulty = cohorts.map(({ count }, g) => count - crashing[g]! - correct[g]!);
    const certain = this.#omitsSends ? correct : correct.map((it, g) => it + faulty[g]!);
    const all: Receivers[] = [];
    for (let cohort = 0; cohort < cohorts.length; cohort++) {
      if (correct[cohort]! > 0) {
        const heard = certain.with(cohort, certain[cohort]! - 1);
        all.push({
          cohort,
          isFaulty: false,
          count: correct[cohort]!,
          ...this.#waysOf(cohort, heard),
        });
      }
      if (faulty[cohort]! > 0) {
        // If it does not omit receipts, it omits sends: then only correct senders are certain.
        const heard = this.#omitsReceipts ? certain.map(() => 0) : [...certain];
        all.push({
          cohort,
          isFaulty: true,
          count: faulty[cohort]!,
          ...this.#waysOf(cohort, heard),
        });
      }
    }
    return all;
  }

  /** The same where no process fails, but the round loses up to `most` messages. */
  receiversLosing(most: number): readonly Receivers[] {
    return this.cohorts.map(({ count }, cohort) => ({
      cohort,
      isFaulty: false,
      count,
      ...this.#waysLosing(cohort, most),
    }));
  }

  /** The way that loses nothing, and for each standing the way that loses fewest messages. */
  #waysLosing(cohort: number, most: number): NextStandings {
    const weights = this.#weights;
    const all = this.cohorts.reduce((sum, { count }, g) => sum + count * weights[g]!, 0);
    const ways = { standings: [] as number[], heard: [] as number[], losses: [] as number[] };
    // A breadth-first search: the loop also visits what it adds.
    const lossesOf = new Map([[all - weights[cohort]!, 0]]);
    for (const [heard, lost] of lossesOf) {
      this.behaviour.recorder.noteStep();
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

  /** How many messages of each cohort the number stands for. */
  digitsOf(heard: number): readonly number[] {
    return this.cohorts.map(({ count }, g) => Math.floor(heard / this.#weights[g]!) % (count + 1));
  }

  /** The ways of a member of `cohort` that hears at least so many messages of each. */
  #waysOf(cohort: number, least: number[]): NextStandings {
    const number = least.reduce((sum, digit, g) => sum + digit * this.#weights[g]!, 0);
    return this.#waysFrom(cohort, number, least);
  }

  #waysFrom(cohort: number, number: number, digits: number[]): NextStandings {
    const known = this.#ways[cohort]![number];
    if (known) return known;
    let ways: NextStandings = { standings: [this.#next(cohort, digits)], heard: [number] };
    for (const [g, { count }] of this.cohorts.entries()) {
      if (digits[g] === (g === cohort ? count - 1 : count)) continue;
      digits[g]!++;
      ways = union(this.#waysFrom(cohort, number + this.#weights[g]!, digits), ways);
      digits[g]!--;
    }
    this.#ways[cohort]![number] = ways;
    return ways;
  }

  #next(cohort: number, heard: readonly number[]): number {
    const { behaviour, cohorts } = this;
    const { position: to, sent: own } = cohorts[cohort]!;
    const inbox = this.#inbox.fill(0);
    let size = 0;
    for (let g = 0; g < cohorts.length; g++) {
      const { position, sent } = cohorts[g]!;
      if (!behaviour.isAnonymous) inbox[position] = heard[g] === 0 ? 0 : sent.messages[to]!;
      else inbox.fill(sent.messages[to]!, size, size + heard[g]!);
      size += heard[g]!;
    }
    if (behaviour.isAnonymous) inbox.sort().reverse();
    return behaviour.receive(own.standing, this.round, inbox, to);
  }
}

/** One of the two where that has all the standings of the other. */
function union(a: NextStandings, b: NextStandings): NextStandings {
  const isNew = (standing: number) => !a.standings.includes(standing);
  if (!b.standings.some(isNew)) return a;
  const heard = b.heard.filter((_, i) => isNew(b.standings[i]!));
  return {
    standings: [...a.standings, ...b.standings.filter(isNew)],
    heard: [...a.heard, ...heard],
  };
}

/**
 * All ways for the receivers to stand after a round: for each process in turn, which of its ways it
 * takes. Those of one cohort are alike, so among them only the numbers count. The list is the same
 * each time, changed.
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

/** The same for ways that lose messages, at most `most` together. */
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
