/*
 * The exhaustive search, for every failure model.
 *
 * The idea: a search over single configurations multiplies the possibilities of all processes,
 * although the adversary mostly chooses for each receiver separately. So a state of this search is
 * a product, with a set of members for each process. Being faulty is part of a member, and a
 * product stands for those combinations of its members that have at most f faulty ones.
 *
 * A member is one possibility for one process: its local state and its failure status. For example,
 * the product {a, b} × {c} × {d, e} stands for up to four configurations. A product also has a
 * tally, a number in which the property checker records facts such as a lost message.
 *
 * The invariant: after each round, the products stand for exactly the reachable configurations.
 * Counting faulty members only at the end loses nothing, because a faulty process never recovers.
 * Every member occurs in a reachable configuration, so the algorithm is only ever called with
 * states and inboxes that it could really meet.
 *
 *   members.ts, layer.ts        members, their sets, products, and how products are joined
 *   containers.ts               finds a product that makes another redundant
 *   senders.ts, receivers.ts    the two halves of a round, which round.ts puts together
 *   ../forgeries/               the messages that a Byzantine process can choose from
 *   *-checker.ts                find a violating configuration in a product
 *   origin.ts, backtrack.ts     where a search begins, and the execution that leads to a finding
 */

import type { Execution } from '../../../../../kernel/model/execution.js';
import { failuresOf } from '../../../../../model/failures/failure-kinds.js';
import { IntList } from '../../../../../support/collections/int-list.js';
import { LimitReached, type Work } from '../../../../../support/work.js';
import { catchMisbehaviour, type Misbehaviour } from '../../../algorithm/misbehaviour.js';
import { COST } from '../../runtime/work-meter.js';
import { Menus } from '../forgeries/menus.js';
import { RoundSample } from '../forgeries/round-sample.js';
import { type ExecutionSuffix, executionAlong, type SearchedRound } from './backtrack.js';
import { leastFaultyIn } from './configurations.js';
import { DecisionStatistics } from './decision-statistics.js';
import { distinctSenders } from './distinct-senders.js';
import { Layer, type Product, type Products } from './layer.js';
import { type Member, MISBEHAVED } from './members.js';
import type { SearchOrigin } from './origin.js';
import type { CheckContext, PropertyChecker } from './property-checker.js';
import { Round, type Successor } from './round.js';
import type { SearchSpace } from './space.js';

/** An execution that violates a property, or in which the algorithm misbehaves. */
export interface SearchFinding {
  readonly execution: Execution;
  readonly misbehaviour?: Misbehaviour | undefined;
}

export interface ProductSearchOptions {
  readonly space: SearchSpace;
  readonly checker: PropertyChecker;
  readonly origin: SearchOrigin;
  /** The model's f, or less to search only the executions with fewer failures. */
  readonly budget: number;
  /** Maximum total number of products, counted after `Layer.joined` has combined them. */
  readonly maxStates: number;
  /** Whether to keep products with different numbers of messages apart, which is slower. */
  readonly countsMessages?: boolean;
}

/** The end of a finding's execution, from which `backtrack.ts` recovers the earlier rounds. */
type FindingEnd = ExecutionSuffix & Pick<SearchFinding, 'misbehaviour'>;

export class ProductSearch {
  /** The number of products after each completed round, starting with the origin. */
  readonly states: number[] = [];
  /** The number of successors, including repeats. */
  transitions = 0;
  /** An upper bound on the messages in any execution. It is exact with `countsMessages`. */
  mostMessages = 0;
  readonly statistics: DecisionStatistics;
  /** The products after the last completed round. */
  products: Products = [];
  /**
   * The round under way, the fraction of it that is done, the work spent before it, the products
   * that it has reached, and the share of its products that the previous round kept when joining.
   */
  readonly progress = { round: 0, done: 0, spentBefore: 0, reached: 0, joinedShare: 1 };
  /** What could be forged in each round that has begun. Empty if nothing can be. */
  readonly menus: Menus[] = [];
  readonly #rounds: SearchedRound[] = [];
  readonly #maxFaulty: number;

  constructor(readonly options: ProductSearchOptions) {
    const { space, budget } = options;
    this.#maxFaulty = failuresOf(space.tables.model).blamesProcesses ? budget : 0;
    this.statistics = new DecisionStatistics(space, this.#maxFaulty);
  }

  /**
   * Returns the first finding, or undefined if there is none.
   * @throws LimitReached; Misbehaviour from `init`; whatever else the tables throw
   */
  *run(): Work<SearchFinding | undefined> {
    const { tables } = this.options.space;
    let ending = yield* this.#begin();
    while (!ending && this.progress.round < tables.model.rounds) ending = yield* this.#nextRound();
    if (!ending) return undefined;
    // Retracing repeats steps that have been paid for.
    const execution = yield* tables.meter.unlimited(
      executionAlong(this.options, this.#rounds, ending),
    );
    return { execution, misbehaviour: ending.misbehaviour };
  }

  *#begin(): Work<FindingEnd | undefined> {
    const { origin, space } = this.options;
    space.tables.recorder.beginState();
    this.progress.round = origin.round;
    const products = origin.products();
    this.#complete(products);
    for (const product of products) {
      const members = yield* this.#violationIn(product);
      if (members) return { members, tally: product.tally, known: product.known, events: [] };
    }
    return undefined;
  }

  *#nextRound(): Work<FindingEnd | undefined> {
    const { space, budget, countsMessages = false } = this.options;
    const { model, meter, recorder, isAnonymous } = space.tables;
    const sample =
      space.repertoire.sample &&
      new RoundSample(space, this.#maxFaulty, this.products, this.#rounds.at(-1));
    if (sample) this.products = sample.products;
    const { progress, products: from } = this;
    Object.assign(progress, { round: progress.round + 1, spentBefore: meter.spent });
    const round = new Round(
      space,
      progress.round,
      budget,
      new Menus(space, progress.round, sample),
    );
    const failedSend = yield* this.#send(round);
    if (failedSend) return failedSend;
    if (space.adversary.forging) this.menus.push(round.menus);
    const reached = new Layer(model.n, isAnonymous, countsMessages);
    const parents = new IntList();
    for (const next of round.successors(from, (products) => this.#checkAhead(products))) {
      if (next === undefined) {
        yield 0;
        continue;
      }
      this.transitions++;
      this.mostMessages = Math.max(this.mostMessages, next.messages);
      progress.done = next.branch.parent / from.length;
      if (!reached.add(next)) continue;
      parents.push(next.branch.parent);
      progress.reached = reached.length;
      const ending = yield* this.#findingEndIn(round, next);
      if (ending) return ending;
    }
    this.#rounds.push({ round: progress.round, from, menus: round.menus, reached, parents });
    meter.spend(reached.length * model.n * COST.lookup);
    const isJoined = progress.round < model.rounds && !sample;
    this.#complete(isJoined ? yield* recorder.notingSteps(reached.joined(space.sets)) : reached);
    progress.joinedShare = this.products.length / reached.length;
    return undefined;
  }

  #complete(products: Products): void {
    this.products = products;
    this.states.push(products.length);
    this.progress.done = 0;
    if (this.states.reduce((sum, it) => sum + it) > this.options.maxStates)
      throw new LimitReached();
  }

  /** All members send before any receives, because a Byzantine process can copy their messages. */
  *#send({ senders, round }: Round): Work<FindingEnd | undefined> {
    const { sets, tables } = this.options.space;
    for (const chunk of distinctSenders(this.products, sets, tables)) {
      if (tables.isBatched) tables.announceSends(chunk, round);
      for (const { member, process, position, index } of chunk) {
        tables.recorder.noteStep();
        const misbehaviour = catchMisbehaviour(() => senders.send(member, process));
        if (!misbehaviour) continue;
        const product = this.products.at(index)!;
        const members = leastFaultyIn(product.sets, sets).with(position, member);
        return { members, tally: product.tally, known: product.known, events: [], misbehaviour };
      }
      yield 0;
    }
    return undefined;
  }

  /**
   * Looks for a misbehaviour in the steps to a new product, and otherwise for a violation in it.
   */
  *#findingEndIn(round: Round, next: Successor): Work<FindingEnd | undefined> {
    const { sets } = this.options.space;
    const { misbehaviour } = round.receivers;
    // `MISBEHAVED` sorts before every member, so only the first of each set is checked.
    const culprit = misbehaviour
      ? next.sets.findIndex((set) => sets.at(set, 0) === MISBEHAVED)
      : -1;
    // The member that each process must reach, or undefined if any will do.
    const targets =
      culprit < 0
        ? yield* this.#violationIn(next)
        : Array.from(next.sets, (_, p) => (p === culprit ? MISBEHAVED : undefined));
    if (!targets) return undefined;
    const { events, members } = round.explain(next, targets, [...targets.keys()]);
    const { tally, known } = this.products.at(next.branch.parent)!;
    return { members, tally, known, events: [events], ...(culprit >= 0 && { misbehaviour }) };
  }

  *#checkAhead(products: Iterable<Product>): Work<void> {
    const { checker } = this.options;
    if (checker.checkAhead && checker.checksRound(this.progress.round))
      yield* checker.checkAhead(products, this.#checkContext);
  }

  get #checkContext(): CheckContext {
    const { tables, sets } = this.options.space;
    return { round: this.progress.round, maxFaulty: this.#maxFaulty, tables, sets };
  }

  *#violationIn(product: Product): Work<readonly Member[] | undefined> {
    const { checker: judge, space } = this.options;
    const { round } = this.progress;
    if (round === space.tables.model.rounds) this.statistics.add(product);
    if (!judge.checksRound(round)) return undefined;
    return yield* judge.violationIn(product, this.#checkContext);
  }
}
