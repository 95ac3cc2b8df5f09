import type { Game } from '../../lesson/game.js';
import type { PuzzleState } from '../../lesson/scene.js';
import { ownTrail } from '../../lesson/trail.js';
import { set } from '../dom.js';
import type { BoardView } from '../widgets/board-view.js';
import { textButton } from '../widgets/controls.js';
import { PairView } from './pair-view.js';
import type { LessonStage, SceneView } from './stage.js';
import { TrailView } from './trail-view.js';

/** If one tap makes several moves, each is shown for this many milliseconds. */
const STEP_DELAY_MS = 1000;

/**
 * A lesson scene in which the reader changes an execution by tapping its diagram (the board).
 * `Game` has the rules. An action is `undo` or the name of the part that was tapped, and replaying
 * the saved actions restores the scene.
 */
export class PuzzleView implements SceneView {
  readonly #boards: PairView;
  readonly #trail: TrailView | undefined;
  readonly #undo = textButton('Undo', () => this.undo());
  readonly #help = textButton('', () => this.showMe());
  readonly content: readonly HTMLElement[];
  readonly buttons = [this.#undo, this.#help];
  #actions: readonly string[];
  #play: PuzzleState;

  constructor(
    readonly game: Game,
    actions: readonly string[],
    readonly stage: LessonStage,
  ) {
    const onTouch = (name: string | undefined): void =>
      name ? this.#act(name) : this.#draw(this.#play, 'pulse');
    this.#boards = new PairView(onTouch, { isAlone: game.puzzle.alone !== undefined });
    this.#trail = game.puzzle.goal && new TrailView(game.puzzle.model);
    const trail = this.#trail ? [this.#trail.element] : [];
    this.content = [this.#boards.element, this.#boards.legend, ...trail];
    this.#actions = actions;
    this.#play = game.replay(actions);
  }

  open(): void {
    this.#showMessage();
    this.#draw(this.#play, 'pulse');
  }

  play(actions: readonly string[]): void {
    const play = this.game.replay(actions);
    // Going back does not animate the earlier move again.
    const isBack = actions.length < this.#actions.length;
    this.#go(isBack ? { ...play, film: [] } : play, actions);
  }

  /** Makes the next move for the reader, or restarts the puzzle if it is solved. */
  showMe(): void {
    if (this.#play.isDone) this.stage.restart();
    else this.#act(this.game.hint(this.#play));
  }

  undo(): void {
    this.#act('undo');
  }

  #act(action: string): void {
    this.#go(this.game.act(this.#play, action), [...this.#actions, action]);
  }

  #go(play: PuzzleState, actions: readonly string[]): void {
    if (play === this.#play) return;
    this.#play = play;
    this.#actions = actions;
    this.stage.saveProgress(actions);
    this.#showMessage();
    if (play.film.length > 0) this.#animate([...play.film, play]);
    else this.#draw(play, play.isRefused ? 'shake' : 'spread');
  }

  #animate([frame, ...rest]: readonly PuzzleState[]): void {
    this.#draw(frame!, undefined);
    set(this.#boards.element, 'aria-busy', rest.length > 0 && 'true');
    if (rest.length > 0) this.stage.later(() => this.#animate(rest), STEP_DELAY_MS);
  }

  #showMessage(): void {
    const { words, isDone, previous } = this.#play;
    const mustUndo = this.game.mustUndo(this.#play);
    set(this.#undo, 'data-main', mustUndo);
    set(this.#undo, 'aria-disabled', String(previous === undefined));
    this.#help.textContent = isDone ? 'Replay' : 'Show a move';
    this.stage.say(words, isDone);
  }

  #draw(play: PuzzleState, motion: Parameters<BoardView['show']>[1]): void {
    set(this.#boards.element, 'aria-busy', false);
    this.#trail?.show(ownTrail(this.game.puzzle, play));
    this.#boards.show(this.game.pair(play), motion);
  }
}
