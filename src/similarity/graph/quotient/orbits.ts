import { membersOf } from '../../../support/collections/bits.js';
import type { Work } from '../../../support/work.js';
import { type Group, type Groups, TRIVIAL } from './group.js';
import { imagesOf, Renamings, Subgroup } from './renamings.js';
import { placeIn, type RoundCodes } from './round-codes.js';

/*
 * Finds the outcomes of a round that are equal up to symmetry, so that the search keeps only one.
 *
 * An outcome says which processes survive the round and whom each crashing process reaches. Its
 * number is called a code (`round-codes.ts`). A code is minimal if it has as few survivors as the
 * search allows, and larger otherwise.
 *
 * A renaming is a permutation of the processes, identified by its number in `renamings.ts`. The
 * renamings that leave a state unchanged form its stabiliser. If one of them maps one code to
 * another, the two codes are in the same orbit, and lead to the same next state up to renaming. The
 * lowest code in an orbit is its representative.
 */

/** The orbit of a minimal code. */
interface MinimalOrbit {
  readonly representative: number;
  /** A renaming that maps the code to its representative. */
  readonly renaming: number;
  /** The next state's stabiliser, as its number in `Groups`. */
  readonly group: number;
  /** The number of codes in the orbit. */
  readonly size: number;
}

/**
 * The orbits of the next round's codes under `group`, a state's stabiliser. The orbits of larger
 * codes are listed up front. Minimal codes are far more numerous, so their orbits are computed on
 * demand.
 */
export class Orbits {
  /** The representatives of the larger codes, in increasing order. */
  representatives = new Int32Array();
  /** For each representative, the next state's stabiliser, as its number in `groupTable`. */
  groups = new Uint16Array();
  /** The size of each orbit. */
  sizes = new Int32Array();
  /** For each larger code, the index of its orbit, and a renaming to its representative. */
  readonly #orbitIndex: Int32Array;
  readonly #toRepresentative: Int32Array;
  readonly #minimalOrbits = new Map<number, MinimalOrbit>();
  readonly #inverses: Int32Array;

  constructor(
    readonly codes: RoundCodes,
    readonly group: Group,
    readonly groupTable: Groups,
  ) {
    this.#inverses = inversesOf(group);
    this.#orbitIndex = new Int32Array(codes.largerCount).fill(-1);
    this.#toRepresentative = new Int32Array(codes.largerCount);
  }

  /** Lists the orbits of the larger codes. Must run before any other method. */
  *list(): Work<void> {
    const { codes, group } = this;
    const [representatives, groups, sizes]: [number[], number[], number[]] = [[], [], []];
    for (let code = 0; code < codes.largerCount; code++) {
      if (this.#orbitIndex[code]! >= 0) continue;
      yield code / codes.largerCount;
      const stabilizer = this.#visitImages(code, (image, inverse) => {
        if (this.#orbitIndex[image]! >= 0) return;
        this.#orbitIndex[image] = representatives.length;
        this.#toRepresentative[image] = inverse;
      });
      representatives.push(code);
      groups.push(this.#groupOf(code, stabilizer));
      sizes.push(group.order / stabilizer.length);
    }
    this.representatives = Int32Array.from(representatives);
    this.groups = Uint16Array.from(groups);
    this.sizes = Int32Array.from(sizes);
  }

  /** The index in `representatives` of a larger code's orbit. */
  orbitIndex(code: number): number {
    return this.#orbitIndex[code]!;
  }

  /** The number of a renaming that maps a code to its representative. */
  renamingOf(code: number): number {
    return code < this.codes.largerCount
      ? this.#toRepresentative[code]!
      : this.minimalOrbit(code).renaming;
  }

  /** Computes the orbit of a minimal code, and caches it for every code in that orbit. */
  minimalOrbit(code: number): MinimalOrbit {
    const cached = this.#minimalOrbits.get(code);
    if (cached !== undefined) return cached;
    const images: number[] = [];
    this.#visitImages(code, (image) => images.push(image));
    const representative = images.reduce((least, image) => Math.min(least, image));
    const found = new Map<number, number>();
    const stabilizer = this.#visitImages(
      representative,
      (image, inverse) => found.has(image) || found.set(image, inverse),
    );
    const group = this.#groupOf(representative, stabilizer);
    for (const [image, renaming] of found)
      this.#minimalOrbits.set(image, { representative, renaming, group, size: found.size });
    return this.#minimalOrbits.get(code)!;
  }

  /**
   * Applies each of the group's renamings to the code, and calls `visit` with the resulting code
   * and the renaming that leads back. Returns the renamings that leave the code unchanged.
   */
  #visitImages(code: number, visit: (image: number, inverse: number) => void): number[] {
    const { codes, group } = this;
    const { images } = Renamings.of(group.size);
    const elements = group.elements();
    const stabilizer: number[] = [];
    codes.load(code);
    for (let i = 0; i < elements.length; i++) {
      const image = codes.renameLoaded(images, elements[i]! * group.size);
      if (image === code) stabilizer.push(elements[i]!);
      visit(image, this.#inverses[i]!);
    }
    return stabilizer;
  }

  /**
   * Restricts the renamings that leave a code unchanged to its survivors, which are renumbered from
   * 0. Returns the number of the resulting group.
   */
  #groupOf(code: number, stabilizer: readonly number[]): number {
    if (stabilizer.length === 1) return TRIVIAL;
    const { survivors } = this.codes.decode(code);
    const { size } = this.group;
    const { images } = Renamings.of(size);
    const members = membersOf(survivors);
    const elements = stabilizer.map((it) =>
      members.map((p) => placeIn(survivors, images[it * size + p]!)),
    );
    const numbers = elements.map((places) => Renamings.of(members.length).numberOf(places));
    return this.groupTable.of(members.length, Int32Array.from(new Set(numbers)).sort());
  }
}

/** The indices of the inverses of a group's renamings, in the same order. */
function inversesOf(group: Group): Int32Array {
  const { size } = group;
  const renamings = Renamings.of(size);
  const inverse = new Uint8Array(size);
  return group.elements().map((element) => {
    for (let i = 0; i < size; i++) inverse[renamings.images[element * size + i]!] = i;
    return renamings.numberOf(inverse);
  });
}

/** The numbers of the renamings that leave a code unchanged. */
export interface CodeSymmetries {
  readonly all: readonly number[];
  /** A small generating set. */
  readonly generators: readonly number[];
  /** Generators of the subgroup that moves only crashing processes. */
  readonly ofCrashed: readonly number[];
}

/** Finds the renamings among `elements`, which form a group, that leave the code unchanged. */
export function symmetriesOf(
  codes: RoundCodes,
  elements: Int32Array,
  code: number,
): CodeSymmetries {
  const { size } = codes;
  const { images } = Renamings.of(size);
  codes.load(code);
  const all = [...elements.filter((it) => codes.renameLoaded(images, it * size) === code)];
  const survivors = membersOf(codes.decode(code).survivors);
  const stabilizer = all.filter((it) => survivors.every((p) => images[it * size + p] === p));
  return { all, generators: generatorsOf(size, all), ofCrashed: generatorsOf(size, stabilizer) };
}

function generatorsOf(size: number, elements: readonly number[]): readonly number[] {
  const group = new Subgroup(size);
  return elements.filter((it) => {
    const { order } = group;
    if (order < elements.length) group.add(Array.from(imagesOf(size, it)));
    return group.order > order;
  });
}
