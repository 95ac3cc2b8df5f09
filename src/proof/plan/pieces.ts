import type { Execution } from '../../kernel/index.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { once } from '../../support/collections/lazy.js';
import type { ProofLevel } from '../levels/level.js';
import { type Effect, effectOf } from './effect.js';

/** A link, or a ≈ that changes several messages and so may get a row of its own. */
export interface Piece extends Effect {
  readonly level: ProofLevel;
  /** Equal for pieces that are known to have the same links, up to a renaming or a reversal. */
  readonly key: string;
  /** Its pieces in order. Links that change no message are left out. */
  readonly parts: () => readonly Piece[];
}

/** Thrown for a chain that no plan would explain. */
export class Irregular extends Error {}

/** The maximum number of pieces to examine, and of parts in one piece. */
const LIMITS = { pieces: 12_000, parts: 400 };

/**
 * The whole chain as a piece, whose parts are found on demand.
 * @param keepsCompounds whether a long `compound` ≈ stays one piece, or is spelled out
 * @throws Irregular from `parts`, if a link changes several things or a limit is reached
 */
export function wholePiece(whole: ProofLevel, keepsCompounds: boolean): Piece {
  let examined = 0;
  /**
   * Returns a piece, or the parts that replace it. A detour around one input or one message is
   * spelled out in its parent.
   */
  const spelledOut = (piece: Piece): readonly Piece[] => {
    const { level, kind, receivers, key, parts } = piece;
    if (level.isLink) return kind === 'idle' ? [] : [piece];
    const isKept =
      kind === 'compound'
        ? keepsCompounds && (key.startsWith('call') || parts().length > 3)
        : receivers.length > 1;
    return isKept && level.links > 1n ? [piece] : parts();
  };
  const pieceOf = (level: ProofLevel): Piece => {
    const effect = effectOf(level.chain.model, level.first, level.last);
    if (++examined > LIMITS.pieces || (level.isLink && ['compound', 'mixed'].includes(effect.kind)))
      throw new Irregular();
    const parts = once(() => {
      const pieces = partsOf(level).map(pieceOf).flatMap(spelledOut);
      if (pieces.length > LIMITS.parts) throw new Irregular();
      return pieces;
    });
    return { ...effect, level, key: keyOf(level), parts };
  };
  return pieceOf(whole);
}

function partsOf(level: ProofLevel): readonly ProofLevel[] {
  return Array.from({ length: level.size }, (_, i) => level.part(i));
}

/**
 * Returns a key for a level's links. Only a lemma's calls and the generator's own recursion share a
 * key.
 */
function keyOf({ derivation, links, from, faulty }: ProofLevel): string {
  const lemma = derivation.kind === 'reversal' ? derivation.of : derivation;
  if (lemma.kind === 'lemma' && lemma.call) return `call ${lemma.call.case}`;
  const { action } = lemma;
  const isRecursion = action?.kind === 'silence' || action?.kind === 'mute';
  return isRecursion
    ? `${action.kind} ${action.round} ${links} ${faulty.length}`
    : `${from}+${links}`;
}

/** The parts of a piece in the direction of an example, whose row shows its own first turns. */
export function partsLike(example: Piece, piece: Piece): readonly Piece[] {
  return (piece.isForwards === example.isForwards ? piece : reversed(piece)).parts();
}

function reversed(piece: Piece): Piece {
  return {
    ...piece,
    isForwards: !piece.isForwards,
    parts: () => piece.parts().map(reversed).reverse(),
  };
}

/** An execution with as many faulty processes as any in this level. */
export function mostFaulty(level: ProofLevel, known = new Map<string, Execution>()): Execution {
  const key = keyOf(level);
  if (!known.has(key)) {
    const inside = [level.first, level.last, ...partsOf(level).map((it) => mostFaulty(it, known))];
    known.set(
      key,
      inside.reduce((a, b) => (faultyIn(b).size > faultyIn(a).size ? b : a)),
    );
  }
  return known.get(key)!;
}
