import type { SlotState } from '../../present/replication/slot-state.js';
import type { RunStep } from '../subject/subject.js';

/** What a server knows of a slot after a step; `isNew`: it has learned this in the step. */
export interface SlotCell {
  readonly state: SlotState;
  readonly isNew: boolean;
}

/** What a server knows after a step: of each slot, and whether it has executed all earlier ones. */
export interface SlotRow {
  readonly cells: readonly SlotCell[];
  readonly hasExecutedEarlier: boolean;
}

/** More slots than this do not fit beside each other. Of more, the last ones are shown. */
const MOST_SLOTS = 24;

/** The slots of a replicated log by servers, as they fill step by step. */
export class SlotGrid {
  /** The slots that are shown, in a row; the same at every step. */
  readonly slots: readonly number[];
  /** The slots of which something is learned before these. */
  readonly earlier: readonly number[];
  readonly #servers: number;

  constructor(readonly steps: readonly RunStep[]) {
    this.#servers = steps[0]?.kept.length ?? 0;
    const learned = new Set(steps.flatMap((step) => step.learned ?? []).map(({ slot }) => slot));
    if (learned.size === 0) learned.add(1);
    const [least, last] = [Math.min(...learned), Math.max(...learned)];
    const first = Math.max(this.#firstOpen(least), last - MOST_SLOTS + 1);
    this.slots = Array.from({ length: last - first + 1 }, (_, i) => first + i);
    this.earlier = Array.from({ length: first - least }, (_, i) => least + i);
  }

  at(step: number): readonly SlotRow[] {
    const known = this.#knownAt(step);
    return known.map((cells) => ({
      cells: this.slots.map((slot) => cells.get(slot) ?? UNKNOWN),
      hasExecutedEarlier: this.earlier.every((slot) => cells.get(slot)?.state.kind === 'executed'),
    }));
  }

  #knownAt(step: number): readonly ReadonlyMap<number, SlotCell>[] {
    const known = Array.from({ length: this.#servers }, () => new Map<number, SlotCell>());
    for (const [i, { learned = [] }] of this.steps.slice(0, step + 1).entries())
      for (const { server, slot, state } of learned)
        known[server]?.set(slot, { state, isNew: i === step && i > 0 });
    return known;
  }

  /** The first slot that not every server has executed before the first step. */
  #firstOpen(least: number): number {
    const known = this.#knownAt(0);
    let slot = least;
    while (known.every((cells) => cells.get(slot)?.state.kind === 'executed')) slot++;
    return slot;
  }
}

const UNKNOWN: SlotCell = { state: { kind: 'unknown' }, isNew: false };
