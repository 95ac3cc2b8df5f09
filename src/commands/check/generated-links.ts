import type { Rejected } from '../../kernel/chain/verdict.js';
import { SplitStretchCheck } from '../../proof/check/parallel/split-stretch-check.js';
import type { CheckPool, StretchTask } from '../../proof/check/parallel/task.js';
import type { Similar } from '../../proof/check/shard/shard.js';
import { StretchCheck } from '../../proof/check/shard/stretch-check.js';
import type { Chain } from '../../similarity/chain/chain.js';
import type { TaskDescription } from '../../support/work.js';

/** The amount of work between checks of the clock and signals, measured as links × n². */
const BATCH_WORK = 1 << 18;

/**
 * Milliseconds to run on one thread before starting more. The number of links checked in that time
 * becomes the task size.
 */
const SINGLE_THREAD_MS = 150;

/** Threads are worth their start-up cost only if this many tasks remain. */
const MIN_TASKS = 4n;

/** Maximum time to wait for the pool at once, in milliseconds, so that Ctrl-C is not delayed. */
const MAX_WAIT = 20;

/** Checks a range of a generated chain, starting on this thread and moving to a pool if long. */
export class GeneratedLinks {
  readonly #stretch: StretchTask;
  #check: StretchCheck | SplitStretchCheck;
  #pool: CheckPool | undefined;
  /** The pool's next result, which may take several calls of `advance` to arrive. */
  #pending: Promise<Rejected | undefined> | undefined;
  /** The time at which the single-threaded trial ends, or infinity once it has ended. */
  #deadline: number;

  constructor(
    chain: Chain,
    stretch: Omit<StretchTask, 'kind' | 'model'>,
    known: Similar | undefined,
    readonly openPool: () => Promise<CheckPool | undefined>,
  ) {
    this.#stretch = { kind: 'stretch', model: chain.model, ...stretch };
    const start = performance.now();
    this.#check = new StretchCheck(chain, stretch, known);
    const now = performance.now();
    // Each task must also find its first execution, which is slow for hundreds of processes.
    this.#deadline = now + Math.max(SINGLE_THREAD_MS, 2 * (now - start));
  }

  /** The part that has been checked so far: its two ends and its number of links. */
  get known(): Similar {
    return this.#check.known;
  }

  get remaining(): bigint {
    return this.#check.left;
  }

  /** What a progress line says about the remaining work. */
  get task(): TaskDescription {
    return { doing: 'checked', unit: 'links', total: Number(this.remaining) };
  }

  /** Checks the next batch of links, or waits briefly for the pool to do so. */
  async advance(): Promise<Rejected | undefined> {
    const check = this.#check;
    if (check instanceof SplitStretchCheck) {
      return this.#poll(check);
    }
    const rejected = check.advance(Math.ceil(BATCH_WORK / this.#stretch.model.n ** 2));
    if (rejected || performance.now() < this.#deadline) {
      return rejected;
    }
    this.#deadline = Number.POSITIVE_INFINITY;
    const size = BigInt(check.checked);
    // Other threads build the chain again from its strategy, which gives the textbook chain.
    const canBeSplit = !this.#stretch.model.problem && check.left > MIN_TASKS * size;
    if (canBeSplit) {
      this.#pool = await this.openPool();
    }
    if (this.#pool) {
      this.#check = new SplitStretchCheck(this.#stretch, check.known, this.#pool, size);
    }
    return undefined;
  }

  async close(): Promise<void> {
    await this.#pool?.close();
  }

  async #poll(check: SplitStretchCheck): Promise<Rejected | undefined> {
    this.#pending ??= check.advance();
    const timeout = new Promise<'waiting'>((resolve) => setTimeout(resolve, MAX_WAIT, 'waiting'));
    const result = await Promise.race([this.#pending, timeout]);
    if (result === 'waiting') {
      return undefined;
    }
    this.#pending = undefined;
    return result;
  }
}
