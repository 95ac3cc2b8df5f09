import { Sequences } from '../../collections/rows.js';
import type { Model } from '../../kernel/model/model.js';
import { isCleanCrash } from '../../lower-bound/failures/adversary.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import type { Outbox, StepTables } from '../merging/step-tables.js';

/**
 * Processes that are interchangeable before a round: they have the same standing, and are either
 * all correct or all faulty. Only anonymous algorithms have cohorts with several members.
 */
export interface Cohort {
  readonly isFaulty: boolean;
  readonly count: number;
  /** The index of its first member in the state. The other members follow. */
  readonly position: number;
  readonly outbox: Outbox;
}

/** Encodes a process's standing and whether it is faulty, or 0 if it has crashed. */
export type Member = number;

export function memberOf(standing: number, isFaulty: boolean): Member {
  return 1 + 2 * standing + (isFaulty ? 1 : 0);
}

export function standingOf(member: Member): number {
  return (member - 1) >> 1;
}

export function isFaulty(member: Member): boolean {
  return member === 0 || (member - 1) % 2 === 1;
}

/** The cohorts of a state in member order, with the messages that they send in `round`. */
export function cohortsOf(
  members: Int32Array,
  round: number,
  tables: StepTables,
): readonly Cohort[] {
  const cohorts: Cohort[] = [];
  for (let position = 0, next = 0; position < members.length; position = next) {
    const member = members[position]!;
    next = position + 1;
    if (tables.isAnonymous) while (members[next] === member) next++;
    if (member === 0) continue;
    const outbox = tables.send(standingOf(member), position, round);
    cohorts.push({ isFaulty: isFaulty(member), count: next - position, position, outbox });
  }
  return cohorts;
}

/** A round's failures by cohort: how many members crash, and how many others start omitting. */
export interface Failing {
  readonly crashing: readonly number[];
  readonly omitting: readonly number[];
  /** With clean crashes, how many of the crashing members reach no process. The rest reach all. */
  readonly silent?: readonly number[];
  /** The number of processes that become faulty in this round. */
  readonly cost: number;
}

/**
 * Enumerates the ways for cohort members to fail in a round, when up to `budget` more processes may
 * become faulty. Choices in which earlier cohorts fail come first.
 */
export class FailureChoices {
  readonly #known: (readonly Failing[])[] = [];
  readonly #keys = new Sequences();
  readonly #key: Int32Array;
  readonly #mayOmit: boolean;
  readonly #mostCrashes: number;
  readonly #isClean: boolean;

  constructor(model: Model) {
    const { omits, mostAtOnce } = failuresOf(model);
    this.#key = new Int32Array(model.n + 1);
    this.#mayOmit = omits.length > 0;
    this.#mostCrashes = mostAtOnce;
    this.#isClean = isCleanCrash(model);
  }

  for(cohorts: readonly Cohort[], budget: number): readonly Failing[] {
    const key = this.#key;
    let end = 0;
    key[end++] = budget;
    for (const { isFaulty, count } of cohorts) key[end++] = isFaulty ? -count : count;
    const number = this.#keys.intern(key, 0, end);
    this.#known[number] ??= [...this.#choose(cohorts, budget, this.#mostCrashes)].flatMap((it) =>
      this.#isClean ? cleanChoices(it) : it,
    );
    return this.#known[number];
  }

  *#choose(cohorts: readonly Cohort[], budget: number, most: number): Generator<Failing> {
    const [cohort, ...rest] = cohorts;
    if (cohort === undefined) {
      yield { crashing: [], omitting: [], cost: 0 };
      return;
    }
    const price = cohort.isFaulty ? 0 : 1;
    const mostCrash = Math.min(cohort.count, most, price === 0 ? most : budget);
    for (let crash = mostCrash; crash >= 0; crash--) {
      const left = budget - crash * price;
      const mostOmit = this.#mayOmit && !cohort.isFaulty ? Math.min(left, cohort.count - crash) : 0;
      for (let omit = mostOmit; omit >= 0; omit--) {
        for (const others of this.#choose(rest, left - omit, most - crash))
          yield {
            crashing: [crash, ...others.crashing],
            omitting: [omit, ...others.omitting],
            cost: crash * price + omit + others.cost,
          };
      }
    }
  }
}

/** The ways to split each cohort's crashing members into those that reach all and none. */
function cleanChoices(failing: Failing): readonly Failing[] {
  let all: (readonly number[])[] = [[]];
  for (const crashing of failing.crashing)
    all = all.flatMap((it) => Array.from({ length: crashing + 1 }, (_, count) => [...it, count]));
  return all.map((silent) => ({ ...failing, silent }));
}
