import { membersOf, sizeOf } from '../../../support/collections/bits.js';
import { TRIVIAL } from './group.js';
import { Forgetting } from './level.js';
import { identity, imagesOf, Renamings } from './renamings.js';
import type { States } from './states.js';

/*
 * A state up to renaming does not identify its processes. To make it concrete, we must name every
 * process that any of its processes has heard of, including crashed ones. These are the state's
 * roots: the positions in the input state from which it descends. This file tracks the roots when a
 * state is renamed (its positions are permuted) or a process is forgotten (its view is removed).
 *
 * A state is stored as its parent, the state a round earlier, and a code for the round's outcome
 * (`states.ts`). It shares its parent's roots, so most functions here recurse down to round 0.
 */

/**
 * The result of forgetting: the new state, and a map from the old state's roots to the new state's.
 * A root maps to −1 if no remaining process has heard of it.
 */
export interface StateWithRoots {
  readonly state: number;
  readonly roots: readonly number[];
}

/** Forgets the processes `forgotten` of a state after `round`, keeping track of the roots. */
export function forgetAll(
  states: States,
  round: number,
  state: number,
  forgotten: number,
): StateWithRoots {
  let result: StateWithRoots = { state, roots: rootsOf(states, round, state) };
  const forgetting = new Forgetting();
  let forgottenSoFar = 0;
  for (const p of [...membersOf(forgotten)].reverse()) {
    // The earlier steps have moved p. Replaying them gives its position as `forgetting.to[p]`.
    forgetting.run(states.levels[round]!, state, forgottenSoFar);
    const step = forgetOne(states, round, result.state, forgetting.to[p]!);
    result = {
      state: step.state,
      roots: result.roots.map((root) => (root < 0 ? root : step.roots[root]!)),
    };
    forgottenSoFar |= 1 << p;
  }
  return result;
}

/** The processes of the input state that a state descends from (positions, under symmetry). */
export function originOf(states: States, round: number, state: number): number {
  // An input state has no parent, so its entry in `parents` holds its processes as a bit set.
  let origin = state;
  for (let k = round; k >= 0; k--) origin = states.levels[k]!.parents[origin]!;
  return origin;
}

function rootsOf(states: States, round: number, state: number): readonly number[] {
  return identity(sizeOf(originOf(states, round, state)));
}

/** The root of each position of a state. */
export function rootOfPositions(states: States, round: number, state: number): readonly number[] {
  const level = states.levels[round]!;
  if (round === 0) return identity(level.sizes[state]!);
  const before = rootOfPositions(states, round - 1, level.parents[state]!);
  return membersOf(survivorsOf(states, round, state)).map((p) => before[p]!);
}

/** The remaining processes, as positions in the previous state. */
export function survivorsOf(states: States, round: number, state: number): number {
  const level = states.levels[round]!;
  return states.codes(level.before!.sizes[level.parents[state]!]!).decode(level.codes[state]!)
    .survivors;
}

/**
 * Forgets a single process, following the links as they were found (see `NextLevel` in
 * `states.ts`).
 */
function forgetOne(states: States, round: number, state: number, position: number): StateWithRoots {
  const level = states.levels[round]!;
  const forgetting = new Forgetting();
  forgetting.run(level, state, 1 << position);
  const target = forgetting.state;
  if (round === 0)
    return {
      state: target,
      roots: rootsOf(states, 0, state).map((i) => (i === position ? -1 : forgetting.to[i]!)),
    };
  const parent = level.parents[state]!;
  const before = level.before!;
  const codes = states.codes(before.sizes[parent]!);
  // Crashed processes that reached only the forgotten one must be forgotten in the parent.
  // `without` leaves them in `codes.forgotten`.
  let code = codes.without(level.codes[state]!, position, (size) => states.codes(size));
  const { forgotten } = codes;
  forgetting.run(before, parent, forgotten);
  const size = before.sizes[forgetting.state]!;
  if (!forgetting.keepsOrder)
    code = states.codes(size).renamed(code, forgetting.permutation(codes.size, forgotten), 0);
  // Only one of several symmetric codes is stored. The renaming that leads to it moves the roots
  // too.
  const renaming = states.orbits(size, before.groups[forgetting.state]!)?.renamingOf(code) ?? 0;
  const newParent = forgetAll(states, round - 1, parent, forgotten);
  const renamedRoots = rootsUnder(states, round - 1, newParent.state, imagesOf(size, renaming));
  return {
    state: target,
    roots: newParent.roots.map((root) => (root < 0 ? root : renamedRoots[root]!)),
  };
}

/**
 * How a renaming that leaves a state unchanged permutes its roots. It moves position i to
 * `images[i]`, and is extended to a symmetry of the parent that moves the survivors in the same
 * way.
 */
export function rootsUnder(
  states: States,
  round: number,
  state: number,
  images: ArrayLike<number>,
): readonly number[] {
  if (isIdentity(images)) return rootsOf(states, round, state);
  if (round === 0) return identity(images.length).map((i) => images[i]!);
  const level = states.levels[round]!;
  const parent = level.parents[state]!;
  const size = level.before!.sizes[parent]!;
  const code = level.codes[state]!;
  const members = membersOf(states.codes(size).decode(code).survivors);
  const { images: all } = Renamings.of(size);
  const isMatch = (it: number): boolean =>
    members.every((p, i) => all[it * size + p] === members[images[i]!]);
  const element = states.symmetries(size, level.before!.groups[parent]!, code).all.find(isMatch);
  if (element === undefined)
    throw new Error('a state stays the same under a renaming, but what it comes from does not');
  return rootsUnder(states, round - 1, parent, imagesOf(size, element));
}

function isIdentity(images: ArrayLike<number>): boolean {
  for (let i = 0; i < images.length; i++) if (images[i] !== i) return false;
  return true;
}

/** Generators of the state's stabiliser, as renamings of its roots. */
export function stabilizer(
  states: States,
  round: number,
  state: number,
): readonly (readonly number[])[] {
  const level = states.levels[round]!;
  if (round === 0) return inputSymmetries(level.sizes[state]!, level.codes[state]!);
  const generators = [...lifted(states, round, state, 'generators')];

  // Each earlier round adds the renamings that move only the processes that crash in it.
  let ancestor = state;
  for (let earlier = round - 1; earlier > 0; earlier--) {
    ancestor = states.levels[earlier + 1]!.parents[ancestor]!;
    generators.push(...lifted(states, earlier, ancestor, 'ofCrashed'));
  }
  return generators;
}

/**
 * The renamings of the previous state that fix the round's outcome, acting on the roots. `which`
 * selects generators for all of them, or only for those that move no survivor (`ofCrashed`).
 */
function lifted(
  states: States,
  round: number,
  state: number,
  which: 'generators' | 'ofCrashed',
): readonly (readonly number[])[] {
  const level = states.levels[round]!;
  const parent = level.parents[state]!;
  const size = level.before!.sizes[parent]!;
  if (level.before!.groups[parent] === TRIVIAL) return [];
  const symmetries = states.symmetries(size, level.before!.groups[parent]!, level.codes[state]!);
  return symmetries[which].map((it) => rootsUnder(states, round - 1, parent, imagesOf(size, it)));
}

/** Zeros come first, then ones. Positions with equal inputs are interchangeable. */
function inputSymmetries(size: number, ones: number): readonly (readonly number[])[] {
  const swaps: number[][] = [];
  for (let i = 1; i < size; i++) {
    if (((ones >>> i) & 1) !== ((ones >>> (i - 1)) & 1)) continue;
    swaps.push(Array.from({ length: size }, (_, p) => (p === i ? i - 1 : p === i - 1 ? i : p)));
  }
  return swaps;
}
