import type { Ballot } from './cluster.js';
import type { SlotValue } from './command.js';

/** The slots that a phase-1 message covers: those listed, plus `onward` and above. */
export interface Slots {
  readonly listed: readonly number[];
  readonly onward: number;
}

/** A value that an acceptor has accepted for a slot, with its ballot. */
export interface Vote {
  readonly slot: number;
  readonly ballot: Ballot;
  readonly value: SlotValue;
}

/** A vote, and the server that has cast it. */
export interface ServerVote extends Vote {
  readonly server: number;
}

/**
 * A message between servers. Messages with equal contents are the same message, and the network may
 * deliver it any number of times.
 */
export type PaxosMessage = { readonly from: number; readonly to: number } & (
  | { readonly kind: 'prepare'; readonly ballot: Ballot; readonly slots: Slots }
  | { readonly kind: 'promise'; readonly ballot: Ballot; readonly votes: readonly Vote[] }
  | (Vote & { readonly kind: 'accept' })
  | { readonly kind: 'accepted'; readonly ballot: Ballot; readonly slot: number }
  | { readonly kind: 'chosen'; readonly slot: number; readonly value: SlotValue }
);

export type MessageOf<Kind> = Extract<PaxosMessage, { readonly kind: Kind }>;

/** Whether a phase-1 message covers this slot. */
export function coversSlot(slots: Slots, slot: number): boolean {
  return slot >= slots.onward || slots.listed.includes(slot);
}
