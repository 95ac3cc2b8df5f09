import type { Model } from '../../../../../kernel/model/model.js';
import { isRunning } from '../../../../../model/failures/fate.js';
import type { Work } from '../../../../../support/work.js';
import type { RoundSnapshot } from '../../../algorithm/algorithm.js';
import {
  comparesWithInputs,
  type OwnProperty,
  type Problem,
  violationIn,
} from '../../../algorithm/property.js';
import { remoteOf } from '../../../algorithm/remote-predicate.js';
import { COST } from '../../runtime/work-meter.js';
import { type PackedDecision, unpackDecision } from '../tables/packed-decision.js';
import type { Product } from './layer.js';
import { inputOf, isFaulty, localOf, type Member, statusOf } from './members.js';
import { type Candidate, PassedCases } from './passed-cases.js';
import type { CheckContext, PropertyChecker } from './property-checker.js';

/** A product's tally (`property-checker.ts`) once a message is lost. Until then it is 0. */
const LOST = 1;

/** The number of configurations that a predicate in another process gets per round trip. */
const BATCH = 256;

/**
 * Checks a problem with custom properties, or with `always` and `sometimes` checks, on the products
 * of the exhaustive search. See `product-search.ts` for products and their members.
 *
 * Such a property may depend on anything, so members keep their inputs, and a product's
 * configurations are checked one by one. Many of them look the same to the properties
 * (`visible-members.ts`), so whatever has passed is stored in that form, and skipped the next time.
 */
export class CustomChecker implements PropertyChecker {
  readonly initialProducts: PropertyChecker['initialProducts'];
  readonly keepsInputs = true;
  readonly #custom: readonly OwnProperty[];
  readonly #checks: readonly OwnProperty[];
  readonly #batchSize: number;
  /** Whether the rounds of decisions matter: there is a deadline, or a property read them. */
  #showsRounds: boolean;
  #passed: PassedCases;

  constructor(
    readonly problem: Problem,
    readonly model: Model,
  ) {
    this.initialProducts = [
      { inputs: [...new Array(model.values ?? 2).keys()].reverse(), tally: 0 },
    ];
    this.#custom = problem.properties.filter((it) => typeof it !== 'string');
    this.#checks = this.#custom.filter((it) => it.invariant);
    this.#batchSize = this.#custom.some(({ holds }) => remoteOf(holds)) ? BATCH : 1;
    this.#showsRounds = problem.deadline !== undefined || this.#checks.length > 0;
    this.#passed = this.#nothingPassed();
  }

  decisionAfterCrash(decision: PackedDecision): PackedDecision {
    return decision;
  }

  tallyAfterLoss(): number {
    return LOST;
  }

  checksRound(round: number): boolean {
    return this.#dueAfter(round).length > 0;
  }

  violationIn(product: Product, context: CheckContext): Work<readonly Member[] | undefined> {
    return this.#firstViolation([product], context);
  }

  *checkAhead(products: Iterable<Product>, context: CheckContext): Work<void> {
    if (this.#batchSize > 1) yield* this.#firstViolation([...products], context);
  }

  *#firstViolation(
    products: readonly Product[],
    context: CheckContext,
  ): Work<readonly Member[] | undefined> {
    // Another search may replace the field while this one is paused.
    const passed = this.#passed;
    const unchecked = products.filter((it) => !passed.hasProduct(it, context));
    const batch = new Map<string, Candidate>();
    for (const candidate of passed.candidatesIn(unchecked, context)) {
      if (candidate) batch.set(candidate.row.join(), candidate);
      else yield 0;
      if (batch.size < this.#batchSize) continue;
      const violating = this.#violationAmong([...batch.values()], passed, context);
      if (violating) return violating;
      batch.clear();
    }
    const violating = this.#violationAmong([...batch.values()], passed, context);
    if (violating) return violating;
    if (this.#showsRounds && !passed.visibility.decisionRounds) {
      // Members that differ only in their rounds were skipped.
      this.#passed = this.#nothingPassed();
      return yield* this.#firstViolation(products, context);
    }
    for (const product of unchecked) passed.addProduct(product, context);
    return undefined;
  }

  #violationAmong(
    batch: readonly Candidate[],
    passed: PassedCases,
    context: CheckContext,
  ): readonly Member[] | undefined {
    if (batch.length === 0) return undefined;
    const { meter, recorder, values } = context.tables;
    const due = this.#dueAfter(context.round);
    const cost = due.reduce((sum, it) => sum + costOfCall(it, this.model), 0);
    for (const { holds } of due)
      remoteOf(holds)?.prepare(
        batch.map((it) => this.#snapshotOf(it, context)),
        () => recorder.noteStep(),
      );
    for (const candidate of batch) {
      meter.spend(cost + values.takeCost());
      recorder.noteStep();
      if (!this.#holds(candidate, context)) return candidate.members;
      passed.add(candidate);
    }
    return undefined;
  }

  #dueAfter(round: number): readonly OwnProperty[] {
    return round === this.model.rounds ? this.#custom : this.#checks;
  }

  #nothingPassed(): PassedCases {
    const read = this.#custom.map(({ holds }) => remoteOf(holds)?.inputsRead);
    const seesAllInputs =
      this.problem.properties.some(comparesWithInputs) || read.includes(undefined);
    return new PassedCases(this.model.n, {
      states: this.#checks.length > 0,
      decisionRounds: this.#showsRounds,
      inputs: seesAllInputs ? undefined : new Set(read.flatMap((it) => it!)),
    });
  }

  #holds(candidate: Candidate, context: CheckContext): boolean {
    const { round, tables } = context;
    // Each check gets its own copies of the states.
    const snapshot = () => ({ ...this.#snapshotOf(candidate, context) });
    if (!this.#checks.every((it) => it.invariant!.holdsAfter(round, snapshot))) return false;
    if (round < this.model.rounds) return true;
    const decisions = candidate.members.map((it) => unpackDecision(tables.decisionOf(localOf(it))));
    const summary = this.#snapshotOf(candidate, context);
    return violationIn(summary, this.problem, { decisions }) === undefined;
  }

  #snapshotOf(
    { members, tally }: Candidate,
    { round, tables }: CheckContext,
  ): Required<RoundSnapshot> {
    const decided = members.map((it) => unpackDecision(tables.decisionOf(localOf(it))));
    const readRounds = () => {
      this.#showsRounds = true;
      return decided.map((it) => it?.round);
    };
    return {
      round,
      get states() {
        return members.map((it, p) =>
          isRunning(statusOf(it)) ? tables.stateOf(localOf(it), p) : undefined,
        );
      },
      correct: [...members.keys()].filter((p) => !isFaulty(members[p]!)),
      isCorrect: members.map((it) => !isFaulty(it)),
      inputs: members.map(inputOf),
      decisions: decided.map((it) => it?.value),
      get decidedAfter() {
        return readRounds();
      },
      isMessageLost: tally === LOST,
    };
  }
}

function costOfCall({ holds }: OwnProperty, { n }: Model): number {
  return remoteOf(holds) ? COST.batchedCall + n * COST.batchedProcess : COST.call + n * COST.object;
}
