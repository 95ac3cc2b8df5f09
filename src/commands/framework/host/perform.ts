import type { Chunks } from '../../../support/input/input.js';
import {
  type AsyncWork,
  LimitReached,
  type TaskDescription,
  type Work,
} from '../../../support/work.js';
import type { Progress, System } from './context.js';

/** Milliseconds of work between checks for signals. */
const TIME_SLICE_MS = 20;

/**
 * Runs a long task, showing progress and stopping on Ctrl-C. While interrupts are held, the task
 * receives an exception at its `yield`, so it can save its state. Otherwise the operating system
 * ends the process, even in the middle of a long step.
 */
export async function perform<T>(
  system: System,
  task: TaskDescription,
  work: Work<T> | AsyncWork<T>,
): Promise<T> {
  const supervisor = new Supervisor(system, task);
  try {
    for (let next = work.next(); ; ) {
      const step = next instanceof Promise ? await next : next;
      if (step.done) return step.value;
      if (supervisor.isDue) await supervisor.checkIn(step.value);
      next = system.signal.aborted ? work.throw(system.signal.reason) : work.next();
    }
  } finally {
    await supervisor.end();
  }
}

/** Like `perform`, but returns `LimitReached` instead of throwing it. */
export async function performWithinLimit<T>(
  system: System,
  task: TaskDescription,
  work: Work<T> | AsyncWork<T>,
): Promise<T | LimitReached> {
  try {
    return await perform(system, task, work);
  } catch (error) {
    if (error instanceof LimitReached) return error;
    throw error;
  }
}

/**
 * Processes items in turn, and shows how many are done. Many short tasks need this, because none of
 * them lasts long enough to show its own progress.
 */
export function performEach<Item, Result>(
  system: System,
  task: Omit<TaskDescription, 'total'>,
  items: readonly Item[],
  resultOf: (item: Item) => Promise<Result>,
): Promise<readonly Result[]> {
  async function* work(): AsyncWork<readonly Result[]> {
    const results: Result[] = [];
    for (const item of items) {
      if (results.length > 0) {
        yield results.length;
      }
      results.push(await resultOf(item));
    }
    return results;
  }
  return perform(system, { ...task, total: items.length }, work());
}

/** Minimum and maximum chunk size, in bytes. */
const [MIN_CHUNK, MAX_CHUNK] = [1 << 9, 1 << 18];

/**
 * Like `perform`, for a caller that processes a stream of bytes. Chunks shrink when the caller is
 * slow. `total` is the stream's length in bytes, if known.
 */
export async function* performOnStream(
  system: System,
  bytes: Chunks,
  total?: number,
): AsyncGenerator<Uint8Array> {
  const size = total === undefined ? {} : { total: total / 1e6 };
  const supervisor = new Supervisor(system, { doing: 'read', unit: 'MB', ...size });
  let [read, length] = [0, 1 << 13];
  try {
    for await (const chunk of bytes)
      for (let start = 0; start < chunk.length; ) {
        const slice = chunk.subarray(start, start + length);
        yield slice;
        start += slice.length;
        read += slice.length;
        length = supervisor.isDue
          ? Math.max(length >> 1, MIN_CHUNK)
          : Math.min(2 * length, MAX_CHUNK);
        if (supervisor.isDue) await supervisor.checkIn(read / 1e6);
        system.signal.throwIfAborted();
      }
  } finally {
    await supervisor.end();
  }
}

/** Supervises one task: shows its progress and lets signal handlers run. */
export class Supervisor {
  readonly #progress: Progress;
  /** Uses `Date`, because loading `performance` would slow down every start. */
  #last = Date.now();

  constructor(
    readonly system: System,
    task: TaskDescription,
  ) {
    this.#progress = system.progress(task);
  }

  /** Whether it is time to call `checkIn` again. */
  get isDue(): boolean {
    return Math.abs(Date.now() - this.#last) >= TIME_SLICE_MS;
  }

  /** Reports progress and lets signal handlers run. */
  async checkIn(done: number | string): Promise<void> {
    await this.#progress.at(done);
    this.#last = Date.now();
  }

  /** Leaves a line above the progress line, if there is one. */
  async keep(line: string): Promise<void> {
    await this.#progress.keep?.(line);
  }

  /** @throws the reason of an interrupt that arrived at the very end */
  async end(): Promise<void> {
    await this.#progress.end();
    this.system.signal.throwIfAborted();
  }
}
