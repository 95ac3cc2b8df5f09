import type { Execution } from '../../kernel/model/execution.js';
import { at, type Chain } from '../../lower-bound/chain/chain.js';
import { ChainPart } from '../chain-part.js';
import { claimOf, claimProof, claimTitle, type LevelClaim } from './claim.js';
import { type BoardPair, chainBoard, pairOf } from './pair.js';
import { describeSpread, stillZero } from './step-sentences.js';

/**
 * One level of the textbook chain's recursion: the whole chain, a sub-proof or a single link. The
 * proof silences a process by dropping its messages, and drops a message by first silencing its
 * receiver from the next round.
 */
export class ProofLevel {
  readonly #part: ChainPart;
  readonly claim: LevelClaim;

  /** Without a parent, the level is the whole chain. */
  constructor(
    readonly chain: Chain,
    readonly parent?: ProofLevel,
    readonly index = 0,
  ) {
    this.#part = parent ? parent.#part.part(index) : new ChainPart(chain.derivation);
    this.claim = claimOf(this.#part.derivation);
  }

  get title(): string {
    return claimTitle(this.claim, this.chain.model);
  }

  get links(): number {
    return Number(this.#part.length);
  }

  get isLink(): boolean {
    return this.#part.derivation.kind === 'link';
  }

  /** True for a link that changes a last-round message, which is the recursion's base case. */
  get isBaseCase(): boolean {
    return 'to' in this.claim && this.claim.round === this.chain.model.rounds;
  }

  /** The levels from the whole chain down to this one. */
  get path(): readonly ProofLevel[] {
    return [...(this.parent?.path ?? []), this];
  }

  /** The sub-proofs and links of the next level. A link has none. */
  get parts(): readonly ProofLevel[] {
    return this.#part.firsts.map((_, i) => new ProofLevel(this.chain, this, i));
  }

  /** The part to open next on the way to the base case. A link returns its parent's choice. */
  get deeper(): ProofLevel {
    if (this.isLink) return this.parent!.deeper;
    const { parts } = this;
    // The part that changes p1's input is the first with mixed inputs, so its witnesses matter.
    if (this.parent === undefined) return parts[1]!;
    return parts.find((it) => 'to' in it.claim && it.isLink === it.isBaseCase) ?? parts[0]!;
  }

  get first(): Execution {
    return at(this.chain, this.#part.first - 1n).execution;
  }

  get last(): Execution {
    return at(this.chain, this.#part.first - 1n + this.#part.length).execution;
  }

  /** Follows part numbers downwards, and stops at the first one that does not exist. */
  descend([index, ...rest]: readonly number[]): ProofLevel {
    return (index === undefined ? undefined : this.parts[index]?.descend(rest)) ?? this;
  }

  /** The two ends of this level. Only the ends of a link have a witness, and so show views. */
  pair(): BoardPair {
    const { first, last, links, chain } = this;
    const { model } = chain;
    // Marks show who would report one changed message. For larger changes they cover everything.
    const isMarked = this.isLink || 'to' in this.claim;
    const before = chainBoard(model, first, isMarked ? last : first);
    const after = chainBoard(model, last, isMarked ? first : last);
    if (this.isLink) return pairOf(before, after);
    return {
      before,
      after,
      captions: ['First execution of this level', 'Last execution of this level'],
      outcome: undefined,
      between: { links },
    };
  }

  words(): string {
    if (!this.isLink) return claimProof(this.claim, this.chain.model);
    const { comparison } = this.pair().after;
    return `${stillZero(comparison)} ${describeSpread(comparison)}`;
  }
}
