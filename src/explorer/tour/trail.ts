import type { ProofLevel } from '../../proof/levels/level.js';
import { nearestStop } from './find-stop.js';
import type { TourStop } from './stop.js';

/** A level, and the index of its stop if the reader is on the tour. */
export interface TourPlace {
  readonly level: ProofLevel;
  readonly stop?: number | undefined;
}

/**
 * The reader's way through a proof, which decides where Back and Next lead.
 *
 * On the tour, they lead to the neighbouring stops. Off the tour, Back closes the opened parts one
 * by one, and then returns to the stop at which the reader left. Next continues after that stop.
 * A reader who arrived by a URL has left no stop, so Back goes up through the enclosing parts, and
 * Next continues after the nearest stop.
 */
export class TourTrail {
  #lastStop: number | undefined;
  /** The levels that were opened since the last stop. Each one is inside the one before it. */
  #opened: readonly ProofLevel[] = [];

  constructor(readonly tour: readonly TourStop[]) {}

  visit({ level, stop }: TourPlace): void {
    const enclosing = this.#opened.filter((outer) => isInside(level, outer));
    this.#opened = stop === undefined ? [...enclosing, level] : [];
    this.#lastStop = stop ?? this.#lastStop;
  }

  /** Returns a function that makes the trail forget every later visit. */
  bookmark(): () => void {
    const lastStop = this.#lastStop;
    const opened = this.#opened;
    return () => {
      this.#lastStop = lastStop;
      this.#opened = opened;
    };
  }

  get hasVisitedStop(): boolean {
    return this.#lastStop !== undefined;
  }

  /** The index of the stop after which Next continues. */
  get anchor(): number {
    const level = this.#opened.at(-1);
    return this.#lastStop ?? (level ? nearestStop(this.tour, level) : 0);
  }

  get next(): TourPlace | undefined {
    return this.#placeOf(this.anchor + 1);
  }

  get back(): TourPlace | undefined {
    const current = this.#opened.at(-1);
    if (current === undefined) {
      return this.#placeOf(this.anchor - 1);
    }

    const outer = this.#opened.at(-2);
    if (outer) {
      return { level: outer };
    }
    if (this.#lastStop !== undefined) {
      return this.#placeOf(this.#lastStop);
    }
    return current.parent && { level: current.parent };
  }

  #placeOf(stop: number): TourPlace | undefined {
    const level = this.tour[stop]?.level;
    return level && { level, stop };
  }
}

/** Levels are rebuilt on demand, so they are compared by their place in the chain. */
function isInside(level: ProofLevel, outer: ProofLevel): boolean {
  return outer.from <= level.from && level.to <= outer.to && outer.path.length < level.path.length;
}
