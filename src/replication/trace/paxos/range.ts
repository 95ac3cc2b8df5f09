import type { SlotRange } from '../event.js';

/** The slot from which on a range has all slots; Infinity if it has only single ones. */
export function openFrom({ slots, from }: SlotRange): number {
  return from ?? (slots === undefined ? 0 : Number.POSITIVE_INFINITY);
}

/** The part of a range after a slot. */
export function beyond(range: SlotRange, through: number): SlotRange {
  const { slots = [] } = range;
  return {
    slots: slots.filter((slot) => slot > through),
    from: Math.max(openFrom(range), through + 1),
  };
}

/** The slots for which one server has promised one ballot. */
export class Coverage {
  #from = Number.POSITIVE_INFINITY;
  readonly #slots = new Set<number>();

  /** `line` has the first promise. */
  constructor(readonly line: number) {}

  add(range: SlotRange): void {
    this.#from = Math.min(this.#from, openFrom(range));
    for (const slot of range.slots ?? []) if (slot < this.#from) this.#slots.add(slot);
  }

  has(slot: number): boolean {
    return slot >= this.#from || this.#slots.has(slot);
  }
}
