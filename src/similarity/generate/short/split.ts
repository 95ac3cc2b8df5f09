/**
 * How the short chain distributes its crashes. In round k, `sizes[k−1]` processes are silenced at a
 * time, in addition to those silenced in earlier rounds. The lengths are derived in
 * this folder's README. An act is the change that a silent group hides: its inputs flip, or it
 * loses or regains messages of the previous round. The chain leads from α^0 to α^n, the
 * failure-free executions with all inputs 0 and 1.
 */
export class Split {
  readonly n: number;
  readonly sizes: readonly number[];
  readonly #silent: readonly number[];
  readonly #steps: bigint[] = [];

  constructor(n: number, sizes: readonly number[]) {
    this.n = n;
    this.sizes = sizes;
    let sum = 0;
    this.#silent = [0, ...sizes.map((size) => (sum += size))];
  }

  get rounds(): number {
    return this.sizes.length;
  }

  /** The number of processes silenced together in round `k`. */
  size(k: number): number {
    return this.sizes[k - 1]!;
  }

  /** F_k: the number of processes that are silent at once by round `k`. */
  silent(k: number): number {
    return this.#silent[k]!;
  }

  /**
   * s_k: the number of groups in which the other processes lose the messages from the processes
   * silenced in round `k`.
   */
  groups(k: number): number {
    return Math.ceil((this.n - this.silent(k)) / this.size(k + 1));
  }

  /** m: the number of blocks in which the processes flip their inputs. */
  get blocks(): number {
    return Math.ceil(this.n / this.size(1));
  }

  /** The number of processes in the last block whose inputs have not been flipped yet. */
  get rest(): number {
    return this.n - (this.blocks - 1) * this.size(1);
  }

  /**
   * Whether only two processes are ever correct. An act then takes two links, except for the first
   * and last of the chain.
   */
  get isTight(): boolean {
    return this.silent(this.rounds) === this.n - 2;
  }

  /** a: the number of links in an act. */
  get act(): bigint {
    return this.isTight ? 2n : 1n;
  }

  /**
   * Whether a round-`k` group and its successor, which has `incoming` newly silenced processes, can
   * be swapped in one act.
   */
  canSwap(k: number, incoming: number): boolean {
    return incoming <= this.size(k + 1);
  }

  /** T_k: the number of links from one round-`k` group to the next. */
  step(k: number, incoming = this.size(k)): bigint {
    // In the last round, one link is enough if some process is silent on neither side of it.
    if (k === this.rounds) return this.silent(k) + incoming < this.n ? 1n : 2n;
    if (incoming !== this.size(k)) return this.#step(k, incoming);
    this.#steps[k] ??= this.#step(k, incoming);
    return this.#steps[k];
  }

  #step(k: number, incoming: number): bigint {
    // s_k−1 groups regain the old group's messages, and s_k−1 lose the new group's. A swap merges
    // two of these acts. A round-(k+1) step comes before each act, and after the last.
    const acts = BigInt(2 * this.groups(k) - (this.canSwap(k, incoming) ? 3 : 2));
    return (acts + 1n) * this.step(k + 1) + acts * this.act;
  }

  /**
   * E_k: the number of links from α^0 until the first round-`k` group is silent, or equally from
   * the last group to α^n.
   */
  entry(k: number): bigint {
    let links = 1n;
    for (let j = this.rounds - 1; j >= k; j--)
      links += BigInt(this.groups(j) - 1) * (this.step(j + 1) + this.act);
    // The chain's first act is among these, and always takes a single link.
    return k === this.rounds ? 1n : links - (this.act - 1n);
  }

  /** L: the number of links in the whole chain. */
  get length(): bigint {
    // The first and last acts take one link each. With several rounds, `entry` accounts for that.
    const savedAtEnds = this.rounds === 1 ? 2n * (this.act - 1n) : 0n;
    const steps = BigInt(this.blocks - 2) * this.step(1) + this.step(1, this.rest);
    return 2n * this.entry(1) + steps + BigInt(this.blocks) * this.act - savedAtEnds;
  }
}

/**
 * The split of at most `f` crashes that gives the shortest chain. After round 1, group sizes never
 * decrease. One exists for 1 ≤ rounds ≤ min(f, n−2): a single process in every round.
 */
export function bestSplit(n: number, f: number, rounds: number): Split {
  // Tight splits, with exactly n−2 crashes, are searched separately because their acts cost more.
  const splits = [
    ...new Search(n, rounds, n - 2, Math.min(f, n - 2)).splits(),
    ...new Search(n, rounds, 0, Math.min(f, n - 3)).splits(),
  ];
  return splits.reduce((best, split) => (split.length < best.length ? split : best));
}

/**
 * The group sizes from some round on, and the logarithm of T (see `Split.step`) for the round
 * before.
 */
interface Tail {
  readonly sizes: readonly number[];
  readonly log: number;
}

/** Searches the splits that have between `least` and `most` crashes, inclusive. */
class Search {
  readonly #tails = new Map<number, Tail | undefined>();

  constructor(
    readonly n: number,
    readonly rounds: number,
    readonly least: number,
    readonly most: number,
  ) {}

  /** The best split for each round-1 group size. */
  splits(): readonly Split[] {
    const splits: Split[] = [];
    for (let size = 1; size <= this.most - this.rounds + 1; size++) {
      const tail = this.#tail(1, size, size);
      if (tail !== undefined) splits.push(new Split(this.n, [size, ...tail.sizes]));
    }
    return splits;
  }

  /**
   * The best sizes after round `k`, given that its groups have `size` processes and that `silent`
   * processes are silent in total.
   */
  #tail(k: number, silent: number, size: number): Tail | undefined {
    if (k === this.rounds) return silent >= this.least ? { sizes: [], log: 0 } : undefined;
    const key = (k * (this.n + 1) + silent) * (this.n + 1) + size;
    if (!this.#tails.has(key)) this.#tails.set(key, this.#bestTail(k, silent, size));
    return this.#tails.get(key);
  }

  /**
   * Tries each group size `next` for round k+1. It must leave enough crashes for the later rounds,
   * and divide the processes that are not silent into at least three groups.
   */
  #bestTail(k: number, silent: number, size: number): Tail | undefined {
    let best: Tail | undefined;
    const roundsLeft = this.rounds - k;
    for (
      let next = k === 1 ? 1 : size;
      silent + next + roundsLeft - 1 <= this.most && this.n - silent > 2 * next;
      next++
    ) {
      if (k > 1 && silent + next * roundsLeft > this.most) break;
      const tail = this.#canFollow(size, next) ? this.#tail(k + 1, silent + next, next) : undefined;
      const log = tail && this.#log(tail.log, Math.ceil((this.n - silent) / next), size > next);
      if (tail && log !== undefined && (best === undefined || log < best.log))
        best = { sizes: [next, ...tail.sizes], log };
    }
    return best;
  }

  /**
   * Only round-1 groups can be larger than the next round's, and only if the leftover processes fit
   * into round 3 or are correct.
   */
  #canFollow(size: number, next: number): boolean {
    return size <= next || (this.rounds === 2 ? 2 * size < this.n : size <= 2 * next);
  }

  /**
   * Computes log T_k from log T_(k+1) (see `Split`), because the lengths would overflow a float.
   */
  #log(nextLog: number, groups: number, cannotSwap: boolean): number {
    const acts = 2 * groups - (cannotSwap ? 2 : 3);
    // T_k = (acts+1)·T_(k+1) + acts·a, where a is 2 in the search for tight splits (`least` > 0).
    return nextLog + Math.log(acts + 1 + acts * (this.least > 0 ? 2 : 1) * Math.exp(-nextLog));
  }
}
