import type { Execution } from '../../kernel/index.js';
import { faultyIn, isFailureFree, withFailures } from '../../model/failures/omissions.js';
import { formatExecution } from '../../model/notation/notation.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import { type Chain, changesSoFar } from '../../similarity/chain/chain.js';
import { withChange } from '../../similarity/chain/changes-between.js';
import {
  type Change,
  type Derivation,
  effect,
  length,
  linksOf,
  type Parts,
  partsOf,
  stepActionOf,
} from '../../similarity/chain/derivation.js';
import { BoundedCache } from '../../support/collections/bounded-cache.js';
import { once } from '../../support/collections/lazy.js';
import { actionBetween, isTextbookAction, type LevelAction } from './level-action.js';

/**
 * One level of a proof that is read from the top down: the whole chain, a ≈ within it, or a single
 * link. It is a `Derivation` together with its place in the chain, and so with real executions at
 * its ends. Parts are built on demand, because a hundred processes put thousands of them on the way
 * to one link.
 */
export class ProofLevel {
  readonly derivation: Derivation;
  readonly links: bigint;
  /** The first execution as the derivation's changes expect it, without the chain's `spelling`. */
  readonly #start: Execution;
  readonly #built = new BoundedCache<number, ProofLevel>(16);

  /**
   * @param from the number of the first execution
   * @param index the level's position among the parts of `parent`, from 0
   */
  constructor(
    readonly chain: Pick<Chain, 'model' | 'start' | 'derivation' | 'spelling' | 'ownNames'>,
    readonly from = 0n,
    readonly parent?: ProofLevel,
    readonly index = 0,
  ) {
    this.derivation = parent ? parent.#division().parts.at(index)! : chain.derivation;
    this.links = length(this.derivation);
    this.#start = parent
      ? changed(parent.#start, changesSoFar({ ...parent.#division(), next: index }))
      : chain.start;
  }

  readonly #end = once(() => changed(this.#start, effect(this.derivation)));
  readonly #action = once(() => {
    const own = stepActionOf(this.derivation);
    return isTextbookAction(own) ? own : actionBetween(this.chain.model, this.#start, this.#end());
  });
  readonly #division = once(() => divide(this.derivation, this.from));

  get first(): Execution {
    return this.chain.spelling?.(this.#start) ?? this.#start;
  }

  get last(): Execution {
    return this.chain.spelling?.(this.#end()) ?? this.#end();
  }

  /** The author's name for an execution, or else the textbook's if nothing fails in it. */
  nameOf(execution: Execution): string | undefined {
    const own = this.chain.ownNames?.[formatExecution(execution)];
    return own ?? (isFailureFree(execution) ? textbookNameOf(execution) : undefined);
  }

  get action(): LevelAction {
    return this.#action();
  }

  /** The number of the last execution, and so of the last link. */
  get to(): bigint {
    return this.from + this.links;
  }

  get isLink(): boolean {
    return this.links <= 1n;
  }

  /** The witness that the chain names, if this level is a link. */
  get witness(): number | undefined {
    const { derivation } = this.#division();
    return derivation.kind === 'link' ? derivation.witness : undefined;
  }

  /** The number of parts. A link has none. */
  get size(): number {
    return this.isLink ? 0 : this.#division().parts.length;
  }

  part(index: number): ProofLevel {
    const from = this.#division().starts[index]!;
    return (
      this.#built.get(index) ??
      this.#built.set(index, new ProofLevel(this.chain, from, this, index))
    );
  }

  /** The parts that are single links. */
  get ownLinks(): readonly ProofLevel[] {
    const { parts, starts } = this.#division();
    return starts.flatMap((_, i) => (linksOf(parts, i) === 1n ? this.part(i) : []));
  }

  /** The levels from the whole chain down to this one. */
  get path(): readonly ProofLevel[] {
    return [...(this.parent?.path ?? []), this];
  }

  /** The processes that are faulty at either end. */
  get faulty(): readonly number[] {
    return [...new Set([...faultyIn(this.#start), ...faultyIn(this.#end())])];
  }

  /** The processes that are faulty at an end of this level, but not of the level above. */
  get spent(): readonly number[] {
    const above = new Set(this.parent?.faulty);
    return this.faulty.filter((p) => !above.has(p));
  }

  /** The part that shows the recursion best, because it leads to one more crash if any does. */
  get deeper(): ProofLevel {
    const { parts, starts } = this.#division();
    const gaps = [...starts.keys()].filter((i) => linksOf(parts, i) > 1n);
    const { kind } = this.action;
    // The first parts are untypical. Validity alone decides much of the first turn. Silencing needs
    // no new crash for the later rounds, and its crash only reaches its round with the first drop.
    const untypical = kind === 'silence' ? 2 : kind === 'inputs' ? 1 : 0;
    return this.part(gaps[untypical] ?? gaps.at(-1) ?? 0);
  }

  /** The link at the end of the path that always opens the `deeper` part. */
  get deepest(): ProofLevel {
    return this.isLink ? this : this.deeper.deepest;
  }

  /** The level of the link that leads to an execution, or else of the nearest link. */
  link(number: bigint): ProofLevel {
    if (this.isLink) return this;
    const index = this.#division().starts.findLastIndex((from, i) => i === 0 || from < number);
    return this.part(index).link(number);
  }

  /** The smallest level with both of these executions, unless the chain ends before them. */
  around(from: bigint, to: bigint): ProofLevel | undefined {
    return this.link(to).path.findLast((it) => it.from <= from && to <= it.to);
  }

  /** Follows the indices of parts downwards, and stops at the first one that does not exist. */
  descend([index = -1, ...rest]: readonly number[]): ProofLevel {
    const exists = Number.isInteger(index) && index >= 0 && index < this.size;
    return exists ? this.part(index).descend(rest) : this;
  }
}

interface Division {
  readonly derivation: Derivation;
  readonly parts: Parts;
  /** The number of each part's first execution. */
  readonly starts: readonly bigint[];
}

/** A lemma with only one part would repeat its action, so it shows the parts of that part. */
function divide(derivation: Derivation, from: bigint): Division {
  const parts = partsOf(derivation);
  if (parts.length === 1) return divide(parts.at(0)!, from);
  const starts: bigint[] = [];
  for (let i = 0, at = from; i < parts.length; at += linksOf(parts, i++)) starts.push(at);
  return { derivation, parts, starts };
}

function changed(execution: Execution, changes: readonly Change[]): Execution {
  const { inputs, crashes, omissions = [] } = changes.reduce(withChange, execution);
  return withFailures(
    inputs,
    crashes.toSorted((a, b) => a.process - b.process),
    omissions,
  );
}
