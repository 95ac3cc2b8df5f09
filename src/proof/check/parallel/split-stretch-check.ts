import type { Rejected } from '../../../kernel/chain/verdict.js';
import { isSame } from '../../../model/notation/same-execution.js';
import type { Similar } from '../shard/shard.js';
import type { CheckPool, StretchTask } from './task.js';

/** How many tasks each thread may be ahead of the first unfinished one. */
const TASKS_PER_THREAD = 3;

/**
 * Continues the check of a stretch (consecutive links of a generated chain) on a thread pool, with
 * `size` links per task. Results are joined in order, so `known` always describes a prefix of the
 * stretch and can be saved.
 */
export class SplitStretchCheck {
  readonly #queue: Promise<Similar | Rejected>[] = [];
  /** Where the next task begins. */
  #from: bigint;

  constructor(
    readonly whole: StretchTask,
    public known: Similar,
    readonly pool: CheckPool,
    readonly size: bigint,
  ) {
    this.#from = whole.from + known.links;
  }

  /** The number of links that remain to be checked. */
  get left(): bigint {
    return this.whole.to - this.whole.from - this.known.links;
  }

  /** Waits for the next task. The index of a rejection counts from the start of the stretch. */
  async advance(): Promise<Rejected | undefined> {
    this.#fillQueue();
    const next = await this.#queue.shift();
    if (next === undefined) return undefined;
    const { links, start, end } = this.known;
    if (next.kind === 'rejected') return { ...next, index: next.index + Number(links) };
    if (!isSame(end, next.start, this.whole.model.rounds))
      throw new Error('a stretch of a chain does not begin where the previous one ends');
    const kind = next.links === this.left ? 'complete' : 'partial';
    this.known = { kind, links: links + next.links, start, end: next.end };
    return undefined;
  }

  #fillQueue(): void {
    const { whole, pool, size } = this;
    while (this.#from < whole.to && this.#queue.length < TASKS_PER_THREAD * pool.size) {
      const to = whole.to - this.#from > size ? this.#from + size : whole.to;
      this.#queue.push(pool.run({ ...whole, from: this.#from, to }));
      this.#from = to;
    }
  }
}
