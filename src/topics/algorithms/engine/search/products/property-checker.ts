import type { Value } from '../../../../../kernel/model/execution.js';
import type { Work } from '../../../../../support/work.js';
import type { Problem } from '../../../algorithm/property.js';
import type { StepTables } from '../tables/step-tables.js';
import type { Product } from './layer.js';
import type { Member, MemberSets } from './members.js';
import type { PropertyMemory } from './space.js';

/**
 * Checks the properties on products, the sets of configurations that the exhaustive search works on
 * (`product-search.ts`). Each product has a tally: a number in which the checker records facts that
 * the processes' states need not show, such as a lost message. Only that checker interprets it.
 */
export interface PropertyChecker extends PropertyMemory {
  /** Where the search begins. Together, these products cover every input vector. */
  readonly initialProducts: readonly InitialProduct[];
  /** Whether members must keep their inputs. */
  readonly keepsInputs: boolean;
  /** Whether `violationIn` has anything to check after this round. */
  checksRound(round: number): boolean;
  /**
   * A configuration of the product that violates a property, as a member for each process.
   * @throws AlgorithmFaultError if a custom property misbehaves
   */
  violationIn(product: Product, at: CheckContext): Work<readonly Member[] | undefined>;
  /**
   * Checks the next few products at once, if that is faster. It only caches what passes, so
   * `violationIn` must still be called for each.
   * @throws like `violationIn`
   */
  checkAhead?(products: Iterable<Product>, at: CheckContext): Work<void>;
}

/** A product before the first round, described by the inputs that it allows. */
export interface InitialProduct {
  /**
   * Every process may have any of these. High values come first, so that counterexamples resemble
   * those of the proof.
   */
  readonly inputs: readonly Value[];
  /** If present, p0 has only this input. */
  readonly senderInput?: Value;
  readonly tally: number;
}

/** The inputs that a process may have in an initial product. */
export function inputsAt(
  { inputs, senderInput }: InitialProduct,
  process: number,
): readonly Value[] {
  return process === 0 && senderInput !== undefined ? [senderInput] : inputs;
}

/** The round after which a product is checked, and the tables that decode its numbers. */
export interface CheckContext {
  readonly round: number;
  readonly maxFaulty: number;
  readonly tables: StepTables;
  readonly sets: MemberSets;
}

/** Whether there is a custom property or a check, which may distinguish processes. */
export function hasCustomProperty({ properties }: Problem): boolean {
  return properties.some((it) => typeof it !== 'string');
}

/** Whether the properties stay the same if the processes are renumbered. */
export function isSymmetric(problem: Problem): boolean {
  return !hasCustomProperty(problem) && problem.validity !== 'sender';
}

/** Whether a check looks at the processes' states. */
export function hasInvariant({ properties }: Problem): boolean {
  return properties.some((it) => typeof it !== 'string' && it.invariant !== undefined);
}
