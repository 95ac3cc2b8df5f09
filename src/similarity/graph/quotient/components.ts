import type { Model } from '../../../kernel/model/model.js';
import { sizeOf } from '../../../support/collections/bits.js';
import { RowOffsets } from '../../../support/collections/sparse-rows.js';
import { UnionFind } from '../../../support/collections/union-find.js';
import type { Work } from '../../../support/work.js';
import { type Extent, stateCounts, sum, survivalCount } from './counts.js';
import type { QuotientLevel } from './level.js';
import { forgetAll, originOf, type StateWithRoots, stabilizer } from './naming.js';
import { factorial, identity, Subgroup } from './renamings.js';
import type { States } from './states.js';

/*
 * Counts and measures the similarity graph's connected components, using only the states before the
 * last round. A state is in the same component as those that result from forgetting one of its
 * processes, that is, removing its view. States with more than `minSize` processes are called
 * larger, and are numbered before the minimal ones (`states.ts`).
 *
 * Under symmetry (`isRenamed`), the quotient stores one state for all its renamings (permutations
 * of the processes). A state's roots are the processes that it has heard of, and giving each a
 * name, or process number, picks one renaming (`naming.ts`). `joined` comes from `joinedStates`.
 */

/** The number of states to join or count between progress reports. */
const PROGRESS_INTERVAL = 1 << 14;

/**
 * The number of components. Under symmetry, one component of the quotient may represent several
 * that are renamings of each other.
 */
export function* componentCount(states: States, joined: UnionFind): Work<bigint> {
  const components = states.isRenamed
    ? yield* renamedComponents(states, joined)
    : BigInt(joined.sets);
  return components + countIsolated(states);
}

/** The size of a state's component. */
export function* extentOf({ last, model }: States, joined: UnionFind, state: number): Work<Extent> {
  const component = joined.find(state);
  const counts: bigint[] = new Array(model.n + 1).fill(0n);
  for (let u = 0; u < last.sizes.length; u++) {
    if (u % PROGRESS_INTERVAL === 0) yield u / last.sizes.length;
    if (joined.find(u) === component) counts[last.sizes[u]!]! += BigInt(last.counts?.[u] ?? 1);
  }
  return extent(model.n - model.f, counts);
}

/**
 * The numbers of facets (the graph's nodes) and views, given the number of states of each size. At
 * least `fewest` processes survive the last round.
 */
export function extent(fewest: number, counts: readonly bigint[]): Extent {
  const facets = counts.map((count, size) => {
    const survivors = Array.from({ length: size }, (_, i) => i + 1).filter(
      (left) => left >= fewest,
    );
    return count * sum(survivors.map((left) => survivalCount(size, left)));
  });
  return { facets: sum(facets), views: sum(counts.map((count, size) => count * BigInt(size))) };
}

/** Connects each state with the states that result from forgetting one process. */
export function* joinedStates(level: QuotientLevel): Work<UnionFind> {
  const sets = new UnionFind(level.sizes.length);
  for (let u = 0; u < level.largerCount; u++) {
    if (u % PROGRESS_INTERVAL === 0) yield u / level.largerCount;
    for (let i = level.start[u]!; i < level.start[u + 1]!; i++) sets.union(u, level.targets[i]!);
  }
  return sets;
}

/**
 * Counts isolated states: minimal states that no larger state leads to, single-process states, and
 * the empty state.
 */
function countIsolated({ model, minSize, last }: States): bigint {
  const counts = stateCounts(model, model.rounds - 1);
  let reached = 0n;
  for (let u = last.largerCount; u < last.sizes.length; u++)
    reached += BigInt(last.counts?.[u] ?? 1);
  return (
    counts[minSize]! - reached + sum(counts.slice(1, minSize)) + (model.f === model.n ? 1n : 0n)
  );
}

/** The components when there are too few processes for any states to be connected. */
export function unjoinedComponents(model: Model): bigint {
  return sum(stateCounts(model, model.rounds - 1).slice(1)) + (model.f === model.n ? 1n : 0n);
}

/**
 * Traverses each component of the quotient, naming its states. Reaching a state again under
 * different names gives a renaming that maps the component to itself. These renamings generate a
 * subgroup, and the number of actual components is n! divided by its order.
 */
function* renamedComponents(states: States, sets: UnionFind): Work<bigint> {
  const { last, model } = states;
  const neighbours = new Neighbours(last);
  const names: (readonly number[] | undefined)[] = new Array(last.sizes.length);
  // Every renaming fixes α^0 and α^n, so their components count once and need no traversal.
  const ends = new Set([states.unanimous(0), states.unanimous(1)].map((end) => sets.find(end)));
  let [components, done] = [BigInt(ends.size), 0];
  for (let start = 0; start < names.length; start++) {
    if (names[start] !== undefined || ends.has(sets.find(start))) continue;
    const group = new Subgroup(model.n);
    names[start] = identity(model.n);
    const queue = [start];
    for (const state of queue) {
      yield done++ / names.length;
      new ComponentNaming(states, names, group, queue).visit(state, neighbours);
    }
    components += BigInt(factorial(model.n) / group.order);
  }
  return components;
}

/** The states that lead to each state by forgetting one process. */
class Neighbours {
  readonly #first: Int32Array;
  readonly #links: Int32Array;

  constructor(readonly level: QuotientLevel) {
    const places = new RowOffsets(level.sizes.length);
    for (const target of level.targets) places.count(target);
    this.#links = new Int32Array(2 * places.allocate());
    for (let t = 0; t < level.largerCount; t++) {
      for (let i = level.start[t]!; i < level.start[t + 1]!; i++) {
        const at = places.next(level.targets[i]!);
        this.#links[2 * at] = t;
        this.#links[2 * at + 1] = i - level.start[t]!;
      }
    }
    this.#first = places.starts;
  }

  /** Yields each such state with the position that it forgets. */
  *above(state: number): Generator<readonly [state: number, position: number]> {
    for (let i = this.#first[state]!; i < this.#first[state + 1]!; i++)
      yield [this.#links[2 * i]!, this.#links[2 * i + 1]!];
  }
}

/**
 * Extends an assignment of names (process numbers) from a state to its neighbours, and collects the
 * component's symmetries in `group`. A state's names are listed root by root, followed by the names
 * of the processes that it has not heard of.
 */
class ComponentNaming {
  readonly #round: number;

  constructor(
    readonly states: States,
    readonly names: (readonly number[] | undefined)[],
    readonly group: Subgroup,
    readonly queue: number[],
  ) {
    this.#round = states.levels.length - 1;
  }

  visit(state: number, neighbours: Neighbours): void {
    const { last } = this.states;
    const stateNames = this.names[state]!;
    this.#addOwnSymmetries(state, stateNames);
    const links = state < last.largerCount ? last.start[state + 1]! - last.start[state]! : 0;
    for (let x = 0; x < links; x++)
      this.#nameSmaller(forgetAll(this.states, this.#round, state, 1 << x), stateNames);
    for (const [above, x] of neighbours.above(state))
      if (this.names[above] === undefined)
        this.#nameLarger(above, forgetAll(this.states, this.#round, above, 1 << x), stateNames);
  }

  /** Adds the state's own symmetries, including swaps of processes that it has not heard of. */
  #addOwnSymmetries(state: number, stateNames: readonly number[]): void {
    const { n } = this.states.model;
    for (const images of stabilizer(this.states, this.#round, state))
      this.#addRenaming(
        stateNames,
        stateNames.map((_, i) => stateNames[images[i] ?? i]!),
      );
    const rootCount = this.#rootCount(state);
    for (let i = rootCount + 1; i < n; i++)
      this.#addRenaming(
        stateNames,
        stateNames.map((_, p) => stateNames[p === i ? i - 1 : p === i - 1 ? i : p]!),
      );
  }

  /**
   * Names a state that results from forgetting a process of the state whose names are `above`. If
   * it already has names, the two assignments give a symmetry of the component.
   */
  #nameSmaller({ state, roots }: StateWithRoots, above: readonly number[]): void {
    const names: number[] = [];
    for (const [i, root] of roots.entries()) if (root >= 0) names[root] = above[i]!;
    const all = [...names, ...above.filter((name) => !names.includes(name)).sort((a, b) => a - b)];
    const earlierNames = this.names[state];
    if (earlierNames !== undefined) this.#addRenaming(earlierNames, all);
    else this.#enqueue(state, all);
  }

  /**
   * Names the state `above`, from which forgetting a process leads to `state`. Shared roots keep
   * their names, and the others (−1 in `roots`) take unused ones.
   */
  #nameLarger(
    above: number,
    { state, roots }: StateWithRoots,
    stateNames: readonly number[],
  ): void {
    const free = stateNames.slice(this.#rootCount(state));
    const names = roots.map((root) => (root < 0 ? free.shift()! : stateNames[root]!));
    this.#enqueue(above, [...names, ...free]);
  }

  #enqueue(state: number, names: readonly number[]): void {
    this.names[state] = names;
    this.queue.push(state);
  }

  /** Adds the renaming between two assignments of names to the same state. */
  #addRenaming(names: readonly number[], others: readonly number[]): void {
    const renaming: number[] = [];
    for (const [i, name] of names.entries()) renaming[name] = others[i]!;
    this.group.add(renaming);
  }

  #rootCount(state: number): number {
    return sizeOf(originOf(this.states, this.#round, state));
  }
}
