import type { Rejected } from '../../kernel/chain/verdict.js';
import { SplitStretchCheck } from '../../proof/check/parallel/split-stretch-check.js';
import type { CheckPool, StretchTask } from '../../proof/check/parallel/task.js';
import type { Similar } from '../../proof/check/shard/shard.js';
import { StretchCheck } from '../../proof/check/shard/stretch-check.js';
import type { Chain } from '../../similarity/chain/chain.js';
import type { AsyncWork } from '../../support/work.js';
import type { System } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';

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

/** Saves the progress at the start, every so many `seconds`, on an interrupt and at the end. */
interface Checkpoints {
  readonly save: (progress: Similar) => Promise<void>;
  readonly seconds: number;
}

const NO_CHECKPOINTS: Checkpoints = { save: async () => undefined, seconds: Infinity };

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

  /** Checks the remaining links, shows the progress, and then stops any threads. */
  async checkAll(system: System, checkpoints?: Checkpoints): Promise<Similar | Rejected> {
    const task = { doing: 'checked', unit: 'links', total: Number(this.remaining) };
    try {
      return await perform(system, task, this.#batches(checkpoints));
    } finally {
      await this.#pool?.close();
    }
  }

  /** Yields the number of checked links after each batch. */
  async *#batches({ save, seconds }: Checkpoints = NO_CHECKPOINTS): AsyncWork<Similar | Rejected> {
    const total = this.remaining;
    await save(this.known);
    let savedAt = Date.now();

    while (this.remaining > 0n) {
      const rejected = await this.advance();
      if (rejected) {
        return rejected;
      }
      if (this.remaining > 0n && Date.now() - savedAt >= 1000 * seconds) {
        await save(this.known);
        savedAt = Date.now();
      }
      try {
        yield Number(total - this.remaining);
      } catch (interrupt) {
        await save(this.known);
        throw interrupt;
      }
    }

    await save(this.known);
    return this.known;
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
