import type { Model } from '../../kernel/model/model.js';
import { everyRound } from '../../model/failures/every-execution.js';
import { isRunning, type ProcessStatus, type RoundEvents } from '../../model/failures/fate.js';
import { possibleFates } from '../../model/failures/possible-fates.js';
import { LimitReached } from '../../support/work.js';

/** What has failed so far. */
export interface FailureState {
  readonly statuses: readonly ProcessStatus[];
  readonly faulty: number;
  /** Whether a process is faulty or a message was lost. */
  readonly hasFailure: boolean;
}

/** One thing that the adversary can do in a round. */
export interface RoundStep {
  readonly events: RoundEvents;
  /** The number of the failure state after the round. */
  readonly next: number;
  /** For each process, its senders as a bit set that includes itself, or 0 if it gets no view. */
  readonly heard: readonly number[];
}

/** More steps than this would not fit in memory. */
const MAX_STEPS = 500_000;

/** The adversary's choices in each round and failure state. State 0 has no failures. */
export class RoundSteps {
  readonly states: FailureState[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #steps = new Map<string, readonly RoundStep[]>();
  #count = 0;

  /**
   * @param isLastRoundQuiet whether to leave out all failures in the last round
   * @param limit the maximum number of steps
   */
  constructor(
    readonly model: Model,
    readonly isLastRoundQuiet: boolean,
    readonly limit: number,
  ) {
    this.#numberOf(new Array<ProcessStatus>(model.n).fill('correct'), false);
  }

  /** @throws LimitReached */
  from(state: number, round: number): readonly RoundStep[] {
    const key = `${state} ${round}`;
    if (!this.#steps.has(key)) this.#steps.set(key, this.#list(this.states[state]!, round));
    return this.#steps.get(key)!;
  }

  #list({ statuses, hasFailure }: FailureState, round: number): readonly RoundStep[] {
    const { model } = this;
    const isLast = round === model.rounds;
    const steps = new Map<string, RoundStep>();
    for (const events of everyRound(model, possibleFates(model), statuses, round)) {
      if (++this.#count > Math.min(this.limit, MAX_STEPS)) throw new LimitReached();
      const after = events.fates.map(({ status }) => status);
      // Without uniform agreement, the last view of a faulty process does not matter.
      const counts = (p: number): boolean =>
        isLast && !model.problem?.uniform ? after[p] === 'correct' : isRunning(after[p]!);
      const heard = after.map((_, p) => (counts(p) ? sendersTo(p, events) : 0));
      const isLossy = after.some((_, p) => after.some((_, q) => events.isLost(p, q)));
      const next = this.#numberOf(after, hasFailure || isLossy);
      const key = `${next} ${heard}`;
      if (!steps.has(key)) steps.set(key, { events, next, heard });
      // Nothing fails in the first step.
      if (isLast && this.isLastRoundQuiet) break;
    }
    return [...steps.values()];
  }

  #numberOf(statuses: readonly ProcessStatus[], hasLoss: boolean): number {
    const faulty = statuses.filter((status) => status !== 'correct').length;
    const hasFailure = hasLoss || faulty > 0;
    const key = `${statuses} ${hasFailure}`;
    if (!this.#numbers.has(key))
      this.#numbers.set(key, this.states.push({ statuses, faulty, hasFailure }) - 1);
    return this.#numbers.get(key)!;
  }
}

function sendersTo(to: number, { fates, isLost }: RoundEvents): number {
  let senders = 0;
  for (const [from, { delivers }] of fates.entries())
    if (delivers !== 'none' && !isLost(from, to)) senders |= 1 << from;
  return senders;
}
