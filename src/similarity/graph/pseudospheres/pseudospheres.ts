import type { Model } from '../../../kernel/model/model.js';
import type { RoundOutcome } from '../../../model/failures/failure-kind.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { fullSet, membersOf, sizeOf, subsetsOf } from '../../../support/collections/bits.js';
import { IntList } from '../../../support/collections/int-list.js';
import { Rows } from '../../../support/collections/rows.js';
import { LimitReached, scaleProgress, type Work } from '../../../support/work.js';
import { Deliveries, deliveryCount } from '../deliveries.js';
import { NONE, type StateTree, situationOf, stateTree } from '../execution-tree.js';

/** The number of excerpts to add between progress reports. */
const PROGRESS_INTERVAL = 1 << 12;

/**
 * The similarity graph without a list of its nodes, the facets (see `../similarity-graph.ts`). The
 * executions that share a state before the last round and a set of correct processes form a
 * pseudosphere (Herlihy, Rajsbaum and Tuttle 1998): each correct process hears from all correct
 * processes and, independently, from any subset of the other running ones. A pseudosphere is
 * therefore a product of facets. Views of two different processes share a facet if and only if they
 * share a pseudosphere.
 *
 * An excerpt is what a process hears in the last round: the views of some processes in that state.
 * A view is an excerpt plus its receiver, and has the number n·excerpt + process. Sets of processes
 * are bit sets. The tables are empty until `find` has run.
 */
export class Pseudospheres {
  readonly model: Model;
  /** n views, NONE for processes that are not heard. */
  readonly excerpts: Rows;
  /**
   * For each excerpt, the processes that are correct in some pseudosphere where it can be heard.
   */
  readonly hearers = new IntList();
  /**
   * A union groups the facets that have the same correct processes, and in which those processes
   * together hear the same excerpt. A row holds that excerpt and the set of correct processes.
   * Pseudospheres overlap but unions do not, so unions are used to count the facets.
   */
  readonly unions = new Rows(2);
  /** For each union, the number of optional senders in its excerpt. */
  readonly #optional = new IntList();
  /**
   * For each pseudosphere, its correct processes, a state that leads to it, and the start of its
   * excerpts in `heard`.
   */
  readonly correct = new IntList();
  readonly states = new IntList();
  readonly first = new IntList();
  /** The excerpts that can be heard in each pseudosphere, one pseudosphere after another. */
  readonly heard = new IntList();
  /** Whether there is a facet for executions with no correct process. */
  hasEmptyFacet = false;
  /** Identifies each pseudosphere by its largest excerpt and its correct processes. */
  readonly #sphereKeys = new Rows(2);
  readonly #excerpt: Int32Array;
  readonly #pair = new Int32Array(2);

  constructor(
    readonly tree: StateTree,
    readonly limit: number,
  ) {
    this.model = tree.model;
    this.excerpts = new Rows(this.model.n);
    this.#excerpt = new Int32Array(this.model.n);
  }

  get size(): number {
    return this.correct.size;
  }

  /** The end of a pseudosphere's excerpts in `heard`. */
  end(sphere: number): number {
    return sphere + 1 < this.size ? this.first.at(sphere + 1) : this.heard.size;
  }

  /** The number of facets in a union. At least one correct process hears each optional sender. */
  facetsIn(union: number): bigint {
    const hearerSets = fullSet(sizeOf(this.unions.cell(union, 1)));
    return BigInt(hearerSets) ** BigInt(this.#optional.at(union));
  }

  *find(): Work<void> {
    const last = this.tree.levels.at(-1)!;
    let nextReport = 0;
    for (let state = 0; state < last.states.size; state++) {
      for (const ways of this.tree.deliveries.ways(...situationOf(last, state), true)) {
        this.#addPseudosphere(state, ways);
        if (this.heard.size < nextReport) continue;
        nextReport = this.heard.size + PROGRESS_INTERVAL;
        if (this.excerpts.size > this.limit || this.size > this.limit) throw new LimitReached();
        yield state / last.states.size;
        for (const _ of this.excerpts.reserve(PROGRESS_INTERVAL)) yield state / last.states.size;
      }
    }
    if (this.excerpts.size > this.limit || this.size > this.limit) throw new LimitReached();
  }

  /** Adds a pseudosphere if it is new. Process p hears all of `must[p]` and any of `may[p]`. */
  #addPseudosphere(state: number, { faulty, must, may }: RoundOutcome): void {
    const correct = fullSet(this.model.n) & ~faulty;
    if (correct === 0) {
      this.hasEmptyFacet = true;
      return;
    }
    // All correct processes have the same choice of senders, so any one can stand for them.
    const hearer = membersOf(correct)[0]!;
    const fullExcerpt = this.#excerptOf(state, must[hearer]! | may[hearer]!);
    if (this.#numberOf(this.#sphereKeys, fullExcerpt, correct) < this.size) return;
    this.correct.push(correct);
    this.states.push(state);
    this.first.push(this.heard.size);
    for (const some of subsetsOf(may[hearer]!))
      this.#addExcerpt(state, must[hearer]!, some, correct);
  }

  /** Adds the excerpt for hearing the required senders `must` and the optional senders `some`. */
  #addExcerpt(state: number, must: number, some: number, correct: number): void {
    const excerpt = this.#excerptOf(state, must | some);
    this.heard.push(excerpt);
    if (excerpt === this.hearers.size) this.hearers.push(correct);
    else this.hearers.set(excerpt, this.hearers.at(excerpt) | correct);
    const unionCount = this.unions.size;
    if (this.#numberOf(this.unions, excerpt, correct) < unionCount) return;
    this.#optional.push(sizeOf(some));
  }

  #excerptOf(state: number, heard: number): number {
    const { states } = this.tree.levels.at(-1)!;
    for (let p = 0; p < this.model.n; p++)
      this.#excerpt[p] = (heard >>> p) & 1 ? states.cell(state, p) : NONE;
    return this.excerpts.intern(this.#excerpt);
  }

  #numberOf(rows: Rows, excerpt: number, correct: number): number {
    this.#pair[0] = excerpt;
    this.#pair[1] = correct;
    return rows.intern(this.#pair);
  }
}

/**
 * All pseudospheres of a model with at least one round.
 * @throws LimitReached if there are more states, pseudospheres or excerpts than `limit`
 */
export function* pseudospheresOf(model: Model, limit: number): Work<Pseudospheres> {
  const tree = yield* scaleProgress(
    stateTree(model, failuresOf(model), model.rounds - 1, limit),
    0,
    0.3,
  );
  const pseudospheres = new Pseudospheres(tree, limit);
  yield* scaleProgress(pseudospheres.find(), 0.3, 1);
  return pseudospheres;
}

/** Roughly the number of single-round products that is too large to list. */
const MAX_WAYS = 1e6;

/**
 * Measured bytes per view in a state, and per occurrence of an excerpt. With many faulty processes,
 * excerpts repeat more often and use less.
 */
const [VIEW_BYTES, EXCERPT_BYTES] = [14, 50];

/**
 * Estimates the numbers of states before the last round, excerpts and bytes, assuming that distinct
 * executions never reach the same state. Infinite if there are too many to count.
 */
export function estimate(model: Model): {
  readonly states: number;
  readonly excerpts: number;
  readonly bytes: number;
} {
  const { n, f, rounds, values = 2 } = model;
  if (n * 2 ** (Math.min(n, 2 * f) + f) > MAX_WAYS)
    return {
      states: Number.POSITIVE_INFINITY,
      excerpts: Number.POSITIVE_INFINITY,
      bytes: Number.POSITIVE_INFINITY,
    };
  const deliveries = new Deliveries(model, failuresOf(model));
  // A situation packs two sets of processes as stopped·2^n + faulty. `counts` holds the number of
  // states in each situation.
  const waysAfter = (situation: number, isLast: boolean) =>
    deliveries.ways(situation % 2 ** n, Math.floor(situation / 2 ** n), isLast);
  let counts = new Map([[0, values ** n]]);
  for (let round = 1; round < rounds; round++) {
    const next = new Map<number, number>();
    for (const [situation, count] of counts) {
      for (const ways of waysAfter(situation, false)) {
        const stopped = ways.must.reduce((set, must, p) => (must === 0 ? set | (1 << p) : set), 0);
        const key = stopped * 2 ** n + ways.faulty;
        next.set(key, (next.get(key) ?? 0) + count * deliveryCount(ways));
      }
    }
    counts = next;
  }
  let [states, excerpts] = [0, 0];
  for (const [situation, count] of counts) {
    states += count;
    for (const { faulty, may } of waysAfter(situation, true)) {
      const hearer = membersOf((2 ** n - 1) & ~faulty)[0];
      if (hearer !== undefined) excerpts += count * 2 ** sizeOf(may[hearer]!);
    }
  }
  return { states, excerpts, bytes: VIEW_BYTES * n * states + EXCERPT_BYTES * excerpts };
}
