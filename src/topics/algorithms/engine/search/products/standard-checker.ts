/*
 * Checks the standard properties on a product of the exhaustive search. A product has a set of
 * members for each process, and a member is one possible local state together with a failure
 * status. Picking one member per process gives a configuration. See `product-search.ts`.
 */

import type { Value } from '../../../../../kernel/model/execution.js';
import { MAX_VALUES, type Model } from '../../../../../kernel/model/model.js';
import { fullSet, membersOf, sizeOf } from '../../../../../support/collections/bits.js';
import type { Work } from '../../../../../support/work.js';
import { isValue, valueKey } from '../../../algorithm/decided-value.js';
import {
  comparedValue,
  comparesWithInputs,
  type Demand,
  INTEGRITY,
  type Problem,
} from '../../../algorithm/property.js';
import { COST } from '../../runtime/work-meter.js';
import { type PackedDecision, unpackDecision, withoutRound } from '../tables/packed-decision.js';
import { Opaque } from '../values/kind.js';
import { findMissedDeadline } from './deadline.js';
import type { Product } from './layer.js';
import { inputOf, isFaulty, localOf, type Member } from './members.js';
import type { CheckContext, PropertyChecker } from './property-checker.js';

/*
 * A tally is a bit set of the few facts that these properties depend on. From the lowest bit up:
 * the inputs, the values that correct processes decide, the values that any process decides,
 * whether a correct process fails to decide, and whether anything failed. For a broadcast, only
 * p0's failure counts.
 */
const VALUES = fullSet(MAX_VALUES);
const [BY_CORRECT, BY_ANY] = [MAX_VALUES, 2 * MAX_VALUES];
const UNDECIDED = 1 << (3 * MAX_VALUES);
const FAILURE = UNDECIDED << 1;

/**
 * One choice of members for the first processes of a product, with its tally and its number of
 * faulty members. It is a linked list that starts at the last of these processes.
 */
interface Prefix {
  readonly tally: number;
  readonly faulty: number;
  readonly member?: Member;
  readonly rest?: Prefix;
}

/**
 * Checks agreement, validity and termination without listing a product's configurations. Each
 * process adds bits to the tally, so it is enough to know the fewest failures that give each tally.
 *
 * Validity mostly says that certain inputs rule out a decision, which then also holds for fewer
 * distinct inputs. So instead of one initial product per input vector, there is one for each set of
 * input values that rules something out, and one for all values. Only atomic commit needs to know
 * that some input really occurs. A broadcast has one initial product for each input of p0, which is
 * the only input in its tally.
 */
export class StandardChecker implements PropertyChecker {
  readonly initialProducts: PropertyChecker['initialProducts'];
  /** Whether members record their inputs. If not, the initial tally has the possible inputs. */
  readonly keepsInputs: boolean;
  readonly #isBroadcast: boolean;
  readonly #otherValues = new Map<string, number>();
  /** The bit set of the values that are numbers, among all that may have been decided so far. */
  #numbers: number;
  readonly #checks: Readonly<Record<Demand, boolean>>;

  constructor(
    readonly problem: Problem,
    readonly model: Model,
  ) {
    const has = (name: (typeof problem.properties)[number]) => problem.properties.includes(name);
    this.#checks = {
      agreement: has('agreement'),
      uniform: has('uniform'),
      validity: has('validity'),
      termination: has('termination'),
      [INTEGRITY]: has(INTEGRITY),
    };
    this.keepsInputs = this.#checks.validity && problem.validity === 'commit';
    const all = fullSet(model.values ?? 2);
    // The input sets that rule out a decision, as bit sets. With `proposed` validity they lack one
    // value, and otherwise they have only one value.
    const restrictive = membersOf(this.#checks.validity && !this.keepsInputs ? all : 0).map(
      (value) => (problem.validity === 'proposed' ? all & ~(1 << value) : 1 << value),
    );
    this.#numbers = all;
    this.#isBroadcast =
      problem.properties.some(comparesWithInputs) && problem.validity === 'sender';
    const inputs = membersOf(all).toReversed();
    this.initialProducts = this.#isBroadcast
      ? inputs.map((senderInput) => ({ inputs, senderInput, tally: 1 << senderInput }))
      : [...restrictive.sort((a, b) => b - a), all].map((set) => ({
          inputs: membersOf(set).toReversed(),
          tally: this.keepsInputs ? 0 : set,
        }));
  }

  /** A crashed process's decision only matters for validity and uniform agreement. */
  decisionAfterCrash(decision: PackedDecision): PackedDecision {
    return this.#checks.validity || this.#checks.uniform ? withoutRound(decision) : 0;
  }

  /** A lost message only matters for the kinds of validity that ask whether anything failed. */
  tallyAfterLoss(tally: number): number {
    const { validity } = this.problem;
    return this.#checks.validity && (validity === 'commit' || validity === 'weak')
      ? tally | FAILURE
      : tally;
  }

  checksRound(round: number): boolean {
    return round === this.model.rounds;
  }

  // biome-ignore lint/correctness/useYield: one product takes microseconds
  *violationIn(product: Product, context: CheckContext): Work<readonly Member[] | undefined> {
    let prefixes: readonly Prefix[] = [{ tally: product.tally, faulty: 0 }];
    for (let p = 0; p < product.sets.length; p++)
      prefixes = this.#extended(prefixes, p, product.sets[p]!, context);
    let leastFaulty: Prefix | undefined;
    for (const it of prefixes)
      if (this.isViolated(it.tally) && !(leastFaulty && leastFaulty.faulty <= it.faulty))
        leastFaulty = it;
    const { deadline } = this.problem;
    if (leastFaulty === undefined)
      return deadline && this.#checks.termination
        ? findMissedDeadline(product, deadline, context)
        : undefined;
    const members: Member[] = [];
    for (let it = leastFaulty; it.rest; it = it.rest) members.unshift(it.member!);
    return members;
  }

  /**
   * Extends each prefix by each member of the next process's set. For each resulting tally, it
   * keeps a prefix with the fewest faulty members.
   */
  #extended(
    prefixes: readonly Prefix[],
    process: number,
    set: number,
    { maxFaulty, tables, sets }: CheckContext,
  ): readonly Prefix[] {
    const next: Prefix[] = [];
    const members = sets.members(set);
    const bits = members.map((it) =>
      this.bitsOf(tables.decisionOf(localOf(it)), !isFaulty(it), inputOf(it), process),
    );
    tables.meter.spend(COST.lookup * prefixes.length * members.length);
    for (const rest of prefixes)
      for (let i = 0; i < members.length; i++) {
        const member = members[i]!;
        const tally = rest.tally | bits[i]!;
        const faulty = rest.faulty + Number(isFaulty(member));
        const rival = next.findIndex((it) => it.tally === tally);
        if (faulty <= (rival < 0 ? maxFaulty : next[rival]!.faulty - 1))
          next[rival < 0 ? next.length : rival] = { tally, faulty, member, rest };
      }
    return next;
  }

  /** What one process adds to the tally at the end of an execution. */
  bitsOf(decision: PackedDecision, isCorrect: boolean, input: Value, process: number): number {
    const inputCounts = this.keepsInputs && (isCorrect || !this.problem.ignoresFaultyInputs);
    const failure = this.#isBroadcast && process !== 0 ? 0 : FAILURE;
    const facts = (inputCounts ? 1 << input : 0) | (isCorrect ? 0 : failure);
    if (decision === 0) return isCorrect ? facts | UNDECIDED : facts;
    const bit = 1 << this.#indexOf(comparedValue(unpackDecision(decision)!.value, this.problem));
    return facts | (bit << BY_ANY) | (isCorrect ? bit << BY_CORRECT : 0);
  }

  /** A broadcast may decide other values than inputs. They get the bits that no input uses. */
  #indexOf(value: Value): number {
    if (isValue(value, this.model)) return value;
    const [key, others] = [valueKey(value), this.#otherValues];
    if (!others.has(key)) others.set(key, (this.model.values ?? 2) + others.size);
    if (others.get(key)! >= MAX_VALUES) throw new Opaque('too many different decisions');
    if (typeof value === 'number') this.#numbers |= 1 << others.get(key)!;
    return others.get(key)!;
  }

  /** Whether a configuration violates a property, given the tally of all its processes. */
  isViolated(tally: number): boolean {
    const { agreement, uniform, validity, termination } = this.#checks;
    const decided = (tally >> BY_ANY) & VALUES;
    return (
      (agreement && sizeOf((tally >> BY_CORRECT) & VALUES) > this.problem.agreement) ||
      (uniform && sizeOf(decided) > this.problem.agreement) ||
      (termination && (tally & UNDECIDED) !== 0) ||
      (validity && this.#isInvalid(tally)) ||
      (this.#checks[INTEGRITY] && this.#lacksIntegrity(tally))
    );
  }

  /** Whether a correct process decides a number that is not the input of a non-Byzantine p0. */
  #lacksIntegrity(tally: number): boolean {
    if (this.problem.ignoresFaultyInputs && (tally & FAILURE) !== 0) return false;
    return ((tally >> BY_CORRECT) & this.#numbers & ~(tally & VALUES)) !== 0;
  }

  /** In a broadcast (`sender` validity), correct processes must decide a correct p0's input. */
  #isInvalid(tally: number): boolean {
    const inputs = tally & VALUES;
    if (this.#isBroadcast)
      return (tally & FAILURE) === 0 && ((tally >> BY_CORRECT) & VALUES & ~inputs) !== 0;
    const possible = fullSet(this.problem.values ?? MAX_VALUES);
    const allowed = possible & this.#allowed(inputs, (tally & FAILURE) !== 0);
    return ((tally >> BY_ANY) & VALUES & ~allowed) !== 0;
  }

  /**
   * The values that may be decided, given the inputs in `proposed`. Both are bit sets.
   * - `proposed`: any input.
   * - `unanimous`: the common input if there is one, and otherwise any value.
   * - `weak`: like `unanimous`, but any value after a failure.
   * - `commit`: 1 (yes) if all inputs are 1, and 0 (no) if an input is 0 or anything failed.
   */
  #allowed(proposed: number, hasFailure: boolean): number {
    const { validity } = this.problem;
    if (validity === 'proposed') return proposed;
    if (validity === 'weak' && hasFailure) return VALUES;
    if (validity !== 'commit') return sizeOf(proposed) === 1 ? proposed : VALUES;
    const [no, yes] = [1, 2];
    const mayAbort = (proposed & no) !== 0 || hasFailure;
    return (proposed === yes ? yes : 0) | (mayAbort ? no : 0);
  }
}
