import type { Value } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { binomial } from '../../../support/collections/binomial.js';
import { membersOf, sizeOf } from '../../../support/collections/bits.js';
import { Rows } from '../../../support/collections/rows.js';
import { LimitReached, runToEnd, scaleProgress, type Work } from '../../../support/work.js';
import { ONLY_ONE, ONLY_ZERO } from '../known-values.js';
import { Groups, TRIVIAL } from './group.js';
import { Forgetting, type QuotientLevel } from './level.js';
import { type CodeSymmetries, Orbits, symmetriesOf } from './orbits.js';
import { Renamings } from './renamings.js';
import { largeSets, placeIn, RoundCodes } from './round-codes.js';

/*
 * The quotient search explores the similarity graph for crashes and binary inputs without listing
 * its executions, and optionally up to a renaming of the processes. This file enumerates the
 * states, and `search.ts` searches them. The folder uses these terms:
 * - A state holds the views, after some round, of the processes that have not crashed. Its size is
 *   the number of those processes, and its positions number them from 0.
 * - A state is minimal if it has `minSize` processes, and larger if it has more.
 * - A code is the number of a round's outcome: who survives, and whom each crashing process reaches
 *   (`round-codes.ts`). A state is stored as a code and its parent, the state a round earlier.
 * - Forgetting a process removes its view from a state. That gives another state, in which the
 *   process crashed after reaching everyone (`level.ts`).
 * - A renaming is a permutation of the positions (`renamings.ts`). A state's group is its
 *   stabiliser: the renamings that leave it unchanged (`group.ts`).
 */

/** The number of states to add or link between progress reports. */
const PROGRESS_INTERVAL = 1 << 4;

/**
 * The states of a model after each round but the last, optionally up to renaming. Run `find` first,
 * because it fills `levels`.
 */
export class States {
  readonly groups = new Groups();
  /**
   * Minimum state size. With fewer processes, none can be a witness, or more than f have crashed.
   */
  readonly minSize: number;
  readonly #codes = new Map<number, RoundCodes>();
  readonly #orbits = new Map<number, Orbits>();
  readonly #levels: QuotientLevel[] = [];
  readonly #symmetries = new Map<number, CodeSymmetries>();

  /**
   * @param isRenamed whether states that differ only by a renaming are stored once
   * @param limit maximum number of states per round; `find` throws LimitReached beyond it
   */
  constructor(
    readonly model: Model,
    readonly isRenamed: boolean,
    readonly limit = Number.POSITIVE_INFINITY,
  ) {
    this.minSize = Math.max(model.n - model.f, 2);
  }

  /** The states after rounds 0, 1, … rounds−1. */
  get levels(): readonly QuotientLevel[] {
    return this.#levels;
  }

  /** The states before the last round. */
  get last(): QuotientLevel {
    return this.#levels.at(-1)!;
  }

  /**
   * Enumerates the states. Requires at least one round, and more than the minimum number of
   * processes.
   */
  *find(): Work<void> {
    const { rounds } = this.model;
    this.#levels.push(this.isRenamed ? this.#inputsUpToRenaming() : this.#inputs());
    if (this.last.sizes.length > this.limit) throw new LimitReached();
    for (let round = 1; round < rounds; round++) {
      yield* this.#listOrbits(this.last);
      this.#levels.push(yield* new NextLevel(this, this.last, round === rounds - 1).run());
    }
  }

  /** Lists the states' successors, which is slow for large groups. */
  *#listOrbits({ largerCount, sizes, groups }: QuotientLevel): Work<void> {
    for (let t = 0; t < largerCount; t++) {
      if (groups[t] === TRIVIAL || this.#orbits.has(groups[t]!)) continue;
      yield* this.#list(sizes[t]!, groups[t]!);
    }
  }

  *#list(size: number, group: number): Work<Orbits> {
    const orbits = new Orbits(this.codes(size), this.groups.at(group), this.groups);
    yield* scaleProgress(orbits.list(), 0, 0);
    this.#orbits.set(group, orbits);
    return orbits;
  }

  /**
   * The failure-free state before the last round with all inputs `value`. At each level, it is the
   * first successor of the previous one.
   */
  unanimous(value: Value): number {
    const { n } = this.model;
    // The input states with all n processes come first, from all zeros to all ones.
    let state = value === 0 ? 0 : this.isRenamed ? n : 2 ** n - 1;
    for (const level of this.levels.slice(1))
      state = level.parents.subarray(0, level.largerCount).indexOf(state);
    return state;
  }

  /**
   * For each state before the last round, the bit set of input values that its processes know. A
   * state knows as much as its parent, because every crash in a code reaches some process.
   */
  knownValues(): Uint8Array {
    const { sizes, codes } = this.levels[0]!;
    let known = sizes.map(
      (size, u) => (codes[u] === 2 ** size - 1 ? 0 : ONLY_ZERO) | (codes[u] === 0 ? 0 : ONLY_ONE),
    );
    for (const level of this.levels.slice(1)) {
      const before = known;
      known = level.sizes.map((_, u) => before[level.parents[u]!]!);
    }
    return known;
  }

  /** The stabiliser of a code within a group. Cached, since many states share both. */
  symmetries(size: number, group: number, code: number): CodeSymmetries {
    const key = group * 2 ** 32 + code;
    let cached = this.#symmetries.get(key);
    if (cached === undefined) {
      cached = symmetriesOf(this.codes(size), this.groups.at(group).elements(), code);
      this.#symmetries.set(key, cached);
    }
    return cached;
  }

  codes(size: number): RoundCodes {
    const cached = this.#codes.get(size) ?? new RoundCodes(size, this.minSize);
    this.#codes.set(size, cached);
    return cached;
  }

  /**
   * The successor orbits for a state with this size and stabiliser, or undefined if every orbit is
   * trivial.
   */
  orbits(size: number, group: number): Orbits | undefined {
    if (group === TRIVIAL) return undefined;
    return this.#orbits.get(group) ?? runToEnd(this.#list(size, group));
  }

  /** An input state lists the live processes' inputs, zeros first, so two counts identify it. */
  #inputsUpToRenaming(): QuotientLevel {
    const { n } = this.model;
    const [parents, codes, targets]: [number[], number[], number[]] = [[], [], []];
    const [groups, counts]: [number[], number[]] = [[], []];
    // There are s+1 states of size s, so this is the sum of s+1 over all sizes above `size`.
    const startOf = (size: number): number => ((n - size) * (n + size + 3)) / 2;
    for (let size = n; size >= this.minSize; size--) {
      for (let ones = 0; ones <= size; ones++) {
        parents.push(2 ** size - 1);
        codes.push((2 ** ones - 1) * 2 ** (size - ones));
        groups.push(this.groups.ofTwoParts(size, size - ones));
        counts.push(Number(binomial(n, size) * binomial(size, ones)));
        for (let x = 0; x < size && size > this.minSize; x++)
          targets.push(startOf(size - 1) + (x < size - ones ? ones : ones - 1));
      }
    }
    return this.#level(parents, codes, groups, targets, Float64Array.from(counts));
  }

  /** Every set of processes with every assignment of inputs, largest sets first. */
  #inputs(): QuotientLevel {
    const [parents, codes, targets]: [number[], number[], number[]] = [[], [], []];
    const first = new Map<number, number>();
    for (const set of largeSets(this.model.n, this.minSize)) {
      first.set(set, parents.length);
      for (let ones = 0; ones < 2 ** sizeOf(set); ones++) {
        parents.push(set);
        codes.push(ones);
      }
    }
    for (let u = 0; u < parents.length; u++) {
      const [set, ones] = [parents[u]!, codes[u]!];
      if (sizeOf(set) === this.minSize) break;
      for (const [x, p] of membersOf(set).entries())
        targets.push(first.get(set & ~(1 << p))! + without(ones, x));
    }
    return this.#level(parents, codes, new Array(parents.length).fill(TRIVIAL), targets, undefined);
  }

  /**
   * Builds the level for round 0. Input states have no parent or outcome, so `parents` holds their
   * processes and `codes` their positions with input 1, both as bit sets. `targets` lists the
   * result of forgetting each position of each larger state. `counts` says how many concrete states
   * each state stands for.
   */
  #level(
    parents: readonly number[],
    codes: readonly number[],
    groups: readonly number[],
    targets: readonly number[],
    counts: Float64Array | undefined,
  ): QuotientLevel {
    const sizes = Uint8Array.from(parents, sizeOf);
    const largerCount = sizes.indexOf(this.minSize);
    const start = new Int32Array(parents.length + 1);
    for (let u = 0; u < parents.length; u++)
      start[u + 1] = start[u]! + (u < largerCount ? sizes[u]! : 0);
    return {
      before: undefined,
      largerCount,
      sizes,
      groups: Uint16Array.from(groups),
      counts,
      parents: Int32Array.from(parents),
      codes: Int32Array.from(codes),
      start,
      targets: Int32Array.from(targets),
      renamings: undefined,
    };
  }
}

/** A set of positions without position x, renumbered without gaps. */
function without(set: number, x: number): number {
  const below = set & ((1 << x) - 1);
  return below | ((set >>> (x + 1)) << x);
}

/**
 * Adds a round: every state of `before` with more than the minimum number of processes continues in
 * every possible way. The constructor lists the larger states. `run` then links each to the results
 * of forgetting one process, which also discovers the minimal states. These links are edges between
 * states, not links of a chain. Throughout, t is a state of `before`, and u is a new state.
 */
class NextLevel {
  /** The larger successors of state t are numbered consecutively from `#firstSuccessor[t]`. */
  readonly #firstSuccessor: Int32Array;
  readonly #parents: Int32Array;
  readonly #codes: Int32Array;
  readonly #sizes: Uint8Array;
  readonly #groups: Uint16Array;
  readonly #counts: Float64Array | undefined;
  readonly #largerCount: number;
  /** Forgetting position x of u has the entry `#start[u] + x` in `#targets` and `#renamings`. */
  readonly #start: Int32Array;
  readonly #targets: Int32Array;
  readonly #renamings: Int32Array | undefined;
  /** The minimal states that forgetting has led to so far, each as its parent and its code. */
  readonly #minimalStates = new Rows(2);
  readonly #minimalGroups: number[] = [];
  readonly #minimalCounts: number[] = [];
  readonly #forgetting = new Forgetting();
  readonly #pair = new Int32Array(2);

  constructor(
    readonly states: States,
    readonly before: QuotientLevel,
    readonly isLast: boolean,
  ) {
    this.#firstSuccessor = new Int32Array(before.largerCount + 1);
    let total = 0;
    for (let t = 0; t < before.largerCount && total <= states.limit; t++) {
      total += this.#successorCount(t);
      this.#firstSuccessor[t + 1] = total;
    }
    this.#largerCount = this.#firstSuccessor[before.largerCount]!;
    if (total > states.limit) throw new LimitReached();
    this.#parents = new Int32Array(this.#largerCount);
    this.#codes = new Int32Array(this.#largerCount);
    this.#sizes = new Uint8Array(this.#largerCount);
    this.#groups = new Uint16Array(this.#largerCount);
    this.#counts = states.isRenamed ? new Float64Array(this.#largerCount) : undefined;
    this.#addLargerStates();
    this.#start = new Int32Array(this.#largerCount + 1);
    // Only larger states are continued, so minimal ones are needed only in the last level.
    const minTargetSize = isLast ? states.minSize : states.minSize + 1;
    for (let u = 0; u < this.#largerCount; u++)
      this.#start[u + 1] =
        this.#start[u]! + (this.#sizes[u]! > minTargetSize ? this.#sizes[u]! : 0);
    this.#targets = new Int32Array(this.#start[this.#largerCount]!);
    this.#renamings = states.isRenamed ? new Int32Array(this.#targets.length) : undefined;
  }

  *run(): Work<QuotientLevel> {
    for (let u = 0; u < this.#largerCount; u++) {
      if (u % PROGRESS_INTERVAL === 0) yield u / this.#largerCount;
      const links = this.#start[u + 1]! - this.#start[u]!;
      for (let x = 0; x < links; x++) this.#link(u, x);
    }
    return this.#level();
  }

  /** The number of a state's successors, up to renaming. */
  #successorCount(t: number): number {
    const size = this.before.sizes[t]!;
    return (
      this.states.orbits(size, this.before.groups[t]!)?.representatives.length ??
      this.states.codes(size).largerCount
    );
  }

  /** Fills in the parent, code, size, group and orbit size of each larger state. */
  #addLargerStates(): void {
    for (let t = 0; t < this.before.largerCount; t++) {
      const size = this.before.sizes[t]!;
      const orbits = this.states.orbits(size, this.before.groups[t]!);
      const { sizes } = this.states.codes(size);
      for (
        let u = this.#firstSuccessor[t]!, rank = 0;
        u < this.#firstSuccessor[t + 1]!;
        u++, rank++
      ) {
        this.#parents[u] = t;
        this.#codes[u] = orbits === undefined ? rank : orbits.representatives[rank]!;
        this.#sizes[u] = sizes[this.#codes[u]!]!;
        this.#groups[u] = orbits?.groups[rank] ?? TRIVIAL;
        if (this.#counts !== undefined)
          this.#counts[u] = this.before.counts![t]! * (orbits?.sizes[rank] ?? 1);
      }
    }
  }

  /**
   * Records the state that results from forgetting position x of u. Its parent is u's parent
   * without the crashed processes that reached only x (`forgotten`). Its code is u's code without
   * x, renamed to match that parent's positions, and then replaced by its orbit's representative.
   */
  #link(u: number, x: number): void {
    const { states, before } = this;
    const t = this.#parents[u]!;
    const codes = states.codes(before.sizes[t]!);
    const forgetting = this.#forgetting;
    // To avoid allocations, `without` and `run` leave further results in their objects' fields.
    const changed = codes.without(this.#codes[u]!, x, (size) => states.codes(size));
    const { forgotten } = codes;
    forgetting.run(before, t, forgotten);
    const size = before.sizes[forgetting.state]!;
    const smaller = states.codes(size);
    let code = changed;
    if (!forgetting.keepsOrder)
      code = smaller.renamed(changed, forgetting.permutation(codes.size, forgotten), 0);
    const orbits = states.orbits(size, before.groups[forgetting.state]!);
    const link = this.#start[u]! + x;
    const isMinimal = code >= smaller.largerCount;
    const renaming = orbits?.renamingOf(code) ?? 0;
    if (isMinimal) {
      const minimalOrbit = orbits?.minimalOrbit(code);
      this.#targets[link] = this.#internMinimalState(
        forgetting.state,
        minimalOrbit?.representative ?? code,
        minimalOrbit?.group ?? TRIVIAL,
        minimalOrbit?.size ?? 1,
      );
    } else {
      this.#targets[link] =
        this.#firstSuccessor[forgetting.state]! + (orbits?.orbitIndex(code) ?? code);
    }
    if (this.#renamings !== undefined && !(forgetting.keepsOrder && renaming === 0)) {
      this.#renamings[link] = this.#renamingOf(u, x, smaller.size, renaming);
    }
  }

  /**
   * How the other positions of u are permuted when position x is forgotten. `members` are their
   * positions in u's parent. `imageAt` takes one to the new parent, using the `#forgetting` that
   * `#link` has just run, and then applies `renaming`. `images` has one row per renaming.
   */
  #renamingOf(u: number, x: number, size: number, renaming: number): number {
    const { states, before } = this;
    const { survivors } = states.codes(before.sizes[this.#parents[u]!]!).decode(this.#codes[u]!);
    const { images } = Renamings.of(size);
    const imageAt = (i: number): number => images[renaming * size + this.#forgetting.to[i]!]!;
    const members = membersOf(survivors).filter((_, i) => i !== x);
    const newSurvivors = members.reduce((set, i) => set | (1 << imageAt(i)), 0);
    return Renamings.of(members.length).numberOf(
      members.map((i) => placeIn(newSurvivors, imageAt(i))),
    );
  }

  /** The number of the minimal state with this parent and code, which is added if it is new. */
  #internMinimalState(parent: number, code: number, group: number, count: number): number {
    this.#pair[0] = parent;
    this.#pair[1] = code;
    const number = this.#minimalStates.intern(this.#pair);
    if (number === this.#minimalGroups.length) {
      if (this.#largerCount + number > this.states.limit) throw new LimitReached();
      this.#minimalGroups.push(group);
      this.#minimalCounts.push(count);
    }
    return this.#largerCount + number;
  }

  #level(): QuotientLevel {
    const minimalCount = this.#minimalStates.size;
    const total = this.#largerCount + minimalCount;
    const parents = new Int32Array(total);
    const codes = new Int32Array(total);
    const sizes = new Uint8Array(total).fill(this.states.minSize);
    const groups = new Uint16Array(total);
    parents.set(this.#parents);
    codes.set(this.#codes);
    sizes.set(this.#sizes);
    groups.set(this.#groups);
    const counts = this.#counts === undefined ? undefined : new Float64Array(total);
    counts?.set(this.#counts!);
    for (let i = 0; i < minimalCount; i++) {
      parents[this.#largerCount + i] = this.#minimalStates.cell(i, 0);
      codes[this.#largerCount + i] = this.#minimalStates.cell(i, 1);
      groups[this.#largerCount + i] = this.#minimalGroups[i]!;
      if (counts !== undefined)
        counts[this.#largerCount + i] =
          this.before.counts![this.#minimalStates.cell(i, 0)]! * this.#minimalCounts[i]!;
    }
    const { before } = this;
    return {
      before,
      largerCount: this.#largerCount,
      sizes,
      groups,
      counts,
      parents,
      codes,
      start: this.#start,
      targets: this.#targets,
      renamings: this.#renamings,
    };
  }
}
