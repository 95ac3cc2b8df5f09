import type { Deck } from '../clicker.js';
import type { LessonProgress } from './progress.js';
import type { Scene } from './scene.js';
import { ENDING, sceneBeside } from './scenes.js';
import { ChainWalkthrough } from './walkthrough.js';

/** A scene, with the actions of its current attempt. */
export interface LessonPlace {
  readonly scene: Scene;
  readonly actions: readonly string[];
}

/** The lesson as it is on the screen. */
export interface ShownLesson {
  scene(): Scene;
  progress(): LessonProgress;
  /** Opens a scene as it was left. */
  open(scene: Scene): void;
  /** Replaces the actions of the scene on the screen. */
  play(actions: readonly string[]): void;
}

/** The lesson as one sequence: the moves that finish a scene, and then the next scene. */
export class LessonDeck implements Deck<LessonPlace> {
  constructor(readonly lesson: ShownLesson) {}

  place(): LessonPlace {
    const scene = this.lesson.scene();
    return { scene, actions: this.lesson.progress().actions(scene) };
  }

  step(by: -1 | 1): void {
    const scene = this.lesson.scene();
    const actions = actionsAfterStep(scene, this.lesson.progress(), by);
    const beside = sceneBeside(scene, by);

    if (actions !== undefined) this.lesson.play(actions);
    else if (beside !== scene) this.lesson.open(beside);
  }

  show({ scene, actions }: LessonPlace): void {
    if (scene === this.lesson.scene()) this.lesson.play(actions);
    else this.lesson.open(scene);
  }

  isSame(first: LessonPlace, second: LessonPlace): boolean {
    return first.scene === second.scene && first.actions.join() === second.actions.join();
  }
}

/** Returns undefined if the scene has no further step in that direction. */
function actionsAfterStep(
  scene: Scene,
  progress: LessonProgress,
  by: -1 | 1,
): readonly string[] | undefined {
  if (scene === ENDING) return undefined;
  const actions = progress.actions(scene);

  if ('chain' in scene) {
    const walkthrough = new ChainWalkthrough(scene.chain(progress.solutions));
    const from = walkthrough.positionAfter(actions);
    const to = walkthrough.clamp(from + by * walkthrough.stride);
    return to === from ? undefined : walkthrough.actionsAt(to);
  }

  if (by < 0) return actions.length === 0 ? undefined : actions.slice(0, -1);
  const game = progress.game(scene);
  const play = game.replay(actions);
  return play.isDone ? undefined : [...actions, game.hint(play)];
}
