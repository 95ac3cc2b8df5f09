/** How long a movement takes, in milliseconds. */
const DURATION = 650;

/** One movement at a time. For readers who want no motion, everything is at its end at once. */
export class Motion {
  #frame: number | undefined;

  /** Draws again and again; `share` grows from 0 to 1. */
  start(draw: (share: number) => void): void {
    this.stop();
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const begin = performance.now() - (isStill ? DURATION : 0);
    const next = (now: number): void => {
      const share = Math.min(1, Math.max(0, now - begin) / DURATION);
      this.#frame = share < 1 ? requestAnimationFrame(next) : undefined;
      draw(share);
    };
    next(performance.now());
  }

  stop(): void {
    if (this.#frame !== undefined) cancelAnimationFrame(this.#frame);
    this.#frame = undefined;
  }
}
