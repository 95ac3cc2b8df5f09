import type { Value } from '../../kernel/model/execution.js';
import type { Work } from '../../work.js';
import type { Problem } from '../algorithm/property.js';
import type { StepTables } from '../merging/step-tables.js';
import type { Product } from './layer.js';
import type { Member, MemberSets } from './members.js';
import type { Memory } from './space.js';

/** Checks the properties on products. A product's tally has no meaning outside its judge. */
export interface Judge extends Memory {
  /** The initial products. Every process may have any of a product's `inputs`, which list high
   * values first so that counterexamples resemble those of the proof. */
  readonly starts: readonly { readonly inputs: readonly Value[]; readonly tally: number }[];
  /** Whether members must keep their inputs. */
  readonly keepsInputs: boolean;
  /** Whether `violationIn` has anything to check after this round. */
  looksAt(round: number): boolean;
  /**
   * A configuration of the product that violates a property, as a member for each process.
   * @throws NoAnswer if a custom property misbehaves
   */
  violationIn(product: Product, at: JudgedPlace): Work<readonly Member[] | undefined>;
}

/** Where a product is, and what its numbers mean. */
export interface JudgedPlace {
  readonly round: number;
  readonly mostFaulty: number;
  readonly tables: StepTables;
  readonly sets: MemberSets;
}

/** Whether there is a custom property or a check, which may distinguish processes. */
export function hasCustomProperty({ properties }: Problem): boolean {
  return properties.some((it) => typeof it !== 'string');
}

/** Whether a check looks at the processes' states. */
export function hasInvariant({ properties }: Problem): boolean {
  return properties.some((it) => typeof it !== 'string' && it.invariant !== undefined);
}
