import type { Model } from '../../kernel/model/model.js';
import { UnionFind } from '../../support/collections/union-find.js';
import type { ParsedTerm } from '../read/terms.js';
import type { Scored } from './search.js';
import type { KeyPair, SignState } from './sign-states.js';

export interface ScoredSign extends SignState {
  readonly term: ParsedTerm;
}

/** An unreadable line counts as this many false signs. */
const UNREADABLE = 100;

/** How far a draft has got: which of its signs hold, and what their links connect. */
export class ScoredDraft implements Scored {
  /** False signs, trivial or unproven signs, executions joined (negated), and separate pieces. */
  readonly score: readonly number[];
  readonly #nodes = new Map<string, number>();
  readonly #components: UnionFind;

  /**
   * @param signs by their line and their place in it, which a slip's edit does not change
   * @param unreadable the lines that were left out, so that they do not hide the others
   */
  constructor(
    readonly signs: ReadonlyMap<string, ScoredSign>,
    readonly unreadable: readonly number[],
    readonly model: Model,
  ) {
    const links = this.#pairs('links');
    for (const pair of [this.#ends, ...links])
      for (const key of pair) if (!this.#nodes.has(key)) this.#nodes.set(key, this.#nodes.size);
    this.#components = new UnionFind(this.#nodes.size);
    for (const [before, after] of links)
      this.#components.union(this.#nodes.get(before)!, this.#nodes.get(after)!);

    const weak = this.#count((sign) => isTrivial(sign) || this.isUnproven(sign));
    const { sets } = this.#components;
    this.score = [this.falseSigns, weak, sets - this.#nodes.size, sets];
  }

  get falseSigns(): number {
    return UNREADABLE * this.unreadable.length + this.#count(({ isFalse }) => isFalse);
  }

  /** Whether the links lead from α^0 to α^n. */
  get connectsEnds(): boolean {
    return this.#connects(this.#ends);
  }

  /** A text that is equal for two drafts that state the same links. */
  get meaning(): string {
    const moves = this.#pairs('links').filter(([before, after]) => before !== after);
    return [...new Set(moves.map((pair) => pair.toSorted().join('~')))].sort().join();
  }

  /** The executions other than α^0 and α^n that have only one neighbour. */
  get looseEnds(): readonly string[] {
    const degrees = new Map(this.#ends.map((key) => [key, 2]));
    for (const pair of this.#pairs('links', 'gaps', 'failures'))
      if (pair[0] !== pair[1])
        for (const key of pair) degrees.set(key, (degrees.get(key) ?? 0) + 1);
    return [...degrees].flatMap(([key, degree]) => (degree === 1 ? key : []));
  }

  /** Whether a sign is a ≈ that does not follow from the stated links. */
  isUnproven({ gaps }: SignState): boolean {
    return gaps.some((pair) => !this.#connects(pair));
  }

  /**
   * Whether an edit gives some ~ other executions that this draft has already connected, so that
   * the step leads back instead of forwards.
   */
  isRetracedBy(edited: ScoredDraft): boolean {
    return [...edited.signs].some(([id, { term, links }]) => {
      if (term.sign !== '~' || !links.every((pair) => this.#connects(pair))) return false;
      const { links: held = [], failures = [], gaps = [] } = this.signs.get(id) ?? {};
      if (links === held) return false;
      const written = new Set([...held, ...failures, ...gaps].map((pair) => pair.join('~')));
      return links.some((pair) => !written.has(pair.join('~')));
    });
  }

  get #ends(): KeyPair {
    return ['0'.repeat(this.model.n), '1'.repeat(this.model.n)];
  }

  #connects(pair: KeyPair): boolean {
    const [before, after] = pair.map((key) => this.#nodes.get(key));
    if (before === undefined || after === undefined) return false;
    return this.#components.find(before) === this.#components.find(after);
  }

  #pairs(...kinds: readonly ('links' | 'gaps' | 'failures')[]): readonly KeyPair[] {
    // A ≈ states links only if all its instances are links.
    const pairsOf = (sign: SignState): readonly KeyPair[] =>
      kinds.flatMap((kind) => (kind === 'links' && sign.gaps.length > 0 ? [] : sign[kind]));
    return [...this.signs.values()].flatMap(pairsOf);
  }

  #count(test: (sign: ScoredSign) => boolean): number {
    return [...this.signs.values()].filter(test).length;
  }
}

/** Whether a ~ or ≈ has the same execution on both sides in every instance. */
export function isTrivial({ term, isFalse, links, gaps }: ScoredSign): boolean {
  const isStep = (term.sign === '~' || term.sign === '≈') && term.value.kind !== 'ellipsis';
  return (
    isStep && !isFalse && gaps.length === 0 && links.every(([before, after]) => before === after)
  );
}
