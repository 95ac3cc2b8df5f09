import { bisect } from '../../../../support/collections/bisect.js';
import type { SlotRange } from '../event.js';

/** Individual slots, plus `from` and above. `from` may be Infinity. */
export type SlotSet = Required<SlotRange>;

/**
 * Remembers, for each slot, the first event that covered it. An event such as a promise covers
 * individual slots, or is open-ended and covers all slots from some slot on. `Mark` is what the
 * caller stores about an event, such as its line.
 */
export class FirstEventPerSlot<Mark> {
  /** The open-ended events, each of which starts lower than the one before it. */
  readonly #openEnded: { readonly from: number; readonly mark: Mark }[] = [];
  #single: Map<number, Mark> | undefined;

  add({ slots, from }: SlotSet, mark: Mark): void {
    if (from < (this.#openEnded.at(-1)?.from ?? Number.POSITIVE_INFINITY))
      this.#openEnded.push({ from, mark });
    for (const slot of slots) {
      if (this.at(slot) !== undefined) continue;
      this.#single ??= new Map();
      this.#single.set(slot, mark);
    }
  }

  at(slot: number): Mark | undefined {
    const open = this.#openEnded;
    return (
      this.#single?.get(slot) ?? open[bisect(0, open.length, (i) => open[i]!.from <= slot)]?.mark
    );
  }

  /** An event that was the first to cover one of these slots, and that passes the test. */
  find({ slots, from }: SlotSet, test: (mark: Mark) => boolean = () => true): Mark | undefined {
    for (const slot of slots) {
      const mark = this.at(slot);
      if (mark !== undefined && test(mark)) return mark;
    }
    if (from === Number.POSITIVE_INFINITY) return undefined;
    for (const { mark } of this.#openEnded) if (test(mark)) return mark;
    for (const [slot, mark] of this.#single ?? []) if (slot >= from && test(mark)) return mark;
    return undefined;
  }

  /** Forgets the individual slots below `first`, and returns whether any others remain. */
  dropBelow(first: number): boolean {
    for (const slot of this.#single?.keys() ?? []) if (slot < first) this.#single?.delete(slot);
    if (this.#single?.size === 0) this.#single = undefined;
    return this.#single !== undefined;
  }
}

/** The slots of a range that are above `through`. */
export function slotsAbove({ slots, from }: SlotRange, through: number): SlotSet {
  return {
    slots: slots?.filter((slot) => slot > through) ?? [],
    from: Math.max(from ?? (slots ? Number.POSITIVE_INFINITY : 0), through + 1),
  };
}
