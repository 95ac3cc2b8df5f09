import { fullSet, membersOf, sizeOf, subsetsOf } from '../../../support/collections/bits.js';

const UNKNOWN = -1;

/**
 * Numbers the outcomes of a round from a state with `size` processes. An outcome is a set of at
 * least `minSize` survivors and, for each crashing process, the non-empty set of survivors that it
 * reaches. (Reaching none counts as a crash in the previous round that reaches all.) An outcome's
 * number is its code. Outcomes with more survivors have lower codes, so the first `largerCount`
 * codes, the larger ones, are those with more than `minSize` survivors.
 *
 * A code is an offset for its set of survivors, plus a number with one digit for each crashing
 * process. Sets are bit sets of the positions 0 … size−1. See `states.ts` for the other terms.
 *
 * For example, with `size` 3 and `minSize` 2, code 0 means that all survive. In codes 1, 2 and 3,
 * position 2 crashes and reaches {0}, {1} and {0, 1}. A digit is the reached set minus 1, so with s
 * survivors the base is 2^s − 1.
 */
export class RoundCodes {
  readonly count: number;
  readonly largerCount: number;
  /** The number of survivors in each larger code. */
  readonly sizes: Uint8Array;
  /** Caches the two results of `without` for each code and survivor. */
  readonly #without: Int32Array;
  readonly #forgotten: Uint16Array;
  /** For each set of survivors, its first code. */
  readonly #offset: Float64Array;
  readonly #survivorSets: readonly number[];
  /** For each set of survivors, the other positions. */
  readonly #crashing: readonly (readonly number[])[];
  /** The result of `decode`: the survivors, and those that each crashing process reaches. */
  survivors = 0;
  readonly reached: Int32Array;
  #loadedSurvivors = 0;
  readonly #loadedReached: Int32Array;
  /** The result of `without`: the processes to forget in the previous state. */
  forgotten = 0;

  constructor(
    readonly size: number,
    readonly minSize: number,
  ) {
    const all = 2 ** size - 1;
    this.#survivorSets = largeSets(size, minSize);
    this.#crashing = Array.from({ length: all + 1 }, (_, set) => membersOf(all & ~set));
    this.#offset = new Float64Array(all + 1);
    this.reached = new Int32Array(size);
    this.#loadedReached = new Int32Array(size);
    let [count, largerCount] = [0, 0];
    for (const set of this.#survivorSets) {
      this.#offset[set] = count;
      count += (2 ** sizeOf(set) - 1) ** (size - sizeOf(set));
      if (sizeOf(set) > minSize) largerCount = count;
    }
    this.count = count;
    this.largerCount = largerCount;
    this.sizes = new Uint8Array(largerCount);
    for (const set of this.#survivorSets)
      if (sizeOf(set) > minSize) this.sizes.fill(sizeOf(set), this.#offset[set]!, largerCount);
    this.#without = new Int32Array(largerCount * size).fill(UNKNOWN);
    this.#forgotten = new Uint16Array(largerCount * size);
  }

  /** Encodes `survivors` and `reached`. */
  encode(): number {
    const { survivors, reached } = this;
    let [code, weight] = [this.#offset[survivors]!, 1];
    const base = (1 << sizeOf(survivors)) - 1;
    for (const c of this.#crashing[survivors]!) {
      code += (gather(reached[c]!, survivors) - 1) * weight;
      weight *= base;
    }
    return code;
  }

  /** Unpacks a code into `survivors` and `reached`, which later calls overwrite. */
  decode(code: number): this {
    const survivors = this.#survivorsOf(code);
    const base = (1 << sizeOf(survivors)) - 1;
    let rest = code - this.#offset[survivors]!;
    for (const c of this.#crashing[survivors]!) {
      const digit = rest % base;
      this.reached[c] = scatter(digit + 1, survivors);
      rest = (rest - digit) / base;
    }
    this.survivors = survivors;
    return this;
  }

  /** The code after renaming position i to `images[start + i]`. */
  renamed(code: number, images: ArrayLike<number>, start: number): number {
    this.load(code);
    return this.renameLoaded(images, start);
  }

  /** Loads a code so that it can be renamed repeatedly. */
  load(code: number): void {
    this.#loadedSurvivors = this.decode(code).survivors;
    this.#loadedReached.set(this.reached);
  }

  /** The loaded code after renaming position i to `images[start + i]`. */
  renameLoaded(images: ArrayLike<number>, start: number): number {
    const loaded = this.#loadedSurvivors;
    this.survivors = imageOf(loaded, images, start);
    for (const c of this.#crashing[loaded]!)
      this.reached[images[start + c]!] = imageOf(this.#loadedReached[c]!, images, start);
    return this.encode();
  }

  /**
   * The code that results from forgetting the survivor at place x in a larger code. To the other
   * processes, that survivor crashed in this round after reaching all of them. A process that
   * reached only that survivor is `forgotten` a round earlier. The new code belongs to `smaller`,
   * the codes for the number of remaining processes, which are renumbered without gaps.
   */
  without(code: number, x: number, smaller: (size: number) => RoundCodes): number {
    const at = code * this.size + x;
    if (this.#without[at] === UNKNOWN) {
      this.#without[at] = this.#forget(code, x, smaller);
      this.#forgotten[at] = this.forgotten;
    }
    this.forgotten = this.#forgotten[at]!;
    return this.#without[at]!;
  }

  #forget(code: number, x: number, smaller: (size: number) => RoundCodes): number {
    const oldSurvivors = this.decode(code).survivors;
    const p = membersOf(oldSurvivors)[x]!;
    const crashing = this.#crashing[oldSurvivors]!;
    const survivors = oldSurvivors & ~(1 << p);
    const forgotten = crashing.reduce(
      (set, c) => (this.reached[c] === 1 << p ? set | (1 << c) : set),
      0,
    );
    const kept = (2 ** this.size - 1) & ~forgotten;
    const target = smaller(sizeOf(kept));
    for (const c of crashing)
      if ((kept >>> c) & 1)
        target.reached[placeIn(kept, c)] = gather(this.reached[c]! & survivors, kept);
    target.reached[placeIn(kept, p)] = gather(survivors, kept);
    target.survivors = gather(survivors, kept);
    this.forgotten = forgotten;
    return target.encode();
  }

  /** Uses binary search, since codes are ordered by their sets' offsets. */
  #survivorsOf(code: number): number {
    let [low, high] = [0, this.#survivorSets.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (this.#offset[this.#survivorSets[middle]!]! <= code) low = middle;
      else high = middle - 1;
    }
    return this.#survivorSets[low]!;
  }
}

/** The subsets of `size` processes that have at least `minSize` members, largest first. */
export function largeSets(size: number, minSize: number): readonly number[] {
  const sets = subsetsOf(fullSet(size)).filter((set) => sizeOf(set) >= minSize);
  return sets.sort((a, b) => sizeOf(b) - sizeOf(a) || a - b);
}

/** The number of members of `set` below `p`. */
export function placeIn(set: number, p: number): number {
  return sizeOf(set & ((1 << p) - 1));
}

/**
 * The members of `part`, numbered by their places in `set`. For example, {1, 4} in {1, 3, 4} gives
 * {0, 2}. `rest & -rest` is the lowest remaining member.
 */
function gather(part: number, set: number): number {
  let gathered = 0;
  let place = 0;
  for (let rest = set; rest !== 0; rest &= rest - 1, place++)
    if ((part & rest & -rest) !== 0) gathered |= 1 << place;
  return gathered;
}

/** The inverse of `gather`. */
function scatter(places: number, set: number): number {
  let scattered = 0;
  let place = 0;
  for (let rest = set; rest !== 0; rest &= rest - 1, place++)
    if ((places >>> place) & 1) scattered |= rest & -rest;
  return scattered;
}

function imageOf(set: number, images: ArrayLike<number>, start: number): number {
  let image = 0;
  for (let rest = set; rest !== 0; rest &= rest - 1)
    image |= 1 << images[start + 31 - Math.clz32(rest & -rest)]!;
  return image;
}
