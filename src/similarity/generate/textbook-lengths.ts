/**
 * Counts the links in the lemmas of `crash-chain.ts` without building them, so that a reader of a
 * chain can skip a lemma. `alive` is the number of processes that have not crashed before `round`.
 */
export class TextbookLengths {
  readonly #silences = new Map<number, bigint>();

  constructor(readonly rounds: number) {}

  /** The number of links that silence a process, make one change, and restore the process. */
  unnoticed(round: number, alive: number): bigint {
    return round > this.rounds ? 1n : 2n * this.silence(round, alive) + 1n;
  }

  /**
   * The number of links that silence a process. For round k of r, with c = n − alive earlier
   * crashes, it is `C(r,c) = n−1−c` in the last round, and before that
   * `C(k,c) = C(k+1,c) + (n−1−c)(2·C(k+1,c+1) + 1)`.
   */
  silence(round: number, alive: number): bigint {
    if (round === this.rounds) return BigInt(alive - 1);
    const key = alive * this.rounds + round;
    const known = this.#silences.get(key);
    if (known !== undefined) return known;
    const answer = (this.#unrolled(round, alive) - 1n) / 2n;
    this.#silences.set(key, answer);
    return answer;
  }

  /**
   * Computes `U = 2·C + 1` for a round before the last as a single sum, because a table of all
   * smaller cases takes 300 MB for a thousand rounds. With `a` live processes, the recurrence is
   * `U(k,a) = U(k+1,a) + 2(a−1)·U(k+1,a−1)`. Applying it d times, up to round r−1, gives the sum of
   * `binomial(d,j) · 2^j · (a−1)⋯(a−j) · U(r−1,a−j)` over j ≤ d, which Horner's rule evaluates.
   */
  #unrolled(round: number, alive: number): bigint {
    const depth = this.rounds - 1 - round;
    let sum = 0n;
    let binomial = 1n;
    for (let j = depth; j >= 0; j--) {
      const others = alive - j - 1;
      const factor = BigInt(2 * others);
      const base = factor * (this.unnoticed(this.rounds, others) + 1n) + 1n;
      sum = factor * sum + binomial * base;
      binomial = (binomial * BigInt(j)) / BigInt(depth - j + 1);
    }
    return sum;
  }
}
