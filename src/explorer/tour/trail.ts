import type { ProofLevel } from '../../proof/levels/level.js';
import { nearestStop } from './find-stop.js';
import type { TourStop } from './stop.js';

/** A level, and the index of its stop if the reader is on the tour. */
export interface TourPlace {
  readonly level: ProofLevel;
  readonly stop?: number | undefined;
  /** The step of a long row that the reader has opened. */
  readonly around?: number | undefined;
}

/**
 * The reader's way through a proof, which decides where Back and Next lead.
 *
 * On the tour, they lead to the neighbouring stops. Off the tour, Back closes the opened parts one
 * by one, and then returns to the stop at which the reader left. Next continues after that stop.
 * A reader who arrived by a URL has left no stop, so the nearest one takes its place.
 */
export class TourTrail {
  #lastStop: number | undefined;
  /** The places that were opened since the last stop. Each one is inside the one before it. */
  #opened: readonly TourPlace[] = [];

  constructor(readonly tour: readonly TourStop[]) {}

  visit({ level, stop, around }: TourPlace): void {
    const place = { level, stop, around };
    const revisited = this.#opened.findIndex((outer) => isSamePlace(outer, place));
    const earlier = revisited < 0 ? this.#opened : this.#opened.slice(0, revisited);
    const isOnTour = stop !== undefined && around === undefined;
    this.#opened = isOnTour ? [] : [...earlier.filter((outer) => leadsTo(outer, place)), place];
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
    const level = this.#opened[0]?.level;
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

    const closed = current.around === undefined ? undefined : { ...current, around: undefined };
    return this.#opened.at(-2) ?? closed ?? this.#placeOf(this.anchor);
  }

  #placeOf(stop: number): TourPlace | undefined {
    const level = this.tour[stop]?.level;
    return level && { level, stop };
  }
}

/** Whether the reader can get from one place to another by opening something. */
function leadsTo(outer: TourPlace, place: TourPlace): boolean {
  if (isSamePlace({ ...outer, around: place.around }, place)) return place.around !== undefined;
  // The row of a stop may have parts of any level.
  return (
    place.stop === undefined && (outer.stop !== undefined || isInside(place.level, outer.level))
  );
}

/** Levels are rebuilt on demand, so they are compared by their place in the chain. */
export function isSamePlace(first: TourPlace, second: TourPlace): boolean {
  const keyOf = ({ level, stop, around }: TourPlace): string =>
    [level.from, level.to, level.path.length, stop, around].join();
  return keyOf(first) === keyOf(second);
}

function isInside(level: ProofLevel, outer: ProofLevel): boolean {
  return outer.from <= level.from && level.to <= outer.to && outer.path.length < level.path.length;
}
