import { type PlanSegment, partsLike } from './segments.js';

/* Finds the repetitions among segments, and checks what "repeat", "undo" and "step 1" claim. */

/** Consecutive segments, such as: silence a receiver, lose its message, and restore it. */
export type Turn = readonly PlanSegment[];

/** Turns with the same effects on other processes. A segment that does not repeat is one turn. */
type Loop = readonly [Turn, ...Turn[]];

/**
 * Divides segments into loops, each of which reaches as far as possible.
 * @param subject the process that the segments are about, which has the same role in every turn
 */
export function loopsIn(segments: readonly PlanSegment[], subject: number): readonly Loop[] {
  const loops: Loop[] = [];
  for (let rest = segments; rest.length > 0; rest = rest.slice(loops.at(-1)!.flat().length)) {
    let longest: Loop = [rest.slice(0, 1)];
    for (let period = 1; 2 * period <= rest.length; period++) {
      const first = rest.slice(0, period);
      const repeats = leadingTurns(
        rest.slice(period),
        period,
        (turn) =>
          haveSameEffects([first, subject], [turn, subject]) &&
          haveSameEffects([turn, subject], [first, subject]),
      );
      const isLonger = repeats.length > 0 && period * (1 + repeats.length) > longest.flat().length;
      if (isLonger && isSelfContained(first)) longest = [first, ...repeats];
    }
    loops.push(longest);
  }
  return loops;
}

/**
 * Whether a turn can be repeated on its own. A turn for a message must undo what hides the change,
 * or "repeat for p2" would omit a change.
 */
function isSelfContained(turn: Turn): boolean {
  const earliest = Math.min(...turn.map((it) => it.round));
  const isUndone = ({ process, isForwards }: PlanSegment): boolean =>
    turn.some((it) => it.process === process && it.isForwards !== isForwards);
  return earliest === 0 || turn.every((it) => it.round === earliest || isUndone(it));
}

function leadingTurns(
  segments: readonly PlanSegment[],
  period: number,
  test: (turn: Turn) => boolean,
): readonly Turn[] {
  const turns: Turn[] = [];
  for (let end = period; end <= segments.length; end += period) {
    const turn = segments.slice(end - period, end);
    if (!test(turn)) break;
    turns.push(turn);
  }
  return turns;
}

type TurnAbout = readonly [turn: Turn, subject: number];

/** Whether the second turn does what the first does, with its processes in the same roles. */
function haveSameEffects([example, subject]: TurnAbout, [turn, ownSubject]: TurnAbout): boolean {
  const roles = (segment: PlanSegment, all: Turn, about: number): string =>
    [
      segment.isForwards,
      segment.process === about,
      all.map((it) => it.process === segment.process),
      all.map((it) => it.round < segment.round && it.receivers.includes(segment.process)),
    ].join();
  return example.every(
    (segment, i) =>
      isSameKind(segment, turn[i]!) &&
      roles(segment, example, subject) === roles(turn[i]!, turn, ownSubject),
  );
}

/**
 * Whether a segment makes the same kind of change as the example. A link for several messages is
 * also an example for one, because fewer processes may be left.
 */
function isSameKind(example: PlanSegment, segment: PlanSegment): boolean {
  if (example.round !== segment.round || example.level.isLink !== segment.level.isLink)
    return false;
  if (example.senders?.length !== segment.senders?.length) return false;
  return example.level.isLink
    ? example.receivers.length > 1 || example.receivers.length === segment.receivers.length
    : example.kind === segment.kind;
}

/**
 * Compares segments down to their links. It compares an example with each of a lemma's cases only
 * once.
 *
 * Following is not transitive. Two single losses follow "lose several messages, then one", and
 * three single losses follow those two, but not the first example. So a part that cites a step is
 * represented by that step, which is also the only thing that a reader sees of it.
 */
export class MethodCheck {
  readonly #known = new Map<PlanSegment, Map<string, boolean>>();
  readonly #cited = new Map<PlanSegment, PlanSegment>();

  /** Records that the plan explains a segment by citing the step for this example. */
  cite(segment: PlanSegment, example: PlanSegment): void {
    this.#cited.set(segment, example);
  }

  /** Records that the plan explains these turns by "repeat", so they cite what the first does. */
  fold(first: Turn, turns: readonly Turn[]): void {
    for (const turn of turns) {
      for (const [i, segment] of turn.entries()) {
        this.cite(segment, this.#shown(first[i]!));
      }
    }
  }

  /**
   * Whether a segment has the example's steps, forwards or backwards. It may be about other
   * processes, and its loops may have another number of turns.
   */
  follows(example: PlanSegment, segment: PlanSegment): boolean {
    if (!isSameKind(example, segment)) return false;
    if (example.level.isLink || example.key === segment.key) return true;

    const known = this.#known.get(example) ?? new Map<string, boolean>();
    const doesFollow = known.get(segment.key) ?? this.#hasSameLoops(example, segment);
    this.#known.set(example, known.set(segment.key, doesFollow));
    return doesFollow;
  }

  /** Whether each segment of a turn follows what the plan shows in that place of the example. */
  repeats(example: Turn, turn: Turn): boolean {
    return example.every((segment, i) => this.follows(this.#shown(segment), turn[i]!));
  }

  #shown(segment: PlanSegment): PlanSegment {
    return this.#cited.get(segment) ?? segment;
  }

  /** Returns an example's loops. Turns that cite different steps do not count as a loop. */
  #shownLoops(example: PlanSegment): readonly Loop[] {
    return loopsIn(example.parts(), example.process).flatMap((loop): readonly Loop[] => {
      const [first] = loop;
      const citesOtherStep = (segment: PlanSegment, i: number): boolean =>
        this.#cited.has(segment) && this.#shown(segment) !== this.#shown(first[i]!);
      return loop.some((turn) => turn.some(citesOtherStep)) ? loop.map((turn) => [turn]) : [loop];
    });
  }

  #hasSameLoops(example: PlanSegment, segment: PlanSegment): boolean {
    let rest = partsLike(example, segment);
    for (const [first, second] of this.#shownLoops(example)) {
      const turns = leadingTurns(
        second ? rest : rest.slice(0, first.length),
        first.length,
        (turn) =>
          haveSameEffects([first, example.process], [turn, segment.process]) &&
          this.repeats(first, turn),
      );
      if (turns.length === 0) return false;
      rest = rest.slice(turns.length * first.length);
    }
    return rest.length === 0;
  }
}
