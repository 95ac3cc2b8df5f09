import type { Execution } from '../../kernel/index.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { once } from '../../support/collections/lazy.js';
import type { ProofLevel } from '../levels/level.js';
import { type Effect, effectOf } from './effect.js';

/** A link, or a ≈ that changes several messages and so may get a row of its own. */
export interface PlanSegment extends Effect {
  readonly level: ProofLevel;
  /** Equal for segments that are known to have the same links, up to a renaming or a reversal. */
  readonly key: string;
  /** Its segments in order. Links that change no message are left out. */
  readonly parts: () => readonly PlanSegment[];
}

/** Thrown for a chain that no plan would explain. */
export class Irregular extends Error {}

/** The maximum number of segments to examine, and of parts in one segment. */
const LIMITS = { segments: 12_000, parts: 400 };

/**
 * The whole chain as a segment, whose parts are found on demand.
 * @param keepsCompounds whether a long `compound` ≈ stays one segment, or is spelled out
 * @throws Irregular from `parts`, if a link changes several things or a limit is reached
 */
export function wholeSegment(whole: ProofLevel, keepsCompounds: boolean): PlanSegment {
  let examined = 0;
  /**
   * Returns a segment, or the parts that replace it. A detour around one input or one message is
   * spelled out in its parent.
   */
  const spelledOut = (segment: PlanSegment): readonly PlanSegment[] => {
    const { level, kind, receivers, key, parts } = segment;
    if (level.isLink) return kind === 'idle' ? [] : [segment];
    const isKept =
      kind === 'compound'
        ? keepsCompounds && (key.startsWith('call') || parts().length > 3)
        : receivers.length > 1;
    return isKept && level.links > 1n ? [segment] : parts();
  };
  const segmentOf = (level: ProofLevel): PlanSegment => {
    const effect = effectOf(level.chain.model, level.first, level.last);
    if (
      ++examined > LIMITS.segments ||
      (level.isLink && ['compound', 'mixed'].includes(effect.kind))
    )
      throw new Irregular();
    const parts = once(() => {
      const segments = partsOf(level).map(segmentOf).flatMap(spelledOut);
      if (segments.length > LIMITS.parts) throw new Irregular();
      return segments;
    });
    return { ...effect, level, key: keyOf(level), parts };
  };
  return segmentOf(whole);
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

/** The parts of a segment in the direction of an example, whose row shows its own first turns. */
export function partsLike(example: PlanSegment, segment: PlanSegment): readonly PlanSegment[] {
  return (segment.isForwards === example.isForwards ? segment : reversed(segment)).parts();
}

function reversed(segment: PlanSegment): PlanSegment {
  return {
    ...segment,
    isForwards: !segment.isForwards,
    parts: () => segment.parts().map(reversed).reverse(),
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
