import type { PackedExecution } from '../model/packed-execution.js';

/**
 * Interns full-information views, so that two views get the same number if and only if they are
 * equal. view(p,0) is p and its input. view(p,k) consists of view(p,k−1) and view(q,k−1) for every
 * q that p hears from in round k (see docs/trust.md).
 */
export class Views {
  readonly #numbers = new Map<string, number>();
  /** The process of each view. */
  readonly process: number[] = [];
  /** The values that each view knows, as a bit set. */
  readonly knows: number[] = [];

  get count(): number {
    return this.process.length;
  }

  /** Each process's view after the last round, or undefined if the process has crashed. */
  of(pattern: PackedExecution, inputs: readonly number[]): readonly (number | undefined)[] {
    let views: readonly (number | undefined)[] = inputs.map((input, p) =>
      this.#number(`${p}=${input}`, p, 1 << input),
    );
    for (let round = 1; round <= pattern.model.rounds; round++)
      views = this.#next(pattern, views, round);
    return views;
  }

  #next(
    pattern: PackedExecution,
    before: readonly (number | undefined)[],
    round: number,
  ): readonly (number | undefined)[] {
    return before.map((own, p) => {
      if (own === undefined || !pattern.computes(p, round)) return undefined;
      const seen = [own];
      for (let q = 0; q < before.length; q++) if (pattern.hears(p, q, round)) seen.push(before[q]!);
      return this.#number(
        seen.join(),
        p,
        seen.reduce((set, view) => set | this.knows[view]!, 0),
      );
    });
  }

  #number(key: string, process: number, knows: number): number {
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.count);
    this.knows.push(knows);
    return this.process.push(process) - 1;
  }
}
