import type { Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Delivery, FailureModel, History } from '../../model/failures/failure-kind.js';
import { Rows } from '../../support/collections/rows.js';
import { LimitReached, type Work } from '../../support/work.js';
import { Deliveries } from './deliveries.js';

/*
 * Enumerates a model's executions round by round. Equal views get the same number, so a global
 * state is a row of numbers. After the last round only the views of the correct processes are kept.
 * Such a row is called a facet, and is a node of the similarity graph.
 *
 * A delivery is one outcome of a round: who is faulty, and who hears whom, as bit sets. `Rows`
 * numbers distinct rows consecutively, and `intern` returns a row's number, adding it if it is new.
 */

/** The placeholder for the view of a crashed process or, in a facet, of a faulty one. */
export const NONE = -1;

/** The number of states to add between progress reports. */
const PROGRESS_INTERVAL = 1 << 12;

/**
 * One round's level of the tree of all executions. Executions with the same views and the same
 * faulty processes are merged into one state. The first path to each state is kept, so that an
 * execution can be reconstructed.
 */
export interface Level {
  /** n views, then the set of faulty processes. */
  readonly states: Rows;
  /** For each state, its first parent and the index of the delivery that leads from it. */
  readonly parents: readonly number[];
  readonly deliveries: readonly number[];
}

/** The states after round 0, 1, … */
export interface StateTree {
  readonly model: Model;
  readonly deliveries: Deliveries;
  readonly levels: readonly Level[];
  /**
   * The views after each round, starting with round 1. A row holds the view received from each
   * process (NONE if it was not heard), and the receiver.
   */
  readonly views: readonly Rows[];
}

/** The tree of all executions. `levels` covers the rounds before the last. */
export interface ExecutionTree extends StateTree {
  /**
   * The distinct vectors of correct processes' views after the last round: n views, with NONE for
   * faulty processes.
   */
  readonly facets: Level;
}

/**
 * Enumerates every execution of the model.
 * @throws LimitReached if a round has more than `limit` states, or `statesInTree` exceeds `limit`
 */
export function* executionTree(
  model: Model,
  failures: FailureModel,
  limit?: number,
): Work<ExecutionTree> {
  if (limit !== undefined && (statesInTree(model, failures) ?? 0) > limit) throw new LimitReached();
  const tree = yield* stateTree(model, failures, model.rounds, limit);
  const facets = tree.levels.at(-1)!;
  return { ...tree, levels: tree.levels.slice(0, Math.max(model.rounds, 1)), facets };
}

/** The number of states and facets in the tree, if it is known without building the tree. */
export function statesInTree(model: Model, failures: FailureModel): number | undefined {
  const { n, rounds, values = 2 } = model;
  const ways = failures.coupledWays?.(model);
  if (ways === undefined) return undefined;
  let states = 0;
  for (let round = 0; round <= rounds; round++) states += values ** n * ways ** round;
  return states;
}

/**
 * Enumerates the states up to the end of round `rounds`.
 * @throws LimitReached if a round has more than `limit` states
 */
export function* stateTree(
  model: Model,
  failures: FailureModel,
  rounds: number,
  limit = Number.POSITIVE_INFINITY,
): Work<StateTree> {
  const deliveries = new Deliveries(model, failures, limit);
  const levels: Level[] = [inputStates(model, limit)];
  const views: Rows[] = [];
  for (let round = 1; round <= rounds; round++) {
    const step = new Round(model, deliveries, round, levels.at(-1)!);
    yield* step.run(limit, rounds);
    levels.push(step);
    views.push(step.views);
  }
  return { model, deliveries, levels, views };
}

/** After round 0 a process's view is its input. */
function inputStates({ n, values = 2 }: Model, limit: number): Level {
  const states = new Rows(n + 1);
  if (values ** n > limit) throw new LimitReached();
  for (let i = 0; i < values ** n; i++) {
    const input = (p: number): number => Math.floor(i / values ** p) % values;
    states.intern(
      Int32Array.from({ length: n + 1 }, (_, p) => (p < n ? values * p + input(p) : 0)),
    );
  }
  return { states, parents: [], deliveries: [] };
}

/** The number of a view after round 0. */
export function viewOfInput({ values = 2 }: Model, process: number, input: number): number {
  return values * process + input;
}

/** The final views in the failure-free execution with all inputs `value`. */
export function unanimousViews({ model, views }: StateTree, value: Value): Int32Array {
  let seen = Int32Array.from({ length: model.n }, (_, p) => viewOfInput(model, p, value));
  for (const level of views)
    seen = seen.map((_, p) => level.find(Int32Array.of(...seen, p)) ?? NONE);
  return seen;
}

/** Builds a level by applying every possible delivery (who hears whom) to every previous state. */
class Round implements Level {
  readonly states: Rows;
  readonly views: Rows;
  readonly parents: number[] = [];
  readonly deliveries: number[] = [];
  readonly #isLast: boolean;
  /** Scratch rows for the view and the state that are being built. */
  readonly #view: Int32Array;
  readonly #state: Int32Array;
  readonly #viewCache: Int32Array;
  /** The entries of `#viewCache` that the current state has filled. */
  readonly #filled: number[] = [];

  constructor(
    readonly model: Model,
    readonly ways: Deliveries,
    readonly round: number,
    readonly before: Level,
  ) {
    const { n, rounds } = model;
    this.#isLast = round === rounds;
    this.states = new Rows(n + 1);
    this.views = new Rows(n + 1);
    this.#view = new Int32Array(n + 1);
    this.#state = new Int32Array(n + 1);
    // Caches the current state's view for each process and set of senders. There are few sets but
    // many states.
    this.#viewCache = new Int32Array(n << n).fill(NONE);
  }

  /** `rounds` is the number of rounds to enumerate. */
  *run(limit: number, rounds: number): Work<void> {
    const { before, ways } = this;
    for (let state = 0, followed = 0; state < before.states.size; state++) {
      const deliveries = ways.each(...situationOf(before, state), this.#isLast);
      while (this.#filled.length > 0) this.#viewCache[this.#filled.pop()!] = NONE;
      for (let i = 0; i < deliveries.length; i++) {
        this.#follow(state, i, deliveries[i]!);
        if (followed++ % PROGRESS_INTERVAL > 0) continue;
        if (this.states.size > limit) throw new LimitReached();
        const done = this.round - 1 + (state + i / deliveries.length) / before.states.size;
        yield* this.#reserve(done / rounds);
      }
    }
    if (this.states.size > limit) throw new LimitReached();
  }

  /** Reserves space for everything added before the next step. */
  *#reserve(done: number): Work<void> {
    yield done;
    for (const rows of [this.states, this.views])
      for (const _ of rows.reserve(PROGRESS_INTERVAL)) yield done;
  }

  /** Adds the state that a delivery leads to and, if it is new, records how it was reached. */
  #follow(state: number, deliveryIndex: number, delivery: Delivery): void {
    this.#computeState(state, delivery);
    if (this.states.intern(this.#state) < this.parents.length) return;
    this.parents.push(state);
    this.deliveries.push(deliveryIndex);
  }

  /**
   * Fills `#state` with the state that a delivery leads to. After the last round, only the views of
   * correct processes count.
   */
  #computeState(state: number, { faulty, heard }: Delivery): void {
    const { n } = this.model;
    for (let p = 0; p < n; p++) {
      const hasView = heard[p] !== 0 && !(this.#isLast && (faulty >>> p) & 1);
      this.#state[p] = hasView ? this.#viewOf(state, p, heard[p]!) : NONE;
    }
    this.#state[n] = this.#isLast ? 0 : faulty;
  }

  #viewOf(state: number, process: number, heard: number): number {
    const { n } = this.model;
    const place = (process << n) + heard;
    if (this.#viewCache[place] !== NONE) return this.#viewCache[place]!;
    for (let q = 0; q < n; q++)
      this.#view[q] = (heard >>> q) & 1 ? this.before.states.cell(state, q) : NONE;
    this.#view[n] = process;
    this.#filled.push(place);
    this.#viewCache[place] = this.views.intern(this.#view);
    return this.#viewCache[place]!;
  }
}

/** The faulty processes and the stopped processes in a state before the last round. */
export function situationOf({ states }: Level, state: number): [faulty: number, stopped: number] {
  const n = states.width - 1;
  let stopped = 0;
  for (let p = 0; p < n; p++) if (states.cell(state, p) === NONE) stopped |= 1 << p;
  return [states.cell(state, n), stopped];
}

/** The first execution that was found to have this facet. */
export function historyOf(tree: ExecutionTree, facet: number): History {
  return pastOf({ ...tree, levels: [...tree.levels, tree.facets] }, tree.model.rounds, facet);
}

/** The first execution found that leads to this state after `round`. */
export function pastOf(
  { model, deliveries, levels }: StateTree,
  round: number,
  state: number,
): History {
  const rounds: Delivery[] = [];
  let now = state;
  for (let k = round; k > 0; k--) {
    const parent = levels[k]!.parents[now]!;
    const ways = deliveries.each(...situationOf(levels[k - 1]!, parent), k === model.rounds);
    rounds.unshift(ways[levels[k]!.deliveries[now]!]!);
    now = parent;
  }
  const { n, values = 2 } = model;
  return {
    inputs: Array.from({ length: n }, (_, p): Value => levels[0]!.states.cell(now, p) % values),
    rounds,
  };
}
