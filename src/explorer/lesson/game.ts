import { type Board, type Handle, handleName } from '../../draw/board/board.js';
import { type Execution, isUnanimous } from '../../kernel/model/execution.js';
import { isSame } from '../../model/notation/same-execution.js';
import { compare } from '../../similarity/link/comparison.js';
import { applyMove } from './move.js';
import { type BoardPair, chainBoard, endsPair, pairOf, withContradiction } from './pair.js';
import type { Puzzle, PuzzleState, SceneReply } from './scene.js';

/**
 * The rules of the lesson's puzzles, in which the reader builds a chain by changing an execution
 * one move at a time. A move taps a handle: an input, message or decision in the diagram (the
 * board). An action is `undo` or a handle's name, and `play` is the puzzle's state.
 *
 * In that state, `run` is the execution on the board and `runs` is the chain so far. `isBroken`
 * means that the last move has no witness, and `isRefused` that it was not made because it needs
 * too many failures. In a puzzle that `isFree`, moves need no witness.
 */
export class Game {
  readonly start: PuzzleState;

  /** `given` holds the moves that solve the puzzle that this one continues. */
  constructor(
    readonly puzzle: Puzzle,
    readonly given: readonly Handle[],
  ) {
    const { model, start, task } = puzzle;
    const empty: PuzzleState = {
      runs: [start],
      moves: [],
      run: start,
      comparison: compare(model, start, start),
      isBroken: false,
      isRefused: false,
      isDone: false,
      mistakes: 0,
      words: task,
      previous: undefined,
      film: [],
    };
    const play = given.reduce((it, move) => this.#step(it, move), empty);
    this.start = { ...play, comparison: compare(model, play.run, play.run) };
  }

  replay(actions: readonly string[]): PuzzleState {
    return actions.reduce((play, action) => this.act(play, action), this.start);
  }

  /** Solves the puzzle by following the hints. */
  solved(): PuzzleState {
    let play = this.start;
    while (!play.isDone) play = this.act(play, this.hint(play));
    return play;
  }

  hint(play: PuzzleState): string {
    return this.mustUndo(play) ? 'undo' : handleName(this.puzzle.hint(play));
  }

  /** A move without a witness must be undone, unless the puzzle `insists` on a repair. */
  mustUndo({ isBroken, isDone }: PuzzleState): boolean {
    return isBroken && !isDone && !this.puzzle.insists;
  }

  /** An action that the board does not offer changes nothing. */
  act(play: PuzzleState, action: string): PuzzleState {
    if (action === 'undo') return this.#undo(play);
    const move = this.#handles(play).find((it) => handleName(it) === action);
    if (move === undefined) return play;
    const { model, whenForbidden } = this.puzzle;
    const next = applyMove(model, play.run, move);
    if (next === undefined && !this.mustUndo(play))
      return replied({ ...play, isRefused: true, film: [] }, whenForbidden!(play, move));
    if (!play.isBroken) return this.#move(play, move);
    // A tap after an invalid step first undoes that step, and is then handled as usual.
    const back = this.#undo(play);
    return next && isSame(next, back.run, model.rounds) ? back : this.act(back, action);
  }

  /** The board of the current execution. */
  board(play: PuzzleState): Board {
    const { comparison, run, isBroken } = play;
    const { model, draw, board } = this.puzzle;
    return {
      ...chainBoard(model, run, comparison.first.execution),
      ...(isBroken && { decisions: run.inputs.map(() => '?') }),
      handles: this.#handles(play),
      ...draw?.(run, model),
      ...board?.(play),
    };
  }

  /** The previous and the current execution, or the chain's two ends once the proof is complete. */
  pair(play: PuzzleState): BoardPair {
    const { model, start, draw, isWholeChain, alone } = this.puzzle;
    const { run, comparison, isDone, moves } = play;
    if (isDone && isWholeChain) return withContradiction(endsPair(model, start, run, moves.length));
    const previous = comparison.first.execution;
    const after = this.board(play);
    const before = { ...chainBoard(model, previous, run), marks: after.marks };
    const pair = pairOf({ ...before, ...draw?.(previous, model) }, after);
    const { outcome, caption = alone ?? pair.captions[1] } = outcomeOf(play, after) ?? {};
    const isUnmoved = previous === run;
    const name = isUnmoved ? 'Starting execution' : 'Previous execution';
    const captions = [
      this.puzzle.isFree ? name : `${name}: decides 0 ${this.#whyZero(previous)}`,
      isUnmoved && !alone ? 'Make your move here' : caption,
    ] as const;
    return { ...pair, captions, outcome };
  }

  /** Why the decision of an execution in the reader's chain is known. */
  #whyZero(run: Execution): string {
    const { model, start } = this.puzzle;
    if (!isSame(run, start, model.rounds)) return 'by your chain';
    return isUnanimous(start, 0) ? 'by validity' : 'by assumption';
  }

  #handles(play: PuzzleState): readonly Handle[] {
    return play.isDone ? [] : this.puzzle.handles(play);
  }

  /**
   * Makes a move and adds the puzzle's reply. A shortcut expands the move into several, and `film`
   * keeps the states in between for the animation.
   */
  #move(play: PuzzleState, move: Handle): PuzzleState {
    const { shortcut, reply } = this.puzzle;
    const frames: PuzzleState[] = [];
    for (const singleMove of shortcut?.(move, this.given) ?? [move])
      frames.push(this.#step(frames.at(-1) ?? play, singleMove));
    const next = { ...frames.pop()!, film: frames, previous: play, isRefused: false };
    return replied(next, reply(next, move));
  }

  /**
   * Extends the chain by one link, or marks the state as broken if there is no witness. Returning
   * to an earlier execution cuts the chain back to it.
   */
  #step(play: PuzzleState, move: Handle): PuzzleState {
    if (move.kind === 'decision') return play;
    const { model, isFree } = this.puzzle;
    const run = applyMove(model, play.run, move)!;
    const next = { ...play, run, comparison: compare(model, play.run, run) };
    if (!isFree && next.comparison.witnesses.length === 0)
      return { ...next, isBroken: true, mistakes: play.mistakes + 1 };
    const revisitedIndex = isFree ? -1 : play.runs.findIndex((it) => isSame(it, run, model.rounds));
    return revisitedIndex < 0
      ? { ...next, runs: [...play.runs, run], moves: [...play.moves, move] }
      : {
          ...next,
          runs: play.runs.slice(0, revisitedIndex + 1),
          moves: play.moves.slice(0, revisitedIndex),
        };
  }

  /** Restores the previous state. Undoing a move without a witness still counts it as a mistake. */
  #undo(play: PuzzleState): PuzzleState {
    if (play.previous === undefined) return this.start;
    const back = { ...play.previous, isRefused: false, film: [] };
    if (!play.isBroken) return back;
    const undone = { ...back, mistakes: play.mistakes };
    return { ...undone, words: this.puzzle.retry?.(undone) ?? back.words };
  }
}

/** The reader is the adversary, so correct processes that disagree are a win. */
function outcomeOf(
  { isBroken }: PuzzleState,
  { decisions, comparison }: Board,
): { readonly outcome: BoardPair['outcome']; readonly caption: string } | undefined {
  if (isBroken) return { outcome: 'mistake', caption: 'Current execution: there is no witness' };
  const decided = new Set(decisions.filter((_, p) => !comparison.second.crashOf(p)));
  if (decided.size < 2) return undefined;
  return { outcome: 'win', caption: 'You win: the processes disagree' };
}

function replied(play: PuzzleState, reply: SceneReply): PuzzleState {
  return typeof reply === 'string'
    ? { ...play, words: reply }
    : { ...play, words: reply.done, isDone: true };
}
