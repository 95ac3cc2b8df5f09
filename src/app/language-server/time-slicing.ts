import { setImmediate } from 'node:timers/promises';
import { bytesOf } from '../../support/input/bytes.js';
import { runWithPauses, type Work } from '../../support/work.js';

/** Milliseconds of work before other requests are answered. */
const TIME_SLICE_MS = 20;

/** Maximum chunk size in bytes. It is small because one line of a chain can be slow to check. */
const CHUNK_SIZE = 1 << 12;

/**
 * Runs long work, pausing so that other requests can be answered.
 * @throws the reason of `signal`
 */
export function runTimeSliced<T>(work: Work<T>, signal: AbortSignal): Promise<T> {
  return runWithPauses(work, createPause(signal));
}

/** Like `runTimeSliced`, for a caller that consumes text as a byte stream. */
export async function* timeSlicedChunks(
  text: string,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const bytes = bytesOf(text);
  const pause = createPause(signal);
  for (let start = 0; start < bytes.length; start += CHUNK_SIZE) {
    yield bytes.subarray(start, start + CHUNK_SIZE);
    await pause();
  }
}

/** Returns a function that yields to the event loop once the time slice is used up. */
function createPause(signal: AbortSignal): () => Promise<void> {
  let last = performance.now();
  return async () => {
    if (performance.now() - last < TIME_SLICE_MS) return;
    await setImmediate();
    signal.throwIfAborted();
    last = performance.now();
  };
}
