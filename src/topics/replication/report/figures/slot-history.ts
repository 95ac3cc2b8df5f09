import type { SlotWords } from './slot-tables.js';

/** How the servers' logs change over time. The first step gives their initial contents. */
export interface SlotHistory {
  readonly title: string;
  readonly names: readonly string[];
  /** The protocol's terms for the labels, which differ between Paxos and Raft. */
  readonly words: SlotWords;
  readonly steps: readonly SlotStep[];
}

export interface SlotStep {
  /** What happens in this step, which becomes its table's caption. */
  readonly words: string;
  readonly learned?: readonly Learned[] | undefined;
  /** Each server's status from this step on, such as its promised ballot. */
  readonly standings?: readonly string[] | undefined;
  /** The slots that a new leader's phase 1 covers: those listed, and all from `onward` on. */
  readonly asked?: { readonly listed: readonly number[]; readonly onward: number } | undefined;
  /** The cells that violate a rule. An item without a slot marks the server itself. */
  readonly broken?:
    | readonly { readonly server: number; readonly slot?: number | undefined }[]
    | undefined;
}

/** What a server knows about a slot, with the command's short name. */
export type SlotState =
  | { readonly kind: 'unknown' }
  | { readonly kind: 'accepted'; readonly value: string; readonly ballot: string }
  | {
      readonly kind: 'chosen' | 'executed';
      readonly value: string;
      readonly ballot?: string | undefined;
    };

/** A change in what a server knows about a slot. */
export interface Learned {
  readonly server: number;
  readonly slot: number;
  readonly state: SlotState;
}
