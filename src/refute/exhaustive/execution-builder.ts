import type { Crash, Execution, Omission, Value } from '../../kernel/model/execution.js';
import type { Model, OmissionKind } from '../../kernel/model/model.js';
import { isCleanCrash } from '../../lower-bound/failures/adversary.js';
import { withCleanCrashes } from '../../lower-bound/failures/clean-crash.js';
import type { FailureKind } from '../../lower-bound/failures/failure-kind.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import { withFailures } from '../../lower-bound/failures/omissions.js';
import type { Tally } from '../merging/tally.js';
import { type Failing, memberOf } from './cohorts.js';
import type { Receivers, Reception } from './reception.js';

/** One choice of failures in a round, and the choices that remain for the receivers. */
export interface RoundBranch {
  readonly reception: Reception;
  readonly failing: Failing;
  readonly receivers: readonly Receivers[];
  readonly tally: Tally;
}

/** A branch together with each receiver's choice. */
export interface TakenBranch extends RoundBranch {
  readonly picks: readonly number[];
}

/** A process that sends in a round. */
interface Sender {
  readonly process: number;
  readonly crashes: boolean;
  readonly isFaulty: boolean;
}

/** A process that takes a step, with its new standing and its message count from each cohort. */
interface Hearer extends Sender {
  readonly member: number;
  readonly heard: readonly number[];
}

/**
 * Turns the steps of a merged search into one execution. For an anonymous algorithm, a state only
 * counts the processes in each standing, so this assigns their numbers.
 */
export class ExecutionBuilder {
  /** The process at each position of the state. */
  #places: readonly number[];
  readonly #crashes: Crash[] = [];
  readonly #omissions: Omission[] = [];
  /** The round in which each faulty process became faulty. */
  readonly #faultyFrom = new Map<number, number>();
  readonly #failures: FailureKind;

  /** @param places the processes in the order of the first state */
  constructor(
    readonly model: Model,
    readonly inputs: readonly Value[],
    places: readonly number[],
    /** Whether the round in which a process becomes faulty matters. */
    readonly isTimed = false,
  ) {
    this.#places = places;
    this.#failures = failuresOf(model);
  }

  get execution(): Execution {
    const built = withFailures(this.inputs, this.#crashes, [
      ...this.#omissions,
      ...this.#harmless(),
    ]);
    // A crash that lists every process stays clean when shrinking removes another crash.
    return isCleanCrash(this.model) ? withCleanCrashes(built) : built;
  }

  /** Gives each faulty process that loses no message an omission with no peers. */
  #harmless(): readonly Omission[] {
    const kind = this.#failures.omits[0]!;
    const known = new Set(
      [...this.#crashes, ...this.#omissions]
        .filter((it) => !this.isTimed || it.round === this.#faultyFrom.get(it.process))
        .map(({ process }) => process),
    );
    return [...this.#faultyFrom]
      .filter(([process]) => !known.has(process))
      .map(([process, round]) => ({ process, kind, round, peers: [] }));
  }

  goOn(step: TakenBranch): void {
    const { round } = step.reception;
    const senders = this.#sendersOf(step);
    const hearers = hearersOf(step, senders);
    for (const { process, isFaulty } of senders.flat())
      if (isFaulty && !this.#faultyFrom.has(process)) this.#faultyFrom.set(process, round);
    const lost = hearers.flatMap((to) =>
      senders.flatMap((cohort, g) =>
        this.#lostOf(cohort, to, to.heard[g]!).map((from) => ({ from, to })),
      ),
    );
    for (const { process } of senders.flat().filter(({ crashes }) => crashes)) {
      const missing = lost.filter(({ from }) => from.process === process);
      const reaches = hearers.filter((to) => !missing.some((it) => it.to === to));
      this.#crashes.push({ process, round, reaches: reaches.map((to) => to.process) });
    }
    for (const { from, to } of lost.filter((it) => !it.from.crashes)) {
      const kind = this.#failures.lossOf(from.isFaulty, to.isFaulty)!;
      if (kind === 'receive') this.#omit(to.process, kind, round, from.process);
      else this.#omit(from.process, kind, round, to.process);
    }
    if (step.reception.tables.isAnonymous) this.#places = reordered(this.#places, hearers);
  }

  /** The members of each cohort, with the failing ones first. */
  #sendersOf({ reception, failing }: TakenBranch): readonly (readonly Sender[])[] {
    return reception.cohorts.map(({ position, count, isFaulty }, g) =>
      this.#places.slice(position, position + count).map((process, i) => ({
        process,
        crashes: i < failing.crashing[g]!,
        isFaulty: isFaulty || i < failing.crashing[g]! + failing.omitting[g]!,
      })),
    );
  }

  /** The senders whose messages are lost when `to` receives `heard` messages from the cohort. */
  #lostOf(cohort: readonly Sender[], to: Sender, heard: number): readonly Sender[] {
    const others = cohort.filter(({ process }) => process !== to.process);
    const mayLose = (from: Sender) =>
      from.crashes || this.#failures.lossOf(from.isFaulty, to.isFaulty) !== undefined;
    return others.filter(mayLose).slice(0, others.length - heard);
  }

  #omit(process: number, kind: OmissionKind, round: number, peer: number): void {
    const known = this.#omissions.findIndex(
      (it) => it.process === process && it.kind === kind && it.round === round,
    );
    const before = this.#omissions[known];
    if (before === undefined) this.#omissions.push({ process, kind, round, peers: [peer] });
    else this.#omissions[known] = { ...before, peers: [...before.peers, peer] };
  }
}

function hearersOf(
  { reception, receivers, picks }: TakenBranch,
  senders: readonly (readonly Sender[])[],
): readonly Hearer[] {
  let slot = 0;
  return receivers.flatMap(({ cohort, isFaulty, standings, heard }) =>
    senders[cohort]!.filter((it) => !it.crashes && it.isFaulty === isFaulty).map((sender) => {
      const pick = picks[slot++]!;
      return {
        ...sender,
        member: memberOf(standings[pick]!, isFaulty),
        heard: reception.digitsOf(heard[pick]!),
      };
    }),
  );
}

/** Crashed processes come first, as in a sorted state. */
function reordered(places: readonly number[], hearers: readonly Hearer[]): readonly number[] {
  const alive = [...hearers].sort((a, b) => a.member - b.member).map(({ process }) => process);
  return [...places.filter((process) => !alive.includes(process)), ...alive];
}
