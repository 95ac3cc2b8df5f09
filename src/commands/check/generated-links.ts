import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { SplitStretchCheck } from '../../lower-bound/chain/parallel/split-stretch-check.js';
import type { CheckPool, StretchTask } from '../../lower-bound/chain/parallel/task.js';
import type { Similar } from '../../lower-bound/chain/shard/shard.js';
import { StretchCheck } from '../../lower-bound/chain/shard/stretch-check.js';

/** What to check between two looks at the clock and at signals: links, times processes squared. */
const BATCH = 1 << 18;

/** Milliseconds on one thread before others start. The links checked in that time make one task. */
const TRIAL = 150;

/** Threads pay for their start-up only if this many tasks remain. */
const MIN_TASKS = 4n;

/** Checks a stretch of a generated chain. It starts on this thread and moves to a pool if long. */
export class GeneratedLinks {
  #check: StretchCheck | SplitStretchCheck;
  #pool: CheckPool | undefined;
  /** When the trial ends, or infinity once it has. */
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
    // Each task has to find its first execution, too, which is slow for hundreds of processes.
    this.#deadline = now + Math.max(TRIAL, 2 * (now - start));
  }

  get known(): Similar {
    return this.#check.known;
  }

  get left(): bigint {
    return this.#check.left;
  }

  /** Checks some more links. */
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
