import type { Game } from '../../lesson/game.js';
import type { Play } from '../../lesson/scene.js';
import { BoardView } from '../board-view.js';
import { textButton } from '../controls.js';
import { set } from '../dom.js';
import { type LessonStage, type SceneView, StripView } from './stage.js';

/** How long each intermediate step of a shortcut is shown, in milliseconds. */
const SMALL_STEP = 800;

/** A scene in which the reader changes the execution on the board. */
export class PuzzleView implements SceneView {
  readonly #board = new BoardView((name) =>
    name ? this.#act(name) : this.#draw(this.#play, 'pulse'),
  );
  readonly #strip = new StripView();
  readonly #undo = textButton('Undo', () => this.undo());
  readonly #help = textButton('', () => this.showMe());
  readonly content = [this.#board.element, this.#board.legend, this.#strip.element];
  readonly buttons = [this.#undo, this.#help];
  #actions: readonly string[];
  #play: Play;

  constructor(
    readonly game: Game,
    actions: readonly string[],
    readonly stage: LessonStage,
  ) {
    this.#actions = actions;
    this.#play = game.replay(actions);
  }

  open(): void {
    this.#say();
    this.#draw(this.#play, 'pulse');
  }

  /** Makes the next move for the reader, or restarts the puzzle if it is solved. */
  showMe(): void {
    if (this.#play.isDone) this.#go(this.game.start, []);
    else this.#act(this.game.hint(this.#play));
  }

  undo(): void {
    this.#act('undo');
  }

  #act(action: string): void {
    this.#go(this.game.act(this.#play, action), [...this.#actions, action]);
  }

  #go(play: Play, actions: readonly string[]): void {
    if (play === this.#play) return;
    this.#play = play;
    this.#actions = actions;
    this.stage.keep(actions);
    this.#say();
    if (play.film.length > 0) this.#run([...play.film, play]);
    else this.#draw(play, play.isRefused ? 'shake' : 'spread');
  }

  #run([frame, ...rest]: readonly Play[]): void {
    this.#draw(frame!, undefined);
    if (rest.length > 0) this.stage.later(() => this.#run(rest), SMALL_STEP);
  }

  #say(): void {
    const { words, isDone, previous } = this.#play;
    const mustUndo = this.game.mustUndo(this.#play);
    set(this.#undo, 'data-main', mustUndo);
    set(this.#undo, 'aria-disabled', String(previous === undefined));
    this.#help.textContent = isDone ? 'Replay' : 'Show a move';
    this.stage.say(words, isDone);
  }

  #draw(play: Play, motion: Parameters<BoardView['show']>[1]): void {
    const { model, columns } = this.game.puzzle;
    const words = 'The decision is 0 in every execution.';
    if (columns)
      this.#strip.show({ model, columns, executions: play.runs, isTorn: play.isBroken, words });
    this.#board.show(this.game.board(play), motion);
  }
}
