import type { Chunks } from '../../input/input.js';
import { type AsyncWork, LimitReached, type TaskDescription, type Work } from '../../work.js';
import type { Progress, System } from './context.js';

/** Milliseconds of work between two looks at signals. */
const STRETCH = 20;

/**
 * Does long work: shows its progress, and stops it at Ctrl-C. While interrupts are held, the work
 * gets that as an exception at its `yield`, so that it can save what it has. At all other times the
 * system ends the process, also in the middle of a step that takes long.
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
      if (supervisor.isDue) await supervisor.look(step.value);
      next = system.signal.aborted ? work.throw(system.signal.reason) : work.next();
    }
  } finally {
    await supervisor.end();
  }
}

/** The same for work that has a limit: gives the limit if that was reached. */
export async function performWithin<T>(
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

/** The fewest and the most bytes that are handed on at once. */
const [FEWEST, MOST] = [1 << 9, 1 << 18];

/**
 * The same for a caller that processes bytes as they arrive: it gets them in pieces, and in smaller
 * ones where it takes long. `total` is how many bytes there are, where that is known.
 */
export async function* performOn(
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
        const piece = chunk.subarray(start, start + length);
        yield piece;
        start += piece.length;
        read += piece.length;
        length = supervisor.isDue ? Math.max(length >> 1, FEWEST) : Math.min(2 * length, MOST);
        if (supervisor.isDue) await supervisor.look(read / 1e6);
        system.signal.throwIfAborted();
      }
  } finally {
    await supervisor.end();
  }
}

/** Supervises one task: shows its progress, and lets signals in. */
export class Supervisor {
  readonly #progress: Progress;
  /** From `Date`, because loading `performance` would slow down every start. */
  #last = Date.now();

  constructor(
    readonly system: System,
    task: TaskDescription,
  ) {
    this.#progress = system.progress(task);
  }

  /** Is it time to look again? */
  get isDue(): boolean {
    return Math.abs(Date.now() - this.#last) >= STRETCH;
  }

  /** Shows how much is done, and lets signals in. */
  async look(done: number, unit?: string): Promise<void> {
    await this.#progress.at(done, unit);
    this.#last = Date.now();
  }

  /** @throws the reason of an interrupt that came at the very end */
  async end(): Promise<void> {
    await this.#progress.end();
    this.system.signal.throwIfAborted();
  }
}
