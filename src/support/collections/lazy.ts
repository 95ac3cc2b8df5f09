/** Wraps a function so that it computes its result only on the first call. */
export function once<T>(make: () => T): () => T {
  let cached: { readonly it: T } | undefined;
  return () => {
    cached ??= { it: make() };
    return cached.it;
  };
}

/** A list whose elements are computed on first access and then cached. */
export class LazyList<T> {
  readonly #items: T[] = [];

  constructor(
    readonly length: number,
    readonly make: (i: number) => T,
  ) {}

  /** Element `i`, from 0 to length − 1. */
  at(i: number): T {
    if (!(i in this.#items)) this.#items[i] = this.make(i);
    return this.#items[i]!;
  }
}
