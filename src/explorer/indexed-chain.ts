import type { Execution } from '../kernel/model/execution.js';
import type { Model } from '../kernel/model/model.js';
import { type Chain, type Step, Walk } from '../lower-bound/chain/chain.js';
import { withChange } from '../lower-bound/chain/changes-between.js';
import { children, effect, length } from '../lower-bound/chain/derivation.js';
import type { NumberedStep } from '../lower-bound/chain/excerpt.js';
import { textbookNameOf } from '../lower-bound/chain/textbook-name.js';
import { type Comparison, compare } from '../lower-bound/link/comparison.js';
import { type LinkReason, linkReason } from '../lower-bound/link/link-reason.js';
import { ChainPart } from './chain-part.js';
import type { Milestone, PositionRange } from './position.js';

/** A chain, or part of one, whose executions can be looked up by number. */
export interface IndexedChain extends PositionRange {
  readonly model: Model;
  /** The positions of α^0, α^1 … */
  readonly milestones: readonly Milestone[];
  /** The lemmas of the chain; undefined for a chain that the user wrote. */
  readonly lemmas: ChainPart | undefined;
  /** @throws RangeError if no execution has this number */
  readonly at: (index: bigint) => NumberedStep;
}

/** The number of executions cached for stepping back and forth. */
const CACHE_SIZE = 64;

/**
 * Indexes a generated chain of any length. Sequential access is much cheaper than random access.
 */
export function indexChain(chain: Chain): IndexedChain {
  let [walk, reached] = [new Walk(chain), 0n];
  const known = new Map<bigint, NumberedStep>();
  const at = (index: bigint): NumberedStep => {
    const found = known.get(index);
    if (found !== undefined) return found;
    if (index === reached + 1n) walk.next();
    else walk = new Walk(chain, index);
    reached = index;
    const step = { index, ...walk.current, name: walk.name };
    if (known.size > CACHE_SIZE) known.clear();
    known.set(index, step);
    return step;
  };
  const [lemmas, milestones] = [new ChainPart(chain.derivation), milestonesOf(chain)];
  return { model: chain.model, first: 0n, last: lemmas.length, milestones, lemmas, at };
}

/** Indexes a list of executions; the first one has the number `first`. */
export function indexSteps(model: Model, first: bigint, steps: readonly Step[]): IndexedChain {
  const numbered = steps.map((step, i): NumberedStep => {
    return { index: first + BigInt(i), ...step, name: nameOf(step.execution) };
  });
  const milestones = numbered.flatMap(({ index, name }) => (name ? [{ index, name }] : []));
  const at = (index: bigint): NumberedStep => {
    const step = numbered[Number(index - first)];
    if (step === undefined) throw new RangeError(`execution ${index} is not on the page`);
    return step;
  };
  const last = first + BigInt(steps.length - 1);
  return { model, first, last, milestones, lemmas: undefined, at };
}

/** α^i, if no process fails and exactly p0 … p(i−1) have input 1. */
function nameOf(execution: Execution): string | undefined {
  const { crashes, omissions = [] } = execution;
  return crashes.length + omissions.length === 0 ? textbookNameOf(execution) : undefined;
}

/**
 * The positions of α^0, α^1 … between the outermost lemmas. They are found by applying each lemma's
 * effect, because looking up each execution takes seconds for a hundred processes.
 */
function milestonesOf({ start, derivation }: Chain): readonly Milestone[] {
  const parts = derivation.kind === 'lemma' ? children(derivation) : [derivation];
  let [index, execution] = [0n, start];
  const ends = [{ index, name: nameOf(execution) }];
  for (const part of parts) {
    index += length(part);
    execution = effect(part).reduce(withChange, execution);
    ends.push({ index, name: nameOf(execution) });
  }
  return ends.flatMap(({ index: at, name }) => (name ? [{ index: at, name }] : []));
}

/** A link's two executions, and the kernel's comparison of them. */
export interface ComparedLink {
  readonly before: NumberedStep;
  readonly after: NumberedStep;
  readonly comparison: Comparison;
  readonly reason: LinkReason;
}

/**
 * A chain's links, compared on demand. Link i leads to execution i. A chain with a single execution
 * has no links, so that execution is compared with itself.
 */
export class ComparedLinks {
  #latest: ComparedLink | undefined;

  readonly range: PositionRange;

  constructor(readonly chain: IndexedChain) {
    const { first, last } = chain;
    this.range = { first: last === first ? first : first + 1n, last };
  }

  /** Caches the latest result, because switching tabs requests the same link again. */
  at(link: bigint): ComparedLink {
    if (this.#latest?.after.index === link) return this.#latest;
    const { first, model } = this.chain;
    const before = this.chain.at(link > first ? link - 1n : link);
    const after = link === before.index ? before : this.chain.at(link);
    const comparison = compare(model, before.execution, after.execution);
    this.#latest = { before, after, comparison, reason: linkReason(comparison) };
    return this.#latest;
  }
}
