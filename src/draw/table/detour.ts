import { type ChainTable, withTableCaption } from './table.js';

/** A chain in one row, which is laid out as a way out and a way back. */
export interface Detour extends Omit<ChainTable, 'kind'> {
  readonly kind: 'detour';
  readonly captions: DetourCaptions;
}

/** The words next to the parts of a detour. A question leaves out those that give it away. */
export interface DetourCaptions {
  /** What the detour is to show. Only a slide says this, because it starts without the links. */
  readonly goal?: string | undefined;
  /** What the top row does, and what the bottom row does. */
  readonly out?: string;
  readonly back?: string;
  /** What the link between the rows does, and why it has a witness. */
  readonly turn?: string;
  readonly turnReason?: string;
  /** Why the two ends have no witness. */
  readonly noLink?: string;
}

/** Arranges a table with one row as a detour. */
export function asDetour(table: Omit<ChainTable, 'kind'>, captions: DetourCaptions = {}): Detour {
  return { ...table, kind: 'detour', captions };
}

/** Returns a detour as a plain chain, for the code that both kinds of figure share. */
export function asChain(detour: Detour): ChainTable {
  return { ...detour, kind: 'chain-table' };
}

/** Replaces a detour's claim, or its task, with the user's caption. */
export function withDetourCaption(detour: Detour, caption?: string): Detour {
  return asDetour(withTableCaption(asChain(detour), caption), detour.captions);
}
