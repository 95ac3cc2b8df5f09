import { emptySet, has, insert, lowest, type ProcessSet, remove } from '../model/process-set.js';

/** Why messages cannot be removed or restored, and the processes involved. */
export interface Obstacle {
  readonly code: 'proof.still-speaks' | 'proof.not-sent' | 'proof.not-missing' | 'proof.crashed';
  readonly processes: readonly number[];
}

/**
 * How one process fails. It reaches everyone before round `until`, only `reached` in that round
 * (nobody if undefined), and nobody afterwards.
 */
export interface Failure {
  readonly process: number;
  readonly until: number;
  readonly reached: ProcessSet | undefined;
}

/**
 * The failures, from a lemma's round on, of the processes that are alive at the start of that
 * round. These processes are numbered from 0. For a correct process, `until` is rounds+1.
 */
export class FailurePattern {
  /** The faulty processes, in any order. */
  readonly faulty: number[] = [];
  readonly everybody: ProcessSet;
  readonly #until: Int32Array;
  readonly #reached: readonly ProcessSet[];

  constructor(
    readonly n: number,
    readonly rounds: number,
  ) {
    this.everybody = emptySet(n);
    this.#until = new Int32Array(n).fill(rounds + 1);
    this.#reached = Array.from({ length: n }, () => emptySet(n));
  }

  /** Resets the pattern to `alive` processes with no failures. */
  reset(alive: number): void {
    while (this.faulty.length > 0)
      this.set({ process: this.faulty[0]!, until: this.rounds + 1, reached: undefined });
    this.everybody.fill(0);
    for (let p = 0; p < alive; p++) insert(this.everybody, p);
  }

  until(p: number): number {
    return this.#until[p]!;
  }

  isFaulty(p: number): boolean {
    return this.#until[p]! <= this.rounds;
  }

  /** Whether `p` sends nothing from `round` on. */
  isSilentFrom(p: number, round: number): boolean {
    return this.#until[p]! < round || (this.#until[p] === round && this.#reaches(p, undefined));
  }

  is({ process, until, reached }: Failure): boolean {
    return this.#until[process] === until && this.#reaches(process, reached);
  }

  set({ process, until, reached }: Failure): void {
    const [was, is] = [this.isFaulty(process), until <= this.rounds];
    if (is && !was) this.faulty.push(process);
    if (was && !is) this.faulty.splice(this.faulty.indexOf(process), 1);
    this.#until[process] = until;
    if (reached === undefined) this.#reached[process]!.fill(0);
    else this.#reached[process]!.set(reached);
  }

  /** The processes other than `p` that are alive at the start of `round`. */
  othersIn(round: number, p: number): ProcessSet {
    const set = this.everybody.slice();
    for (const q of this.faulty) if (this.#until[q]! < round) remove(set, q);
    remove(set, p);
    return set;
  }

  reachedBy(p: number): ProcessSet {
    return this.#reached[p]!.slice();
  }

  /** Removes messages that `p` sends in `round`. `p` must be silent in all later rounds. */
  remove(p: number, receivers: readonly number[], round: number): Obstacle | undefined {
    const until = this.#until[p]!;
    if (!this.isSilentFrom(p, round + 1)) return { code: 'proof.still-speaks', processes: [p] };
    const left = until > round ? this.othersIn(round, p) : this.reachedBy(p);
    for (const q of receivers) {
      if (this.#until[q]! < round) return { code: 'proof.crashed', processes: [q] };
      if (until < round || !has(left, q)) return { code: 'proof.not-sent', processes: [p, q] };
      remove(left, q);
    }
    this.set({ process: p, until: round, reached: left });
    return undefined;
  }

  /** The reverse of `remove`. Once `p` reaches everyone again, its failure moves a round later. */
  restore(p: number, receivers: readonly number[], round: number): Obstacle | undefined {
    const reached = this.reachedBy(p);
    for (const q of receivers) {
      if (this.#until[q]! < round) return { code: 'proof.crashed', processes: [q] };
      if (this.#until[p] !== round || q === p || has(reached, q))
        return { code: 'proof.not-missing', processes: [p, q] };
      insert(reached, q);
    }
    const isAll = this.othersIn(round, p).every((word, w) => (word & ~reached[w]!) === 0);
    this.set({
      process: p,
      until: isAll ? round + 1 : round,
      reached: isAll ? undefined : reached,
    });
    return undefined;
  }

  /**
   * Adds to `differ` every process whose views differ after the last round, given that only those
   * of `members` differ after `round`. A difference spreads to everyone who hears from a process
   * that has it. Returns the number of processes visited.
   * @lemma L1
   */
  spread(differ: ProcessSet, members: number[], round: number): number {
    let work = 0;
    for (let k = round + 1; k <= this.rounds; k++) {
      let isOver = true;
      work += members.length;
      for (let i = 0, known = members.length; i < known; i++) {
        const until = this.#until[members[i]!]!;
        if (until < k) continue;
        isOver = false;
        if (until === k) this.#addReached(members[i]!, differ, members);
        else differ.set(this.everybody);
      }
      if (isOver) break;
    }
    return work;
  }

  #addReached(p: number, differ: ProcessSet, members: number[]): void {
    const reached = this.#reached[p]!;
    for (let w = 0; w < reached.length; w++) {
      for (let rest = reached[w]! & ~differ[w]!; rest !== 0; rest &= rest - 1)
        members.push(lowest(rest, w));
      differ[w] = differ[w]! | reached[w]!;
    }
  }

  #reaches(p: number, set: ProcessSet | undefined): boolean {
    return this.#reached[p]!.every((word, w) => word === (set === undefined ? 0 : set[w]));
  }
}
