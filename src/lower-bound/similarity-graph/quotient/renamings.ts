/**
 * All permutations of 0 … size−1, numbered in lexicographic order: 0 is the identity. A permutation
 * is kept as its number; where it goes with position i is `images[number·size + i]`.
 */
export class Renamings {
  static readonly #known = new Map<number, Renamings>();

  static of(size: number): Renamings {
    const known = Renamings.#known.get(size) ?? new Renamings(size);
    Renamings.#known.set(size, known);
    return known;
  }

  readonly count: number;
  #images: Uint8Array | undefined;

  private constructor(readonly size: number) {
    this.count = factorial(size);
  }

  /** Listed on first use; never used with many processes. */
  get images(): Uint8Array {
    this.#images ??= listed(this.size);
    return this.#images;
  }

  /** The number of a permutation given by its images. */
  numberOf(images: ArrayLike<number>): number {
    const { size } = this;
    let number = 0;
    for (let i = 0; i < size; i++) {
      let smaller = 0;
      for (let j = i + 1; j < size; j++) if (images[j]! < images[i]!) smaller++;
      number = number * (size - i) + smaller;
    }
    return number;
  }
}

const identities: (readonly number[])[] = [];

/** 0 … size−1. It is needed several times for each state, so it is made once. */
export function identity(size: number): readonly number[] {
  identities[size] ??= Array.from({ length: size }, (_, i) => i);
  return identities[size];
}

/** Where the renaming with this number takes each position. */
export function imagesOf(size: number, renaming: number): ArrayLike<number> {
  if (renaming === 0) return identity(size);
  return Renamings.of(size).images.subarray(renaming * size, (renaming + 1) * size);
}

export function factorial(size: number): number {
  return size < 2 ? 1 : size * factorial(size - 1);
}

function listed(size: number): Uint8Array {
  const count = factorial(size);
  const images = new Uint8Array(count * size);
  for (let number = 0; number < count; number++) {
    let [rest, weight, free] = [number, count, (1 << size) - 1];
    for (let i = 0; i < size; i++) {
      weight /= size - i;
      let lowest = free;
      for (let skip = Math.floor(rest / weight); skip > 0; skip--) lowest &= lowest - 1;
      const image = 31 - Math.clz32(lowest & -lowest);
      images[number * size + i] = image;
      free &= ~(1 << image);
      rest %= weight;
    }
  }
  return images;
}

/**
 * The group that some renamings of n processes generate, with all its elements: it is meant for
 * small n.
 */
export class Subgroup {
  readonly #renamings: Renamings;
  readonly #generators: (readonly number[])[] = [];
  #elements: readonly (readonly number[])[];
  #members = new Set<number>([0]);

  constructor(readonly n: number) {
    this.#renamings = Renamings.of(n);
    this.#elements = [identity(n)];
  }

  get order(): number {
    return this.#elements.length;
  }

  add(renaming: readonly number[]): void {
    if (this.order === factorial(this.n) || this.#members.has(this.#renamings.numberOf(renaming)))
      return;
    this.#generators.push(renaming);
    this.#close();
  }

  /** Everything that the generators lead to. */
  #close(): void {
    const elements = [this.#elements[0]!];
    this.#members = new Set([0]);
    for (const element of elements) {
      for (const generator of this.#generators) {
        const next = element.map((p) => generator[p]!);
        const number = this.#renamings.numberOf(next);
        if (this.#members.has(number)) continue;
        this.#members.add(number);
        elements.push(next);
      }
    }
    this.#elements = elements;
  }
}
