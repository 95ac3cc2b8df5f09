/** A longer gap between two readings means that this process was suspended or got no processor. */
const MAX_GAP_MS = 500;
const LONG_GAP_COUNTS_MS = 100;

/**
 * Measures the time during which this process was running, so that Ctrl-Z or a sleeping laptop does
 * not count against a time limit. It must be read several times per second.
 */
export class Stopwatch {
  #elapsed = 0;
  #lastRead: number;

  /** @param now a clock in milliseconds */
  constructor(readonly now: () => number = () => performance.now()) {
    this.#lastRead = now();
  }

  restart(): void {
    this.#elapsed = 0;
    this.#lastRead = this.now();
  }

  /** The milliseconds since the start, without those in long gaps. */
  read(): number {
    const now = this.now();
    const gap = now - this.#lastRead;
    // A long gap still counts a little, so that a limit is reached even if readings are rare.
    this.#elapsed += gap <= MAX_GAP_MS ? gap : LONG_GAP_COUNTS_MS;
    this.#lastRead = now;
    return this.#elapsed;
  }
}

/** A time limit that starts now. Returns a function that says whether it has been exceeded. */
export function timeLimit(milliseconds: number): () => boolean {
  const stopwatch = new Stopwatch();
  return () => stopwatch.read() > milliseconds;
}
