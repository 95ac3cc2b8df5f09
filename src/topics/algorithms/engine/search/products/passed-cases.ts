import { Rows } from '../../../../../support/collections/rows.js';
import { COST } from '../../runtime/work-meter.js';
import { choicesWithin } from './choices.js';
import type { Product } from './layer.js';
import type { Member } from './members.js';
import type { CheckContext } from './property-checker.js';
import { type Visibility, VisibleMembers } from './visible-members.js';

const CONFIGURATIONS_PER_YIELD = 64;

/** A configuration that has not passed yet. */
export interface Candidate {
  readonly members: readonly Member[];
  readonly tally: number;
  /** The round, the tally, and what the properties can see of each member. */
  readonly row: readonly number[];
}

/** The configurations and whole products that have passed, as the properties see them. */
export class PassedCases {
  readonly #visible: VisibleMembers;
  readonly #configurations: Rows;
  readonly #products: Rows;
  readonly #row: Int32Array;

  constructor(
    n: number,
    readonly visibility: Visibility,
  ) {
    this.#visible = new VisibleMembers(visibility);
    this.#configurations = new Rows(n + 2);
    this.#products = new Rows(n + 3);
    this.#row = new Int32Array(n + 2);
  }

  add({ row }: Candidate): void {
    this.#row.set(row);
    this.#configurations.intern(this.#row);
  }

  addProduct(product: Product, context: CheckContext): void {
    this.#products.intern(this.#rowOf(product, context));
  }

  hasProduct(product: Product, context: CheckContext): boolean {
    return this.#products.find(this.#rowOf(product, context)) !== undefined;
  }

  /** It also yields undefined from time to time, so that the caller can pause. */
  *candidatesIn(
    products: readonly Product[],
    context: CheckContext,
  ): Generator<Candidate | undefined, void> {
    const { round, maxFaulty, tables } = context;
    const row = new Int32Array(this.#row.length);
    let count = 0;
    for (const { sets, tally } of products) {
      const lists = Array.from(sets, (set, p) => this.#visible.membersOf(set, p, context));
      row.set([round, tally]);
      for (const picked of choicesWithin(lists, { cost: maxFaulty, isSymmetric: false })) {
        tables.meter.spend(COST.branch);
        tables.recorder.noteStep();
        if (++count % CONFIGURATIONS_PER_YIELD === 0) yield undefined;
        for (let p = 0; p < picked.length; p++) row[p + 2] = picked[p]!.id;
        if (this.#configurations.find(row) !== undefined) continue;
        yield { members: picked.map(({ member }) => member), tally, row: Array.from(row) };
      }
    }
  }

  #rowOf({ sets, tally }: Product, context: CheckContext): Int32Array {
    const ids = Array.from(sets, (set, p) => this.#visible.idOf(set, p, context));
    return Int32Array.of(context.round, tally, context.maxFaulty, ...ids);
  }
}
