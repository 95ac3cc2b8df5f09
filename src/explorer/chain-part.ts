import {
  type Derivation,
  length,
  linksOf,
  type Parts,
  partsOf,
} from '../lower-bound/chain/derivation.js';

/**
 * A node in the tree that describes a chain: a single link, or a lemma, which is a sequence of
 * smaller parts. Parts are created on demand, because with a hundred processes there are thousands
 * of them on the way to a single link.
 */
export class ChainPart {
  readonly length: bigint;
  #division: { readonly parts: Parts; readonly firsts: readonly bigint[] } | undefined;
  /** The child on the most recent path. Cached because it usually contains the next link too. */
  #entered: ChainPart | undefined;

  /**
   * `first` is the part's first link number (from 1), and `index` its index in `parent` (from 0).
   */
  constructor(
    readonly derivation: Derivation,
    readonly first = 1n,
    readonly parent?: ChainPart,
    readonly index = 0,
  ) {
    this.length = length(derivation);
  }

  /** The first link number of each child. A single link has no children. */
  get firsts(): readonly bigint[] {
    return this.#divided().firsts;
  }

  part(index: number): ChainPart {
    if (this.#entered?.index === index) return this.#entered;
    const { parts, firsts } = this.#divided();
    return new ChainPart(parts.at(index)!, firsts[index], this, index);
  }

  /** The children that consist of a single link. */
  links(): readonly ChainPart[] {
    const { parts, firsts } = this.#divided();
    return firsts.flatMap((_, i) => (linksOf(parts, i) === 1n ? [this.part(i)] : []));
  }

  /** The index of the child that contains a link, or else of the nearest child. */
  indexOf(link: bigint): number {
    return this.firsts.findLastIndex((first, i) => i === 0 || first <= link);
  }

  /** The path from this part down to a link: the enclosing lemmas, then the link itself. */
  pathTo(link: bigint): readonly ChainPart[] {
    const path: ChainPart[] = [this];
    for (let it = path[0]!; it.derivation.kind !== 'link'; path.push(it)) {
      it.#entered = it.part(it.indexOf(link));
      it = it.#entered;
    }
    return path;
  }

  #divided() {
    if (this.#division === undefined) {
      const [parts, firsts] = [partsOf(this.derivation), [] as bigint[]];
      for (let [i, at] = [0, this.first]; i < parts.length; at += linksOf(parts, i++))
        firsts.push(at);
      this.#division = { parts, firsts };
    }
    return this.#division;
  }
}
