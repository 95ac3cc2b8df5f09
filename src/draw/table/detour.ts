import { type ChainTable, type DetourCaptions, withTableCaption } from './table.js';

/** A chain in one row, which is laid out as a way out and a way back. */
export interface Detour extends Omit<ChainTable, 'kind'> {
  readonly kind: 'detour';
  readonly captions: DetourCaptions;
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
