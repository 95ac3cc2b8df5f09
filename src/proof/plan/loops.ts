import { type Piece, partsLike } from './pieces.js';

/* Finds the repetitions among pieces, and checks what "repeat", "undo" and "step 1" claim. */

/** Consecutive pieces, such as: silence a receiver, lose its message, and restore it. */
export type Turn = readonly Piece[];

/** Turns with the same effects on other processes. A piece that does not repeat is one turn. */
type Loop = readonly [Turn, ...Turn[]];

/**
 * Divides pieces into loops, each of which reaches as far as possible.
 * @param subject the process that the pieces are about, which has the same role in every turn
 */
export function loopsIn(pieces: readonly Piece[], subject: number): readonly Loop[] {
  const loops: Loop[] = [];
  for (let rest = pieces; rest.length > 0; rest = rest.slice(loops.at(-1)!.flat().length)) {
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
  const isUndone = ({ process, isForwards }: Piece): boolean =>
    turn.some((it) => it.process === process && it.isForwards !== isForwards);
  return earliest === 0 || turn.every((it) => it.round === earliest || isUndone(it));
}

function leadingTurns(
  pieces: readonly Piece[],
  period: number,
  test: (turn: Turn) => boolean,
): readonly Turn[] {
  const turns: Turn[] = [];
  for (let end = period; end <= pieces.length; end += period) {
    const turn = pieces.slice(end - period, end);
    if (!test(turn)) break;
    turns.push(turn);
  }
  return turns;
}

type TurnAbout = readonly [turn: Turn, subject: number];

/** Whether the second turn does what the first does, with its processes in the same roles. */
function haveSameEffects([example, subject]: TurnAbout, [turn, ownSubject]: TurnAbout): boolean {
  const roles = (piece: Piece, all: Turn, about: number): string =>
    [
      piece.isForwards,
      piece.process === about,
      all.map((it) => it.process === piece.process),
      all.map((it) => it.round < piece.round && it.receivers.includes(piece.process)),
    ].join();
  return example.every(
    (piece, i) =>
      isSameKind(piece, turn[i]!) &&
      roles(piece, example, subject) === roles(turn[i]!, turn, ownSubject),
  );
}

/**
 * Whether a piece makes the same kind of change as the example. A link for several messages is also
 * an example for one, because fewer processes may be left.
 */
function isSameKind(example: Piece, piece: Piece): boolean {
  if (example.round !== piece.round || example.level.isLink !== piece.level.isLink) return false;
  if (example.senders?.length !== piece.senders?.length) return false;
  return example.level.isLink
    ? example.receivers.length > 1 || example.receivers.length === piece.receivers.length
    : example.kind === piece.kind;
}

/** Compares pieces down to their links. It visits each pair of a lemma's cases only once. */
export class MethodCheck {
  readonly #known = new Map<string, boolean>();

  /**
   * Whether a piece has the example's steps, forwards or backwards. It may be about other
   * processes, and its loops may have another number of turns.
   */
  follows(example: Piece, piece: Piece): boolean {
    if (!isSameKind(example, piece)) return false;
    if (example.level.isLink || example.key === piece.key) return true;
    const key = `${example.key}|${example.isForwards}|${piece.key}`;
    if (!this.#known.has(key)) this.#known.set(key, this.#hasSameLoops(example, piece));
    return this.#known.get(key)!;
  }

  /** Whether each piece of a turn follows the one in the same place of the example. */
  repeats(example: Turn, turn: Turn): boolean {
    return example.every((piece, i) => this.follows(piece, turn[i]!));
  }

  #hasSameLoops(example: Piece, piece: Piece): boolean {
    let rest = partsLike(example, piece);
    for (const [first, second] of loopsIn(example.parts(), example.process)) {
      const turns = leadingTurns(
        second ? rest : rest.slice(0, first.length),
        first.length,
        (turn) =>
          haveSameEffects([first, example.process], [turn, piece.process]) &&
          this.repeats(first, turn),
      );
      if (turns.length === 0) return false;
      rest = rest.slice(turns.length * first.length);
    }
    return rest.length === 0;
  }
}
