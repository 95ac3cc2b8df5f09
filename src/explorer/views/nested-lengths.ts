import { children, type Derivation, length, title } from '../../lower-bound/chain/derivation.js';

/** A part of a chain, among the parts of the same lemma. */
export interface ChainPart {
  readonly title: string;
  readonly length: bigint;
  /** The number of its first link, from 1. */
  readonly first: bigint;
  /** How much of the lemma it is, from 0 to 1. */
  readonly share: number;
}

/** The parts of one lemma, and which of them is opened on the next level. */
export interface ChainLevel {
  readonly length: bigint;
  readonly parts: readonly ChainPart[];
  readonly opened: number;
}

/**
 * The lemmas around a link, from the whole chain down to the link itself. Each level lists the
 * parts of the one that is opened above it. So few parts are enough to find any link of a chain.
 */
export function levelsTo(derivation: Derivation, link: bigint): readonly ChainLevel[] {
  const levels: ChainLevel[] = [];
  let [lemma, first] = [derivation, 1n];
  while (lemma.kind !== 'link') {
    const parts = children(lemma);
    const listed = partsOf(parts, first, length(lemma));
    const opened = Math.max(
      0,
      listed.findLastIndex((part) => part.first <= link),
    );
    levels.push({ length: length(lemma), parts: listed, opened });
    [lemma, first] = [parts[opened]!, listed[opened]!.first];
  }
  return levels;
}

function partsOf(parts: readonly Derivation[], start: bigint, whole: bigint): readonly ChainPart[] {
  let first = start;
  return parts.map((part) => {
    const own = length(part);
    const share = Number((own * 1_000_000n) / whole) / 1_000_000;
    first += own;
    return { title: title(part), length: own, first: first - own, share };
  });
}
