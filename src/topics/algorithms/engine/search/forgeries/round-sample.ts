/*
 * Thins out a round of the exhaustive search, so that every edited message is tried in a few
 * contexts instead of all. A context is a reachable configuration together with a receiver.
 *
 * The round starts from single configurations, which are drawn from the products of the round
 * before (`../products/product-search.ts`). In each of them, every receiver still gets every whole
 * message, but only its own share of the edits.
 */

import type { IntList } from '../../../../../support/collections/int-list.js';
import { Random } from '../../../../../support/random.js';
import type { Product, Products } from '../products/layer.js';
import { isFaulty, type Member } from '../products/members.js';
import type { SearchSpace } from '../products/space.js';
import { hasEdited } from './adversary-state.js';

/** A completed round: the products that it started from, and the parent of each successor. */
interface PreviousRound {
  readonly round: number;
  readonly from: Products;
  readonly parents: IntList;
}

/** The seeded sample for one round. */
export class RoundSample {
  /** The drawn configurations, each as a product with one member per process. */
  readonly products: Product[] = [];
  /** The edited messages that some context has been given. */
  readonly tried = new Set<number>();
  readonly #random: Random;
  readonly #drawn = new Set<string>();
  /** The number of edits for each context. */
  readonly #share: number;

  /** @param previous the round before, whose successors are `from` */
  constructor(
    readonly space: SearchSpace,
    readonly maxFaulty: number,
    from: Products,
    previous: PreviousRound | undefined,
  ) {
    const round = (previous?.round ?? 0) + 1;
    const { edits, sample } = space.repertoire;
    const { configurations, tries } = sample![round]!;
    this.#random = new Random(round);
    const all = Array.from({ length: from.length }, (_, index) => from.at(index)!);
    const unedited = all.filter((it) => !hasEdited(it.known ?? 0));
    for (let i = 0; i < configurations && unedited.length > 0; i++)
      this.#draw(this.#random.pick(unedited)!, 1);
    const contexts = this.products.length * (space.tables.model.n - maxFaulty);
    this.#share = Math.ceil(((edits![round]?.length ?? 0) * tries) / contexts);

    // Every state that an edit has just led to is followed, and then at least one successor.
    const later = Math.ceil(configurations / (all.length - unedited.length));
    for (const [index, product] of all.entries()) {
      if (!hasEdited(product.known ?? 0)) continue;
      const parent = previous!.from.at(previous!.parents.at(index))!;
      const largest = Math.max(...product.sets.map((set) => space.sets.sizeOf(set)));
      this.#draw(product, hasEdited(parent.known ?? 0) ? Math.min(largest, later) : largest);
    }
  }

  /** The edits for one more context, from those that can be sent in it. New ones come first. */
  shareOf(edits: readonly number[]): readonly number[] {
    const share = new Set(edits.filter((it) => !this.tried.has(it)).slice(0, this.#share));
    const start = this.#random.below(edits.length);
    for (let i = 0; i < edits.length && share.size < this.#share; i++)
      share.add(edits[(start + i) % edits.length]!);
    for (const edit of share) this.tried.add(edit);
    return [...share];
  }

  /** Adds `count` configurations of a product, in which each process takes its members in turn. */
  #draw(product: Product, count: number): void {
    const { sets, tables } = this.space;
    const lists = this.#withFaultyChosen(product);
    // Attacks often treat all correct processes alike, or split them into two camps. Members are
    // numbered in the order of the menus, so similar members are at similar places in the lists.
    const camps = Array.from({ length: this.#random.pick([1, 2, lists.length])! }, () =>
      this.#random.fraction(),
    );
    const starts = lists.map(({ length }) => Math.floor(length * this.#random.pick(camps)!));
    for (let i = 0; i < count; i++) {
      tables.recorder.noteStep();
      const members = lists.map((list, p) => list[(starts[p]! + i) % list.length]!);
      const key = `${members} ${product.tally} ${product.known}`;
      if (this.#drawn.has(key)) continue;
      this.#drawn.add(key);
      this.products.push({
        ...product,
        sets: Int32Array.from(members, (it) => sets.numberOf([it])),
      });
    }
  }

  /** Each process's members, once as many processes as possible have been chosen to be faulty. */
  #withFaultyChosen(product: Product): readonly (readonly Member[])[] {
    const lists = Array.from(product.sets, (set) => this.space.sets.members(set));
    const order = this.#random.shuffled([...lists.keys()]);
    const faulty = new Set([
      ...order.filter((p) => lists[p]!.every(isFaulty)),
      ...order.filter((p) => lists[p]!.some(isFaulty)),
    ]);
    const chosen = [...faulty].slice(0, this.maxFaulty);
    return lists.map((list, p) => list.filter((it) => isFaulty(it) === chosen.includes(p)));
  }
}
