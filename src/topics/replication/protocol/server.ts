import type { Ballot, Cluster } from './cluster.js';
import { type Command, EMPTY_MACHINE, type Machine, type SlotValue } from './command.js';
import type { Slots, Vote } from './message.js';

/** At most one item per slot, in slot order. */
export type PerSlot<T> = readonly (T & { readonly slot: number })[];

/**
 * A server: proposer, acceptor and learner in one. Everything except `leading` is in stable storage
 * and survives a crash.
 */
export interface Server {
  readonly id: number;
  readonly isUp: boolean;
  /** The highest ballot it has promised. It rejects lower ballots. */
  readonly promised: Ballot;
  /** The highest ballot it has used as a proposer. */
  readonly used: Ballot;
  /** The last value that it has accepted for each slot. */
  readonly votes: PerSlot<Vote>;
  /** The chosen values that it knows. */
  readonly chosen: PerSlot<{ readonly value: SlotValue }>;
  readonly machine: Machine;
  /** Pending client requests. Clients retry until answered, so these survive a crash. */
  readonly waiting: readonly Command[];
  readonly leading: Leading | undefined;
}

/** A leader's state in phase 1 or 2. `by` lists the servers that have promised, in order. */
export type Leading =
  | {
      readonly phase: 1;
      readonly ballot: Ballot;
      readonly slots: Slots;
      readonly by: readonly number[];
      /** For each slot, the reported vote with the highest ballot. */
      readonly found: PerSlot<Vote>;
    }
  | { readonly phase: 2; readonly ballot: Ballot; readonly proposals: PerSlot<PendingProposal> };

/** A proposal that is not known to be chosen yet, and the servers that have accepted it. */
export interface PendingProposal {
  readonly value: SlotValue;
  readonly by: readonly number[];
}

/** Creates a server in its initial state, with pending client requests. */
export function newServer(id: number, waiting: readonly Command[] = []): Server {
  return {
    id,
    isUp: true,
    promised: 0,
    used: 0,
    votes: [],
    chosen: [],
    machine: EMPTY_MACHINE,
    waiting,
    leading: undefined,
  };
}

/** The item for a slot. */
export function atSlot<T>(items: PerSlot<T>, slot: number): PerSlot<T>[number] | undefined {
  return items.find((it) => it.slot === slot);
}

/** Returns the items with this one added, replacing any item for the same slot. */
export function withSlot<T>(items: PerSlot<T>, item: T & { readonly slot: number }): PerSlot<T> {
  const place = items.findIndex((it) => it.slot >= item.slot);
  if (place < 0) return [...items, item];
  return items.toSpliced(place, items[place]!.slot === item.slot ? 1 : 0, item);
}

/** The last slot that has an item; 0 if there is none. */
export function lastSlot(items: PerSlot<unknown>): number {
  return items.at(-1)?.slot ?? 0;
}

/**
 * The slots whose chosen value a server does not know. A new leader asks about them in phase 1.
 * For example, one that knows slots 1–10, 13 and 15 asks about 11, 12, 14 and all from 16 on.
 */
export function unknownSlots({ chosen }: Server, { broken }: Cluster): Slots {
  const last = lastSlot(chosen);
  const known = new Set(chosen.map((it) => it.slot));
  const gaps = Array.from({ length: last }, (_, i) => i + 1).filter((slot) => !known.has(slot));
  return { listed: broken === 'gap-without-phase-1' ? [] : gaps, onward: last + 1 };
}
