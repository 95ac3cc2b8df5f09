import { setImmediate } from 'node:timers/promises';
import { bytesOf } from '../input/bytes.js';
import type { Work } from '../work.js';

/** Milliseconds of work before other requests are answered. */
const STRETCH = 20;

/** The most bytes that are handed on at once. One line of a chain can take long to check. */
const PIECE = 1 << 12;

/** Does long work, and answers other requests in between. @throws the reason of `signal` */
export async function inSteps<T>(work: Work<T>, signal: AbortSignal): Promise<T> {
  const pause = pauses(signal);
  for (let step = work.next(); ; step = work.next()) {
    if (step.done) return step.value;
    await pause();
  }
}

/** The same for a caller that reads a text as its bytes arrive. */
export async function* pieces(text: string, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const bytes = bytesOf(text);
  const pause = pauses(signal);
  for (let start = 0; start < bytes.length; start += PIECE) {
    yield bytes.subarray(start, start + PIECE);
    await pause();
  }
}

/** Gives a function that lets others work when it is time for that. */
function pauses(signal: AbortSignal): () => Promise<void> {
  let last = performance.now();
  return async () => {
    if (performance.now() - last < STRETCH) return;
    await setImmediate();
    signal.throwIfAborted();
    last = performance.now();
  };
}
