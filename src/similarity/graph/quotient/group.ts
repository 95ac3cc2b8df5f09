import { once } from '../../../support/collections/lazy.js';
import { factorial, identity, Renamings } from './renamings.js';

/**
 * A state's stabiliser: the renamings (permutations) of its processes that leave it unchanged. The
 * processes are identified by their positions 0 … size−1. `representative[i]` is the lowest
 * position to which a renaming maps i, so positions with the same entry are interchangeable.
 */
export interface Group {
  readonly size: number;
  readonly order: number;
  readonly representative: Uint8Array;
  /** The group's renamings, as their numbers in `Renamings`. */
  readonly elements: () => Int32Array;
  /** A renaming in the group that maps `from` to `to`, given as the image of each position. */
  readonly mapping: (from: number, to: number) => ArrayLike<number>;
}

/** The number of the group that contains only the identity. */
export const TRIVIAL = 0;

/** Interns groups, identifying each by a number. Number 0 is the trivial group of any size. */
export class Groups {
  readonly #groups: Group[] = [
    {
      size: 0,
      order: 1,
      representative: Uint8Array.from(identity(32)),
      elements: () => Int32Array.of(0),
      mapping: () => identity(32),
    },
  ];
  readonly #numbers = new Map<string, number>();

  at(number: number): Group {
    return this.#groups[number]!;
  }

  /** The number of the group with exactly these renamings, in increasing order. */
  of(size: number, elements: Int32Array): number {
    if (elements.length === 1) return TRIVIAL;
    const mapping = (from: number, to: number): ArrayLike<number> => {
      const { images } = Renamings.of(size);
      const element = elements.find((it) => images[it * size + from] === to);
      if (element === undefined) throw new Error('two positions are not alike');
      return images.subarray(element * size, (element + 1) * size);
    };
    const group = {
      size,
      order: elements.length,
      representative: orbitRepresentatives(size, elements),
      elements: () => elements,
      mapping,
    };
    return this.#numberOf(`${size}: ${elements}`, group);
  }

  /**
   * The number of the group that permutes the first `prefixLength` positions and the rest
   * separately.
   */
  ofTwoParts(size: number, prefixLength: number): number {
    const order = factorial(prefixLength) * factorial(size - prefixLength);
    if (order === 1) return TRIVIAL;
    const representative = Uint8Array.from({ length: size }, (_, i) =>
      i < prefixLength ? 0 : prefixLength,
    );
    const elements = once(() => preservingPrefix(size, prefixLength));
    const mapping = (from: number, to: number): ArrayLike<number> =>
      identity(size).map((i) => (i === from ? to : i === to ? from : i));
    return this.#numberOf(`${size} in parts ${prefixLength}`, {
      size,
      order,
      representative,
      elements,
      mapping,
    });
  }

  #numberOf(key: string, group: Group): number {
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#groups.push(group);
    this.#numbers.set(key, this.#groups.length - 1);
    return this.#groups.length - 1;
  }
}

function orbitRepresentatives(size: number, elements: Int32Array): Uint8Array {
  const { images } = Renamings.of(size);
  const representative = Uint8Array.from(identity(size));
  for (const element of elements) {
    for (let i = 0; i < size; i++)
      representative[i] = Math.min(representative[i]!, images[element * size + i]!);
  }
  return representative;
}

/**
 * All renamings that take the first `prefixLength` positions to the first `prefixLength` positions.
 */
function preservingPrefix(size: number, prefixLength: number): Int32Array {
  const { count, images } = Renamings.of(size);
  const elements: number[] = [];
  for (let number = 0; number < count; number++) {
    let isKept = true;
    for (let i = 0; i < prefixLength && isKept; i++)
      isKept = images[number * size + i]! < prefixLength;
    if (isKept) elements.push(number);
  }
  return Int32Array.from(elements);
}
