import { fullSet, membersOf, sizeOf, subsetsOf } from '../../../support/collections/bits.js';
import { scaleProgress, type Work } from '../../../support/work.js';
import { ONLY_ONE, ONLY_ZERO } from '../known-values.js';
import { Links } from './links.js';
import { placeIn } from './round-codes.js';
import type { States } from './states.js';

const PROGRESS_INTERVAL = 1 << 13;

/** The distance of a view that has not been reached. */
const UNREACHED = 0xffff;

/**
 * One way for a final view to arise: the process at `position` in the state `source` hears from all
 * of that state's processes except those in set number `setIndex` (see `Links.sets`).
 */
export interface ViewUse {
  readonly source: number;
  readonly setIndex: number;
  readonly position: number;
}

/**
 * Breadth-first search over final views, starting at α^0, the failure-free execution with all
 * inputs 0. See `states.ts` for states, positions and renamings.
 *
 * A final view is a state before the last round plus one of its processes, which hears from exactly
 * that state's processes. Views of two different processes occur in one execution if both states
 * are restrictions of a common state and share enough processes.
 *
 * The goal is α^n, the failure-free execution with all inputs 1. Call `run` before any other
 * method, and `shortestUnanimous` last.
 */
export class QuotientSearch {
  readonly links: Links;
  /** The views of state u are numbered from `firstView[u]`, by position. */
  readonly firstView: Float64Array;
  /** For each view, the distance from α^0 to the nearest execution that contains it. */
  readonly distances: Uint16Array;
  /** The states of α^0 and α^n before the last round. */
  readonly zero: number;
  readonly one: number;
  /** The queue of views to expand, each as a state and a position. */
  readonly #queuedStates: Int32Array;
  readonly #queuedPositions: Uint8Array;
  #tail = 0;

  constructor(readonly states: States) {
    const { last, minSize } = states;
    this.links = new Links(last, minSize);
    this.firstView = new Float64Array(last.sizes.length + 1);
    for (let u = 0; u < last.sizes.length; u++)
      this.firstView[u + 1] = this.firstView[u]! + last.sizes[u]!;
    const views = this.firstView[last.sizes.length]!;
    this.distances = new Uint16Array(views).fill(UNREACHED);
    this.#queuedStates = new Int32Array(views);
    this.#queuedPositions = new Uint8Array(views);
    this.zero = states.unanimous(0);
    this.one = states.unanimous(1);
  }

  /** The length of a shortest chain, once it has been found. */
  get shortest(): number | undefined {
    // By symmetry, all views of α^n have the same distance.
    const nearest = this.distance(this.one, 0);
    return nearest === UNREACHED ? undefined : nearest + 1;
  }

  distance(state: number, position: number): number {
    return this.distances[this.#view(state, position)]!;
  }

  /** Searches the component of α^0. Stops as soon as it reaches α^n, unless `isExhaustive`. */
  *run(isExhaustive: boolean): Work<void> {
    const { last } = this.states;
    yield* scaleProgress(this.links.build(), 0, 0.5);
    for (let p = 0; p < last.sizes[this.zero]!; p++) this.#reach(this.zero, p, 0);
    const total = this.distances.length;
    for (let head = 0; head < this.#tail && (isExhaustive || this.shortest === undefined); head++) {
      if (head % PROGRESS_INTERVAL === 0) yield 0.5 + head / total / 2;
      this.#expand(this.#queuedStates[head]!, this.#queuedPositions[head]!);
    }
  }

  /**
   * The length of a shortest chain from all inputs 0 to all inputs 1, if its ends may have
   * failures. Call it last, because it overwrites the distances.
   */
  *shortestUnanimous(): Work<number | undefined> {
    const { sizes } = this.states.last;
    const knownInputs = this.states.knownValues();
    this.distances.fill(UNREACHED);
    this.#tail = 0;
    for (let state = 0; state < knownInputs.length; state++)
      if (knownInputs[state] === ONLY_ZERO)
        for (let p = 0; p < sizes[state]!; p++) this.#reach(state, p, 0);
    for (let head = 0; head < this.#tail; head++) {
      if (head % PROGRESS_INTERVAL === 0) yield head / this.distances.length;
      const [state, position] = [this.#queuedStates[head]!, this.#queuedPositions[head]!];
      if (knownInputs[state] === ONLY_ONE) return this.distance(state, position) + 1;
      this.#expand(state, position);
    }
    return undefined;
  }

  /** Queues the unreached views that share an execution with this one. */
  #expand(state: number, position: number): void {
    const next = this.distance(state, position) + 1;
    if (next === UNREACHED) throw new Error('a distance exceeds the supported maximum');
    this.visitUses(state, position, ({ source, setIndex, position: from }) => {
      for (const step of this.links.steps(this.states.last.sizes[source]!, setIndex, from)) {
        this.#reach(
          this.links.target(source, step.setIndex),
          this.links.position(source, step.setIndex, step.place),
          next,
        );
      }
    });
  }

  /** The distance from α^0 to the farthest execution. Requires a full search of the component. */
  *eccentricity(): Work<number> {
    const { last, model } = this.states;
    let farthest = 0;
    for (let t = 0; t < last.sizes.length; t++) {
      if (t % 64 === 0) yield t / last.sizes.length;
      if (this.distance(t, 0) === UNREACHED) continue;
      const everyone = fullSet(last.sizes[t]!);
      for (const survivors of subsetsOf(everyone)) {
        if (survivors !== 0 && sizeOf(survivors) >= model.n - model.f)
          farthest = Math.max(farthest, this.#farthest(t, survivors));
      }
    }
    return farthest + 1;
  }

  /**
   * The maximum distance of an execution in which `survivors` continue from state t. Each of them
   * chooses independently whom it hears, so all can take their farthest view at once, and the
   * nearest of those views determines the distance.
   */
  #farthest(t: number, survivors: number): number {
    const size = this.states.last.sizes[t]!;
    const sets = t < this.states.last.largerCount ? this.links.sets(size) : [0];
    const perSurvivor = membersOf(survivors).map((p) => {
      const setIndices = [...sets.keys()].filter((setIndex) => (sets[setIndex]! & survivors) === 0);
      const seen = setIndices.map((setIndex) => {
        const place = placeIn(fullSet(size) & ~sets[setIndex]!, p);
        return this.distance(
          this.links.target(t, setIndex),
          this.links.position(t, setIndex, place),
        );
      });
      return Math.max(...seen);
    });
    return Math.min(...perSurvivor);
  }

  /**
   * Visits the ways in which a view arises: from its own state with no message missed, unless that
   * state has the minimum size, and from each larger state whose extra processes are not heard.
   * Positions with the same representative are symmetric, so they count as the same view.
   */
  visitUses(state: number, position: number, visit: (use: ViewUse) => void): void {
    const { links, states } = this;
    const { last } = states;
    const representatives = states.groups.at(last.groups[state]!).representative;
    const goal = representatives[position]!;
    if (state < last.largerCount)
      for (let p = 0; p < last.sizes[state]!; p++)
        if (representatives[p] === goal) visit({ source: state, setIndex: 0, position: p });
    for (let i = links.uses[state]!; i < links.uses[state + 1]!; i++) {
      const [source, setIndex] = [links.sources[i]!, links.setIndices[i]!];
      const forgotten = links.sets(last.sizes[source]!)[setIndex]!;
      for (let p = 0, place = 0; p < last.sizes[source]!; p++) {
        if ((forgotten >>> p) & 1) continue;
        if (representatives[links.position(source, setIndex, place++)] === goal)
          visit({ source, setIndex, position: p });
      }
    }
  }

  /** Views that are equal up to renaming are represented by the lowest position. */
  #view(state: number, position: number): number {
    return (
      this.firstView[state]! +
      this.states.groups.at(this.states.last.groups[state]!).representative[position]!
    );
  }

  #reach(state: number, position: number, distance: number): void {
    const view = this.#view(state, position);
    if (this.distances[view] !== UNREACHED) return;
    this.distances[view] = distance;
    this.#queuedStates[this.#tail] = state;
    this.#queuedPositions[this.#tail++] = position;
  }
}
