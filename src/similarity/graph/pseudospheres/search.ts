import type { Execution, Value } from '../../../kernel/model/execution.js';
import { allPropose, withFailures } from '../../../model/failures/omissions.js';
import { fullSet, membersOf } from '../../../support/collections/bits.js';
import { RowOffsets } from '../../../support/collections/sparse-rows.js';
import { scaleProgress, type Work } from '../../../support/work.js';
import type { Step } from '../../chain/chain.js';
import { NONE, pastOf, situationOf, unanimousViews } from '../execution-tree.js';
import { knownFrom, knownValues, ONLY_ONE, ONLY_ZERO } from '../known-values.js';
import type { Pseudospheres } from './pseudospheres.js';

/** The number of views to visit between progress reports. */
const PROGRESS_INTERVAL = 1 << 12;

/**
 * Markers for a pseudosphere with no view reached, or with all views reached. Otherwise it stores
 * the process whose view reached it first.
 */
const [UNTOUCHED, DONE] = [-1, -2];

/**
 * Breadth-first search over views and pseudospheres. A view's distance is the number of links from
 * α^0 to the nearest facet that contains it.
 *
 * A pseudosphere holds the executions that share their correct processes and their state before the
 * last round. An excerpt is what a process hears in the last round, and a view has the number
 * n·excerpt + process (see `pseudospheres.ts`). A facet is the correct processes' views in one
 * execution. α^0 and α^n are the failure-free executions with all inputs 0 and 1.
 *
 * Call `run` before any other method, and `shortestUnanimous` last.
 */
export class PseudosphereSearch {
  /** The distance of each view, or NONE if it is unreachable. */
  readonly distances: Int32Array;
  /** The views of all processes in α^0 and α^n. */
  readonly zero: readonly number[];
  readonly one: readonly number[];
  /** Excerpt e is in the pseudospheres `#spheres[#first[e]]` … `#spheres[#first[e+1] − 1]`. */
  #first: Int32Array = new Int32Array();
  #spheres: Int32Array = new Int32Array();

  constructor(readonly found: Pseudospheres) {
    const { excerpts } = found;
    this.distances = new Int32Array(excerpts.size * found.model.n).fill(NONE);
    this.zero = unanimous(found, 0);
    this.one = unanimous(found, 1);
  }

  /** The length of a shortest chain from α^0 to α^n, or undefined if there is none. */
  get shortest(): number | undefined {
    const reached = this.one
      .map((view) => this.distances[view]!)
      .filter((distance) => distance !== NONE);
    return reached.length === 0 ? undefined : Math.min(...reached) + 1;
  }

  *run(): Work<void> {
    yield* scaleProgress(this.#index(), 0, 0.3);
    yield* scaleProgress(this.#searchFrom(this.zero), 0.3, 1);
  }

  /** A counting sort of the pseudospheres by excerpt. */
  *#index(): Work<void> {
    const { excerpts, heard, first, size } = this.found;
    const places = new RowOffsets(excerpts.size);
    for (let i = 0; i < heard.size; i++) places.count(heard.at(i));
    this.#spheres = new Int32Array(places.allocate());
    this.#first = places.starts;
    for (let sphere = 0; sphere < size; sphere++) {
      for (let i = first.at(sphere); i < this.found.end(sphere); i++)
        this.#spheres[places.next(heard.at(i))] = sphere;
      if (sphere % PROGRESS_INTERVAL === 0) yield sphere / size;
    }
  }

  /**
   * The length of a shortest chain from all inputs 0 to all inputs 1, if its ends may have
   * failures. Call it last, because it overwrites the distances.
   */
  *shortestUnanimous(): Work<number | undefined> {
    const {
      tree,
      excerpts,
      hearers,
      model: { n },
    } = this.found;
    const knownInputs = knownFrom(knownValues(tree), excerpts, n);
    const zeros: number[] = [];
    for (let excerpt = 0; excerpt < excerpts.size; excerpt++)
      if (knownInputs[excerpt] === ONLY_ZERO)
        for (const p of membersOf(hearers.at(excerpt))) zeros.push(excerpt * n + p);
    this.distances.fill(NONE);
    const end = yield* this.#searchFrom(
      zeros,
      (view) => knownInputs[Math.floor(view / n)] === ONLY_ONE,
    );
    return end === undefined ? undefined : this.distances[end]! + 1;
  }

  /** Searches from these views. Returns the nearest view that is an end, if there is one. */
  *#searchFrom(
    starts: readonly number[],
    isEnd?: (view: number) => boolean,
  ): Work<number | undefined> {
    const { n } = this.found.model;
    const enteredBy = new Int8Array(this.found.size).fill(UNTOUCHED);
    const queue = new Int32Array(this.distances.length);
    let tail = 0;
    const reach = (view: number, distance: number): void => {
      if (this.distances[view] !== NONE) return;
      this.distances[view] = distance;
      queue[tail++] = view;
    };
    for (const view of starts) reach(view, 0);
    for (let head = 0; head < tail; head++) {
      const view = queue[head]!;
      if (isEnd?.(view)) return view;
      const process = view % n;
      for (const sphere of this.spheresWith(view)) {
        // The first process to enter a pseudosphere reaches the views of all the others, and a
        // second process reaches the rest. So each pseudosphere is expanded at most twice.
        const before = enteredBy[sphere]!;
        if (before === DONE || before === process) continue;
        enteredBy[sphere] = before === UNTOUCHED ? process : DONE;
        this.#forEachView(sphere, (other) => {
          // Two different views of one process never share a facet.
          if (other % n !== process) reach(other, this.distances[view]! + 1);
        });
      }
      if (head % PROGRESS_INTERVAL === 0) yield head / this.distances.length;
    }
    return undefined;
  }

  *spheresWith(view: number): Iterable<number> {
    const { n } = this.found.model;
    const excerpt = Math.floor(view / n);
    for (let i = this.#first[excerpt]!; i < this.#first[excerpt + 1]!; i++) {
      if ((this.found.correct.at(this.#spheres[i]!) >>> (view % n)) & 1) yield this.#spheres[i]!;
    }
  }

  /** A view one link closer to α^0, and a pseudosphere that contains both views. */
  nearer(view: number): { readonly view: number; readonly sphere: number } {
    const { n } = this.found.model;
    for (const sphere of this.spheresWith(view)) {
      let nearer: number | undefined;
      this.#forEachView(sphere, (other) => {
        if (other % n !== view % n && this.distances[other] === this.distances[view]! - 1)
          nearer ??= other;
      });
      if (nearer !== undefined) return { view: nearer, sphere };
    }
    throw new Error('a view has a distance, but no neighbour that is nearer');
  }

  /**
   * The distance from α^0 to the farthest reachable facet. A facet's distance is that of its
   * nearest view, and each process can take its farthest view independently. Any facet other than
   * α^0 that shares a view with α^0 is one link away.
   */
  *eccentricity(): Work<number> {
    const { n } = this.found.model;
    let max = 0;
    for (let sphere = 0; sphere < this.found.size; sphere++) {
      const farthest = new Int32Array(n).fill(NONE);
      this.#forEachView(sphere, (view) => {
        farthest[view % n] = Math.max(farthest[view % n]!, this.distances[view]!);
      });
      const nearest = Math.min(
        ...membersOf(this.found.correct.at(sphere)).map((p) => farthest[p]!),
      );
      if (nearest !== NONE) max = Math.max(max, nearest + 1);
      if (sphere % PROGRESS_INTERVAL === 0) yield sphere / this.found.size;
    }
    return max;
  }

  #forEachView(sphere: number, visit: (view: number) => void): void {
    const { correct, first, heard, model } = this.found;
    const hearing = correct.at(sphere);
    for (let i = first.at(sphere); i < this.found.end(sphere); i++) {
      for (let p = 0; p < model.n; p++) if ((hearing >>> p) & 1) visit(heard.at(i) * model.n + p);
    }
  }
}

/** The views in the failure-free execution with all inputs `value`. */
function unanimous({ model, tree, excerpts }: Pseudospheres, value: Value): readonly number[] {
  const seen = unanimousViews(tree, value);
  const excerpt = excerpts.find(seen);
  if (excerpt === undefined) throw new Error('the execution without failures is not in the graph');
  return Array.from(seen, (_, p) => excerpt * model.n + p);
}

/** Reconstructs a shortest chain backwards from α^n, which the search must have reached. */
export function shortestChain(search: PseudosphereSearch): readonly Step[] {
  const { found, distances, one } = search;
  const { n } = found.model;
  const end = search.shortest! - 1;
  let view = one.find((it) => distances[it] === end)!;
  const steps: Step[] = [{ execution: allPropose(n, 1), witness: view % n }];
  while (distances[view]! > 0) {
    const back = search.nearer(view);
    steps.push({
      execution: executionWith(found, back.sphere, view, back.view),
      witness: back.view % n,
    });
    view = back.view;
  }
  steps.push({ execution: allPropose(n, 0), witness: undefined });
  return steps.reverse();
}

/**
 * An execution in this pseudosphere in which two processes have these views, and all other
 * processes hear every message that they can.
 */
function executionWith(
  found: Pseudospheres,
  sphere: number,
  ...views: readonly number[]
): Execution {
  const { tree, model } = found;
  const { n, rounds } = model;
  const [state, correct] = [found.states.at(sphere), found.correct.at(sphere)];
  const past = pastOf(tree, rounds - 1, state);
  const ways = tree.deliveries
    .ways(...situationOf(tree.levels.at(-1)!, state), true)
    .find(({ faulty }) => faulty === (fullSet(n) & ~correct))!;
  const heard = ways.must.map((must, p) => must | ways.may[p]!);
  for (const view of views) heard[view % n] = heardIn(found, Math.floor(view / n));
  const last = { faulty: ways.faulty, heard };
  return withoutIdle(
    tree.deliveries.failures.execution({ ...past, rounds: [...past.rounds, last] }),
    rounds,
  );
}

function heardIn({ excerpts, model: { n } }: Pseudospheres, excerpt: number): number {
  let heard = 0;
  for (let p = 0; p < n; p++) if (excerpts.cell(excerpt, p) !== NONE) heard |= 1 << p;
  return heard;
}

/** An indistinguishable execution in which faulty processes that lose no message are correct. */
function withoutIdle({ inputs, crashes, omissions }: Execution, rounds: number): Execution {
  const correctCount = inputs.length - crashes.length;
  const keptCrashes = crashes.filter(
    ({ round, reaches }) => round < rounds || reaches.length < correctCount,
  );
  const lost = omissions?.filter(({ peers }) => peers.length > 0) ?? [];
  return withFailures(inputs, keptCrashes, lost);
}
