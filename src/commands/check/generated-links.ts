import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { SplitStretchCheck } from '../../lower-bound/chain/parallel/split-stretch-check.js';
import type { CheckPool, StretchTask } from '../../lower-bound/chain/parallel/task.js';
import type { Similar } from '../../lower-bound/chain/shard/shard.js';
import { StretchCheck } from '../../lower-bound/chain/shard/stretch-check.js';

/** The amount of work between checks of the clock and signals, measured as links × n². */
const BATCH = 1 << 18;

/**
 * Milliseconds to run on one thread before starting more. The number of links checked in that time
 * becomes the task size.
 */
const TRIAL = 150;

/** Threads are worth their start-up cost only if this many tasks remain. */
const MIN_TASKS = 4n;

/** Checks a range of a generated chain, starting on this thread and moving to a pool if long. */
export class GeneratedLinks {
  #check: StretchCheck | SplitStretchCheck;
  #pool: CheckPool | undefined;
  /** The time at which the single-threaded trial ends, or infinity once it has ended. */
  #deadline: number;

  constructor(
    chain: Chain,
    readonly task: StretchTask,
    known: Similar | undefined,
    readonly openPool: () => Promise<CheckPool | undefined>,
  ) {
    const start = performance.now();
    this.#check = new StretchCheck(chain, task, known);
    const now = performance.now();
    // Each task must also find its first execution, which is slow for hundreds of processes.
    this.#deadline = now + Math.max(TRIAL, 2 * (now - start));
  }

  get known(): Similar {
    return this.#check.known;
  }

  get left(): bigint {
    return this.#check.left;
  }

  /** Checks the next batch of links. */
  async advance(): Promise<Rejected | undefined> {
    const check = this.#check;
    if (check instanceof SplitStretchCheck) return check.advance();
    const rejected = check.advance(Math.ceil(BATCH / this.task.model.n ** 2));
    if (rejected || performance.now() < this.#deadline) return rejected;
    this.#deadline = Number.POSITIVE_INFINITY;
    const size = BigInt(check.checked);
    if (check.left > MIN_TASKS * size) this.#pool = await this.openPool();
    if (this.#pool) this.#check = new SplitStretchCheck(this.task, check.known, this.#pool, size);
    return undefined;
  }

  async close(): Promise<void> {
    await this.#pool?.close();
  }
}
