import type { Handle } from '../../draw/board/board.js';
import { Game } from './game.js';
import type { Puzzle, Scene, Solutions } from './scene.js';
import { SCENES } from './scenes.js';

/** What the reader has done in a scene. */
interface Attempt {
  readonly actions: readonly string[];
  /** The actions that had solved the puzzle that this one continues. None for the textbook's. */
  readonly basis: readonly string[];
}

/**
 * The reader's progress in each scene, as in `witness=021-d1&trick=322`. Only actions are stored,
 * and they are replayed and rechecked, so untrusted text cannot produce an invalid proof.
 *
 * Progress is never taken back. If the reader goes on in a finished scene, the finished attempt is
 * kept as `NAME.solved`. An attempt keeps the solution that it continues as `KEY.basis`.
 */
export class LessonProgress {
  readonly #fields: URLSearchParams;

  constructor(text = '') {
    this.#fields = new URLSearchParams(text);
  }

  toString(): string {
    return String(this.#fields);
  }

  /** The actions of the current attempt. */
  actions({ name }: Scene): readonly string[] {
    return this.#listAt(name) ?? [];
  }

  /** Records the actions of the current attempt. Without any, a new attempt starts. */
  keep(scene: Scene, actions: readonly string[]): void {
    for (const other of SCENES) {
      const isUnderWay = continuedBy(other) === scene && this.actions(other).length > 0;
      if (isUnderWay) this.#store(other, other.name, this.#attemptAt(other, other.name));
    }

    const current = this.#attemptAt(scene, scene.name);
    if (isFinished(scene, current)) this.#store(scene, `${scene.name}.solved`, current);

    this.#fields.set(scene.name, actions.join('-'));
    if (actions.length === 0) this.#fields.delete(`${scene.name}.basis`);
  }

  /** Whether the reader has ever finished the scene. */
  isDone(scene: Scene): boolean {
    return this.#finishedAttempt(scene) !== undefined;
  }

  /** The game of the current attempt. */
  game(puzzle: Puzzle): Game {
    return gameOf(puzzle, this.#attemptAt(puzzle, puzzle.name));
  }

  /** The reader's latest solution to a puzzle, or else the textbook's, or else the hints'. */
  readonly solutions: Solutions = (puzzle) =>
    solutionOf(puzzle, this.#finishedAttempt(puzzle) ?? this.#attemptAt(puzzle, puzzle.name));

  #finishedAttempt(scene: Scene): Attempt | undefined {
    return [scene.name, `${scene.name}.solved`]
      .map((key) => this.#attemptAt(scene, key))
      .find((attempt) => isFinished(scene, attempt));
  }

  #attemptAt(scene: Scene, key: string): Attempt {
    const earlier = continuedBy(scene);
    const basis =
      earlier && (this.#listAt(`${key}.basis`) ?? this.#finishedAttempt(earlier)?.actions);
    return { actions: this.#listAt(key) ?? [], basis: basis ?? [] };
  }

  #store(scene: Scene, key: string, { actions, basis }: Attempt): void {
    this.#fields.set(key, actions.join('-'));
    if (continuedBy(scene)) this.#fields.set(`${key}.basis`, basis.join('-'));
  }

  #listAt(key: string): readonly string[] | undefined {
    const text = this.#fields.get(key);
    return text === null ? undefined : (text.match(/\w+/g) ?? []);
  }
}

function continuedBy(scene: Scene): Puzzle | undefined {
  return 'model' in scene ? scene.continues : undefined;
}

/** A puzzle (a scene with a `model`) is replayed. Other scenes record the action `done`. */
function isFinished(scene: Scene, attempt: Attempt): boolean {
  const { actions } = attempt;
  if (!('model' in scene)) return actions.includes('done');
  return actions.length > 0 && gameOf(scene, attempt).replay(actions).isDone;
}

function gameOf(puzzle: Puzzle, { basis }: Attempt): Game {
  const { continues } = puzzle;
  return new Game(puzzle, continues ? solutionOf(continues, { actions: basis, basis: [] }) : []);
}

function solutionOf(puzzle: Puzzle, attempt: Attempt): readonly Handle[] {
  const game = gameOf(puzzle, attempt);
  const play = game.replay(attempt.actions);
  return play.isDone ? play.moves : (puzzle.solution ?? game.solved().moves);
}
