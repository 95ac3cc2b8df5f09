/**
 * A long computation that yields every few milliseconds, so that the caller can show progress or
 * stop it. It yields its progress, a fraction from 0 to 1 unless documented otherwise, and returns
 * the result.
 */
export type Work<T> = Generator<number, T, undefined>;

/** Like `Work`, for a computation that waits for input or output. */
export type AsyncWork<T> = AsyncGenerator<number, T, undefined>;

/** The label and unit of a computation's progress line. */
export interface TaskDescription {
  /** As in "checked" or "searching". */
  readonly doing: string;
  /** As in "links". Omit it if progress is a fraction from 0 to 1. */
  readonly unit?: string;
  /** The total number of units, if known. */
  readonly total?: number;
}

/** Runs a computation to completion and returns its result. */
export function runToEnd<T>(work: Work<T>): T {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}

/**
 * The counterpart of `yield` for code that is built from promises. Awaiting it lets the caller show
 * progress, and is cheap enough to do every few milliseconds.
 */
export type Pause = () => Promise<void>;

/** Runs a computation to completion, and pauses wherever it yields. */
export async function runWithPauses<T>(work: Work<T>, pause: Pause | undefined): Promise<T> {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
    await pause?.();
  }
}

/** The number of bytes that a reader gets between two pauses. */
const BYTES_PER_PAUSE = 1 << 13;

/** Passes bytes to a reader in small chunks, with a pause between them. */
export async function* withPauses(
  bytes: Uint8Array,
  pause: Pause | undefined,
): AsyncGenerator<Uint8Array> {
  for (let start = 0; start < bytes.length; start += BYTES_PER_PAUSE) {
    if (start > 0) await pause?.();
    yield bytes.subarray(start, start + BYTES_PER_PAUSE);
  }
}

/** A limit, such as the number of states, was reached before there was a result. */
export class LimitReached extends Error {}

/** Returns `LimitReached` instead of throwing it. */
export function* withinLimit<T>(work: Work<T>): Work<T | LimitReached> {
  try {
    return yield* work;
  } catch (error) {
    if (error instanceof LimitReached) return error;
    throw error;
  }
}

/** Rescales the progress of a subtask from the range 0 to 1 to the range `from` to `to`. */
export function* scaleProgress<T>(work: Work<T>, from: number, to: number): Work<T> {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
    yield from + step.value * (to - from);
  }
}

/**
 * Calls a function repeatedly until it returns a result. After each call, `done` reports the
 * progress so far.
 */
export function* repeat<T>(advance: () => T | undefined, done: () => number): Work<T> {
  for (;;) {
    const answer = advance();
    if (answer !== undefined) return answer;
    yield done();
  }
}

/**
 * Returns the seconds that have passed since a result of `Date.now`. Loading `performance` for a
 * finer clock would slow down every start.
 */
export function secondsSince(start: number): number {
  // The system's clock may have been set back.
  return Math.max(0, Date.now() - start) / 1000;
}
