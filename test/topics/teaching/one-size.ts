import type { Model } from '../../../src/kernel/model/model.js';
import { whyNoDetour } from '../../../src/similarity/generate/detour.js';
import type { Difficulty } from '../../../src/topics/teaching/exercise.js';
import {
  DEFAULT_EXERCISES,
  type ExerciseName,
} from '../../../src/topics/teaching/exercise-types.js';
import {
  isGenerated,
  type SheetTask,
  type TaskList,
} from '../../../src/topics/teaching/tasks/task-list.js';
import { taskListOf } from '../../../src/topics/teaching/tasks/task-list-of.js';
import type { SheetTexts } from '../../../src/topics/teaching/texts/en.js';
import { worksheet as generate, type Worksheet } from '../../../src/topics/teaching/worksheet.js';

interface SheetOptions {
  readonly names?: readonly ExerciseName[] | undefined;
  readonly difficulty?: Difficulty | undefined;
  readonly edition?: number | undefined;
  readonly texts?: SheetTexts | undefined;
}

/**
 * A worksheet whose exercises all have one size, unless that is too small for a detour. It omits
 * those that the chain cannot supply.
 */
export function worksheet(model: Model, seed: number, options: SheetOptions = {}): Worksheet {
  const { names = DEFAULT_EXERCISES, texts, ...shared } = options;
  const tasks = names.map(
    (type, i): SheetTask => ({
      kind: 'generated',
      name: `answer${i + 1}`,
      points: 1,
      text: undefined,
      type,
      model: type === 'detour' && whyNoDetour(model) ? { n: 4, f: 2, rounds: 2 } : model,
    }),
  );
  const language = texts?.language as TaskList['language'];
  const sheet = generate(taskListOf(tasks, { ...shared, seed, language }));
  if (!('impossible' in sheet)) return sheet;
  const others = names.filter((_, i) => tasks[i] !== sheet.impossible);
  return worksheet(model, seed, { ...options, names: others });
}

/** The types of a worksheet's exercises, in order. */
export function typesOf({ list }: Worksheet): readonly ExerciseName[] {
  return list.tasks.filter(isGenerated).map(({ type }) => type);
}
