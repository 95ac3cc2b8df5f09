import {
  type Derivation,
  length,
  linksOf,
  type Parts,
  partsOf,
} from '../lower-bound/chain/derivation.js';

/**
 * A lemma or a single link at its place in a chain. On the way to one link of a hundred processes
 * there are thousands of parts, so a part is made only when it is asked for.
 */
export class ChainPart {
  readonly length: bigint;
  #division: { readonly parts: Parts; readonly firsts: readonly bigint[] } | undefined;
  /** The part in which the latest path goes on. The next link is usually in the same one. */
  #entered: ChainPart | undefined;

  /** `first` is the number of its first link, from 1; `index` its place in its parent, from 0. */
  constructor(
    readonly derivation: Derivation,
    readonly first = 1n,
    readonly parent?: ChainPart,
    readonly index = 0,
  ) {
    this.length = length(derivation);
  }

  /** The number of the first link of each of its parts. A single link has no parts. */
  get firsts(): readonly bigint[] {
    return this.#divided().firsts;
  }

  part(index: number): ChainPart {
    if (this.#entered?.index === index) return this.#entered;
    const { parts, firsts } = this.#divided();
    return new ChainPart(parts.at(index)!, firsts[index], this, index);
  }

  /** Those of its parts that are a single link. */
  links(): readonly ChainPart[] {
    const { parts, firsts } = this.#divided();
    return firsts.flatMap((_, i) => (linksOf(parts, i) === 1n ? [this.part(i)] : []));
  }

  /** Which of its parts contains a link, or is the nearest one. */
  indexOf(link: bigint): number {
    return this.firsts.findLastIndex((first, i) => i === 0 || first <= link);
  }

  /** The lemmas that contain a link, from this one on, and then the link. */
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
