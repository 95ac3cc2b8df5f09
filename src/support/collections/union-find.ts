/** Disjoint sets over 0 … size−1 (Galler and Fischer), with path halving and union by size. */
export class UnionFind {
  /** Each element's parent. A root stores the negated size of its set. */
  readonly #parent: Int32Array;
  #sets: number;

  constructor(size: number) {
    this.#parent = new Int32Array(size).fill(-1);
    this.#sets = size;
  }

  /** The number of sets. */
  get sets(): number {
    return this.#sets;
  }

  find(element: number): number {
    const parent = this.#parent;
    let root = element;
    for (let up = parent[root]!; up >= 0; up = parent[root]!) {
      if (parent[up]! >= 0) parent[root] = parent[up]!;
      root = up;
    }
    return root;
  }

  union(a: number, b: number): void {
    let [root, other] = [this.find(a), this.find(b)];
    if (root === other) return;
    if (this.#parent[root]! > this.#parent[other]!) [root, other] = [other, root];
    this.#parent[root] = this.#parent[root]! + this.#parent[other]!;
    this.#parent[other] = root;
    this.#sets--;
  }
}
