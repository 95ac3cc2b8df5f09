import type { Crash, Execution } from '../../kernel/model/execution.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { executionModel, type SetAgreementModel } from '../../kernel/set-agreement/model.js';
import type { Simplex } from '../../kernel/set-agreement/verdict.js';
import { Views } from '../../kernel/set-agreement/views.js';
import { length } from '../../similarity/chain/derivation.js';
import { textbook } from '../../similarity/generate/textbook.js';
import { membersOf } from '../../support/collections/bits.js';
import { grouped } from '../../support/text/count.js';
import { LimitReached, type Work } from '../../support/work.js';
import { type CoarseChain, coarsenChain } from './coarsen-chain.js';

/**
 * Limits on generation. A set of processes must fit in one word; the other limits bound time and
 * memory. `orders` limits the estimated number of simplices to visit, and `simplices` the number to
 * keep.
 */
const LIMITS = { processes: 31, links: 40_000, orders: 1e10, simplices: 3_000_000 };

/**
 * Generates simplices that prove that k-set agreement needs more than `rounds` rounds. Call
 * `notProvable` first. The model's `agreement` is k.
 *
 * A simplex is an execution with k + 1 of its correct processes. Take a consensus chain with N
 * links and at most `rounds` failures. Each integer point N ≥ x_1 ≥ … ≥ x_k ≥ 0 stands for the
 * execution that merges the chain's executions x_1, …, x_k. Kuhn's triangulation of these points is
 * subdivided at the witnesses' views, and duplicates cancel (see this folder's README).
 * @throws LimitReached if the proof would be too large
 */
export function* subdivision(model: SetAgreementModel): Work<readonly Simplex[]> {
  if (model.rounds === 0) return [withoutRounds(model)];
  const coarse = yield* coarseChainOf(model);
  const views = new Views();
  const pattern = new PackedExecution(executionModel(model));
  const kept = new Map<string, Simplex>();
  for (const { point, sets, progress } of new Triangulation(coarse, model).points()) {
    if (sets.size > 0) {
      const execution = merge(point.map((i) => coarse.steps[i]!));
      if (pattern.load(execution)) throw new Error('merged executions have too many failures');
      const finalViews = views.of(pattern, execution.inputs);
      for (const set of sets)
        toggle(kept, views, finalViews, { execution, processes: membersOf(set) });
      if (kept.size > LIMITS.simplices)
        throw new LimitReached(`the proof needs more than ${grouped(LIMITS.simplices)} simplices`);
    }
    if (progress !== undefined) yield progress;
  }
  return [...kept.values()];
}

/** With no rounds, each process knows only its own input, so k + 1 distinct inputs suffice. */
function withoutRounds({ n, agreement }: SetAgreementModel): Simplex {
  const inputs = Array.from({ length: n }, (_, p) => (p <= agreement ? p : 0));
  return {
    execution: { inputs, crashes: [] },
    processes: Array.from({ length: agreement + 1 }, (_, p) => p),
  };
}

/** A chain in which any k links have a common witness. */
function* coarseChainOf({ n, rounds, agreement }: SetAgreementModel): Work<CoarseChain> {
  if (n > LIMITS.processes)
    throw new LimitReached(`n=${n} exceeds the limit of ${LIMITS.processes} processes`);
  const chain = textbook({ n, f: rounds, rounds });
  const links = length(chain.derivation);
  if (links > LIMITS.links)
    throw new LimitReached(`the underlying consensus chain is too long (${links} links)`);
  const coarse = yield* coarsenChain(chain, Math.floor((n - 1) / agreement));
  const orders = estimatedVisits(coarse.steps.length - 1, agreement);
  if (orders > LIMITS.orders)
    throw new LimitReached(
      `the construction would have to visit about ${orders.toExponential(0)} simplices`,
    );
  return coarse;
}

/** There are about N^k/k! points, and each can grow in about 2^k·k! ways. */
function estimatedVisits(linkCount: number, k: number): number {
  return (2 * linkCount) ** k;
}

/**
 * Adds a simplex modulo 2, so that two with the same views cancel. A simplex that does not know
 * some value cannot decide it, so it is dropped.
 */
function toggle(
  kept: Map<string, Simplex>,
  views: Views,
  finalViews: readonly (number | undefined)[],
  simplex: Simplex,
): void {
  const knownValues = simplex.processes.reduce((set, p) => set | views.knows[finalViews[p]!]!, 0);
  if (knownValues !== 2 ** simplex.processes.length - 1) return;
  const key = simplex.processes
    .map((p) => finalViews[p]!)
    .sort((a, b) => a - b)
    .join();
  if (!kept.delete(key)) kept.set(key, simplex);
}

/**
 * A point and the simplices that its execution contributes, as process sets. Some entries also
 * report progress.
 */
interface PointSimplices {
  readonly point: readonly number[];
  readonly sets: ReadonlySet<number>;
  readonly progress: number | undefined;
}

/**
 * Kuhn's triangulation of the points N ≥ x_1 ≥ … ≥ x_k ≥ 0. A simplex is a path that increments
 * each coordinate once, and all executions on a segment of that path share a witness. Each
 * subdivided simplex is a way to grow a segment from one point, at either end, until it spans every
 * coordinate. Its vertices are the views of those segments' witnesses. Degenerate simplices are
 * skipped.
 */
class Triangulation {
  readonly #linkCount: number;
  readonly #everyone: number;
  /** The points at the two ends of the current segment. */
  readonly #low: number[] = [];
  readonly #high: number[] = [];
  /** For each coordinate, the bit set of processes that it rules out as the segment's witness. */
  readonly #unfit: number[] = [];
  /** For each of the k coordinates, whether the segment already spans it. */
  readonly #isGrown: boolean[];
  /** The current point's simplices, as bit sets of witnesses. Duplicates cancel in pairs. */
  readonly #sets = new Set<number>();

  constructor(
    readonly coarse: CoarseChain,
    { n, agreement }: SetAgreementModel,
  ) {
    this.#linkCount = coarse.steps.length - 1;
    this.#everyone = 2 ** n - 1;
    this.#isGrown = new Array(agreement).fill(false);
  }

  /** Each entry's `point` and `sets` are overwritten when the next entry is requested. */
  *points(): Generator<PointSimplices> {
    for (const point of this.#points(0, [])) {
      for (const [i, x] of point.entries()) {
        this.#low[i] = this.#high[i] = x;
        this.#unfit[i] = this.coarse.faulty[x]!;
      }
      this.#sets.clear();
      this.#grow(0, 0);
      const isLast = point.at(-1) === point[0];
      yield {
        point,
        sets: this.#sets,
        progress: isLast ? ((point[0]! + 1) / (this.#linkCount + 1)) ** point.length : undefined,
      };
    }
  }

  *#points(coordinate: number, point: number[]): Generator<readonly number[]> {
    if (coordinate === this.#isGrown.length) return yield point;
    const max = coordinate === 0 ? this.#linkCount : point[coordinate - 1]!;
    for (let x = 0; x <= max; x++) {
      point[coordinate] = x;
      yield* this.#points(coordinate + 1, point);
    }
  }

  /** The segment has grown `count` times; `before` holds the earlier segments' witnesses. */
  #grow(count: number, before: number): void {
    const witness = this.#witness();
    // A repeated witness would make the simplex degenerate.
    if ((before & witness) !== 0) return;
    const set = before | witness;
    if (count === this.#isGrown.length) {
      if (!this.#sets.delete(set)) this.#sets.add(set);
      return;
    }
    for (let i = 0; i < this.#isGrown.length; i++) {
      if (this.#isGrown[i]) continue;
      const [low, high] = [this.#low[i]!, this.#high[i]!];
      // Both ends must keep satisfying N ≥ x_1 ≥ … ≥ x_k ≥ 0.
      if (high < (this.#high[i - 1] ?? this.#linkCount))
        this.#growAt(this.#high, i, 1, high, count, set);
      if (low > (this.#low[i + 1] ?? 0)) this.#growAt(this.#low, i, -1, low - 1, count, set);
    }
  }

  /**
   * Moves one end by one step in coordinate `i`, recurses, and moves it back. `link` is the index
   * of the chain's link that this step crosses.
   */
  #growAt(end: number[], i: number, by: number, link: number, count: number, set: number): void {
    const unfit = this.#unfit[i]!;
    end[i]! += by;
    this.#unfit[i] = this.coarse.unfit[link]!;
    this.#isGrown[i] = true;
    this.#grow(count + 1, set);
    this.#isGrown[i] = false;
    this.#unfit[i] = unfit;
    end[i]! -= by;
  }

  /**
   * The lowest-numbered process that is correct, with the same view, throughout the segment. It is
   * returned as a bit set with one member.
   */
  #witness(): number {
    const fit = this.#everyone & ~this.#unfit.reduce((set, it) => set | it, 0);
    if (fit === 0) throw new Error('executions of a simplex without a witness');
    return fit & -fit;
  }
}

/**
 * Merges binary executions into one. A message is lost if any of them loses it, and a process's
 * input is the number of them in which its input is 1. A witness for two executions is still a
 * witness after both are merged with the same others, because it only hears less (see
 * this folder's README).
 */
function merge(executions: readonly Execution[]): Execution {
  const [first] = executions;
  if (first === undefined) throw new RangeError('nothing to merge');
  const inputs = first.inputs.map((_, p) => executions.reduce((sum, it) => sum + it.inputs[p]!, 0));
  const crashes = new Map<number, Crash>();
  for (const crash of executions.flatMap((it) => it.crashes))
    crashes.set(crash.process, mergeCrashes(crashes.get(crash.process), crash));
  return { inputs, crashes: [...crashes.values()].sort((a, b) => a.process - b.process) };
}

/** The crash that loses every message that either crash loses. */
function mergeCrashes(one: Crash | undefined, other: Crash): Crash {
  if (one === undefined || other.round < one.round) return other;
  if (one.round < other.round) return one;
  return { ...one, reaches: one.reaches.filter((q) => other.reaches.includes(q)) };
}
