import { Game } from './game.js';
import type { Play, Puzzle, Scene, Solutions } from './scene.js';
import { SCENES } from './scenes.js';

/**
 * What the reader has done in each scene, as in `witness=021-d1&trick=322`. Only actions are kept:
 * they are played and judged again, so a text from elsewhere cannot make a wrong proof.
 */
export class LessonProgress {
  readonly #actions: URLSearchParams;

  constructor(text = '') {
    this.#actions = new URLSearchParams(text);
  }

  toString(): string {
    return String(this.#actions);
  }

  actions({ name }: Scene): readonly string[] {
    return this.#actions.get(name)?.match(/\w+/g) ?? [];
  }

  /** A puzzle that continues this scene begins anew. */
  keep(scene: Scene, actions: readonly string[]): void {
    this.#actions.set(scene.name, actions.join('-'));
    for (const other of SCENES)
      if ('continues' in other && other.continues === scene) this.#actions.delete(other.name);
  }

  isDone(scene: Scene): boolean {
    const actions = this.actions(scene);
    return 'chain' in scene
      ? actions.includes('done')
      : actions.length > 0 && this.play(scene).isDone;
  }

  game(puzzle: Puzzle): Game {
    return new Game(puzzle, puzzle.continues ? this.solutions(puzzle.continues) : []);
  }

  play(puzzle: Puzzle): Play {
    return this.game(puzzle).replay(this.actions(puzzle));
  }

  readonly solutions: Solutions = (puzzle) => {
    const play = this.play(puzzle);
    return (play.isDone ? play : this.game(puzzle).solved()).moves;
  };
}
