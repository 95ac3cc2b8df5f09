import { membersOf } from '../../../collections/bits.js';
import type { Work } from '../../../work.js';
import { type Group, type Groups, TRIVIAL } from './group.js';
import { imagesOf, Renamings, Subgroup } from './renamings.js';
import { placeIn, type RoundCodes } from './round-codes.js';

/**
 * An orbit's lowest code, the renaming that leads to it, the group that permutes its survivors, and
 * the orbit's size.
 */
interface SmallOrbit {
  readonly lowest: number;
  readonly renaming: number;
  readonly group: number;
  readonly size: number;
}

/**
 * The orbits of the next round's codes under a state's stabiliser, each represented by its lowest
 * code. Codes with more than the minimum number of survivors are listed up front. The rest are far
 * more numerous, so they are computed on demand.
 */
export class Orbits {
  /**
   * The representative big codes in increasing order, and the group acting on the survivors of
   * each.
   */
  lowest = new Int32Array();
  groups = new Uint16Array();
  /** The size of each orbit. */
  sizes = new Int32Array();
  readonly #rank: Int32Array;
  readonly #renaming: Int32Array;
  readonly #smallOrbits = new Map<number, SmallOrbit>();
  readonly #inverses: Int32Array;

  constructor(
    readonly codes: RoundCodes,
    readonly group: Group,
    readonly known: Groups,
  ) {
    this.#inverses = inversesOf(group);
    this.#rank = new Int32Array(codes.bigCount).fill(-1);
    this.#renaming = new Int32Array(codes.bigCount);
  }

  /** Lists the representative big codes. Must run before any other method. */
  *list(): Work<void> {
    const { codes, group } = this;
    const [lowest, groups, sizes]: [number[], number[], number[]] = [[], [], []];
    for (let code = 0; code < codes.bigCount; code++) {
      if (this.#rank[code]! >= 0) continue;
      yield code / codes.bigCount;
      const fixing = this.#visitImages(code, (image, inverse) => {
        if (this.#rank[image]! >= 0) return;
        this.#rank[image] = lowest.length;
        this.#renaming[image] = inverse;
      });
      lowest.push(code);
      groups.push(this.#groupOf(code, fixing));
      sizes.push(group.order / fixing.length);
    }
    this.lowest = Int32Array.from(lowest);
    this.groups = Uint16Array.from(groups);
    this.sizes = Int32Array.from(sizes);
  }

  /** The index in `lowest` of a big code's representative. */
  rank(code: number): number {
    return this.#rank[code]!;
  }

  /** The index of a renaming that maps a code to the lowest code in its orbit. */
  renamingOf(code: number): number {
    return code < this.codes.bigCount ? this.#renaming[code]! : this.smallOrbit(code).renaming;
  }

  /** The orbit of a code that is not big. */
  smallOrbit(code: number): SmallOrbit {
    const known = this.#smallOrbits.get(code);
    if (known !== undefined) return known;
    const images: number[] = [];
    this.#visitImages(code, (image) => images.push(image));
    const lowest = images.reduce((least, image) => Math.min(least, image));
    const found = new Map<number, number>();
    const fixing = this.#visitImages(
      lowest,
      (image, inverse) => found.has(image) || found.set(image, inverse),
    );
    const group = this.#groupOf(lowest, fixing);
    for (const [image, renaming] of found)
      this.#smallOrbits.set(image, { lowest, renaming, group, size: found.size });
    return this.#smallOrbits.get(code)!;
  }

  /**
   * Reports each image of the code with the inverse renaming, and returns the code's stabiliser.
   */
  #visitImages(code: number, visit: (image: number, inverse: number) => void): number[] {
    const { codes, group } = this;
    const { images } = Renamings.of(group.size);
    const elements = group.elements();
    const fixing: number[] = [];
    codes.load(code);
    for (let i = 0; i < elements.length; i++) {
      const image = codes.renameLoaded(images, elements[i]! * group.size);
      if (image === code) fixing.push(elements[i]!);
      visit(image, this.#inverses[i]!);
    }
    return fixing;
  }

  /** The action of a code's stabiliser on its survivors, which are numbered by position. */
  #groupOf(code: number, fixing: readonly number[]): number {
    if (fixing.length === 1) return TRIVIAL;
    const { survivors } = this.codes.decode(code);
    const { size } = this.group;
    const { images } = Renamings.of(size);
    const members = membersOf(survivors);
    const elements = fixing.map((it) =>
      members.map((p) => placeIn(survivors, images[it * size + p]!)),
    );
    const numbers = elements.map((places) => Renamings.of(members.length).numberOf(places));
    return this.known.of(members.length, Int32Array.from(new Set(numbers)).sort());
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

/** The renamings that fix a code, by number. */
export interface CodeSymmetries {
  readonly all: readonly number[];
  /** A small generating set. */
  readonly generators: readonly number[];
  /** Generators of the renamings that fix every survivor. */
  readonly ofCrashed: readonly number[];
}

/** @param elements the renamings of a group */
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
  const fixing = all.filter((it) => survivors.every((p) => images[it * size + p] === p));
  return { all, generators: generatorsOf(size, all), ofCrashed: generatorsOf(size, fixing) };
}

function generatorsOf(size: number, elements: readonly number[]): readonly number[] {
  const group = new Subgroup(size);
  return elements.filter((it) => {
    const { order } = group;
    if (order < elements.length) group.add(Array.from(imagesOf(size, it)));
    return group.order > order;
  });
}
