import { Rows } from '../../../collections/rows.js';
import type { Model } from '../../../kernel/model/model.js';
import type { Work } from '../../../work.js';
import { isRunning } from '../../adversary/fate.js';
import type { RoundSnapshot } from '../../algorithm/algorithm.js';
import { type Problem, type RoundInvariant, violationIn } from '../../algorithm/property.js';
import { COST } from '../../runtime/work-meter.js';
import { type PackedDecision, unpackDecision, withoutRound } from '../tables/packed-decision.js';
import type { StepTables } from '../tables/step-tables.js';
import { configurationsIn } from './configurations.js';
import type { Product } from './layer.js';
import { inputOf, isFaulty, localOf, type Member, statusOf } from './members.js';
import type { CheckContext, PropertyChecker } from './property-checker.js';

/** A product's tally (`property-checker.ts`) once a message is lost. Until then it is 0. */
const LOST = 1;

const CONFIGURATIONS_PER_YIELD = 64;

/**
 * Checks a problem with custom properties, or with `always` and `sometimes` checks, on the products
 * of the exhaustive search. See `product-search.ts` for products and their members.
 *
 * Such a property may depend on anything, so members keep their inputs, and a product's
 * configurations are checked one by one. Products overlap, so the configurations that have passed
 * are stored, and skipped the next time.
 */
export class CustomChecker implements PropertyChecker {
  readonly initialProducts: PropertyChecker['initialProducts'];
  readonly keepsInputs = true;
  readonly #invariants: readonly RoundInvariant[];
  /** A row has the round, the tally and the members. */
  readonly #passed: Rows;
  readonly #row: Int32Array;
  /** Whether the rounds of decisions matter: there is a deadline, or a property read them. */
  #showsRounds: boolean;

  constructor(
    readonly problem: Problem,
    readonly model: Model,
  ) {
    this.initialProducts = [
      { inputs: [...new Array(model.values ?? 2).keys()].reverse(), tally: 0 },
    ];
    this.#invariants = problem.properties.flatMap((it) =>
      typeof it === 'string' ? [] : (it.invariant ?? []),
    );
    this.#showsRounds = problem.deadline !== undefined;
    this.#row = new Int32Array(model.n + 2);
    this.#passed = new Rows(this.#row.length);
  }

  decisionAfterCrash(decision: PackedDecision): PackedDecision {
    return decision;
  }

  tallyAfterLoss(): number {
    return LOST;
  }

  checksRound(round: number): boolean {
    return this.#invariants.length > 0 || round === this.model.rounds;
  }

  *violationIn(product: Product, context: CheckContext): Work<readonly Member[] | undefined> {
    const { sets, tally } = product;
    const showedRounds = this.#showsRounds;
    const { round, maxFaulty, tables } = context;
    const lists = Array.from(sets, (set) => this.#distinct(context.sets.members(set), tables));
    let count = 0;
    for (const members of configurationsIn(lists, maxFaulty)) {
      tables.meter.spend(COST.branch);
      tables.recorder.noteStep();
      if (++count % CONFIGURATIONS_PER_YIELD === 0) yield 0;
      this.#row.set([round, tally, ...members]);
      if (this.#passed.find(this.#row) !== undefined) continue;
      tables.meter.spend(
        tables.meter.perCall + COST.object * members.length + tables.values.takeCost(),
      );
      if (!this.#holds(members, tally === LOST, context)) return members;
      this.#passed.intern(this.#row);
    }
    // Members that differ only in their rounds were skipped.
    return this.#showsRounds && !showedRounds
      ? yield* this.violationIn(product, context)
      : undefined;
  }

  /** One member for each combination of the facts that a property can see. */
  #distinct(members: readonly Member[], tables: StepTables): readonly Member[] {
    if (this.#invariants.length > 0) return members;
    const keyOf = (it: Member) =>
      `${this.#visible(tables.decisionOf(localOf(it)))} ${isFaulty(it)} ${inputOf(it)}`;
    return [...new Map(members.map((it) => [keyOf(it), it])).values()];
  }

  #visible(decision: PackedDecision): PackedDecision {
    return this.#showsRounds ? decision : withoutRound(decision);
  }

  #holds(
    members: readonly Member[],
    isMessageLost: boolean,
    { round, tables }: CheckContext,
  ): boolean {
    const decided = members.map((it) => unpackDecision(tables.decisionOf(localOf(it))));
    const outcome = () => ({
      isCorrect: members.map((it) => !isFaulty(it)),
      inputs: members.map(inputOf),
      decisions: decided.map((it) => it?.value),
    });
    const snapshot = (): RoundSnapshot => ({
      round,
      states: members.map((it, p) =>
        isRunning(statusOf(it)) ? tables.stateOf(localOf(it), p) : undefined,
      ),
      correct: members.flatMap((it, p) => (isFaulty(it) ? [] : [p])),
      ...outcome(),
      decidedAfter: decided.map((it) => it?.round),
      isMessageLost,
    });
    if (!this.#invariants.every((it) => it.holdsAfter(round, snapshot))) return false;
    if (round < this.model.rounds) return true;
    const readRounds = () => {
      this.#showsRounds = true;
      return decided.map((it) => it?.round);
    };
    const summary = {
      ...outcome(),
      isMessageLost,
      get decidedAfter() {
        return readRounds();
      },
    };
    return violationIn(summary, this.problem, { decisions: decided }) === undefined;
  }
}
