import { membersOf } from '../../../collections/bits.js';
import { Renamings } from './renamings.js';
import type { RoundCodes } from './round-codes.js';
import { Subgroup } from './subgroup.js';

/** Renamings that leave a code alone, by number. */
export interface CodeSymmetries {
  readonly all: readonly number[];
  /** A few that generate all of them. */
  readonly generators: readonly number[];
  /** The same for those that move none of the survivors. */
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
  codes.hold(code);
  const all = [...elements.filter((it) => codes.turned(images, it * size) === code)];
  const survivors = membersOf(codes.decode(code).survivors);
  const fixing = all.filter((it) => survivors.every((p) => images[it * size + p] === p));
  return { all, generators: generatorsOf(size, all), ofCrashed: generatorsOf(size, fixing) };
}

function generatorsOf(size: number, elements: readonly number[]): readonly number[] {
  const group = new Subgroup(size);
  const { images } = Renamings.of(size);
  return elements.filter((it) => {
    const { order } = group;
    if (order < elements.length) group.add([...images.subarray(it * size, (it + 1) * size)]);
    return group.order > order;
  });
}
