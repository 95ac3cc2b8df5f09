import type { Chain } from '../../lower-bound/chain/chain.js';
import { Random } from '../../random.js';
import type { Work } from '../../work.js';
import { randomDisguise } from '../disguise.js';
import type { Exercise, ExerciseSource } from '../exercise.js';
import { saltedSeed } from '../salted-seed.js';
import {
  EXERCISES,
  type ExerciseName,
  type Worksheet,
  type WorksheetOptions,
} from '../worksheet.js';

/** The sheets of a class, variant 1 first. */
export interface SheetVariants {
  readonly sheets: readonly Worksheet[];
  /** The kinds of which there are too few exercises, so that some sheets share one. */
  readonly shared: readonly ExerciseName[];
}

/** After this many exercises in a row that other sheets have, hardly a new one is left. */
const TRIES = 40;

/**
 * A sheet and its variants, of which no two share an exercise while there are enough. A variant
 * does not depend on those after it, so a class can grow. Yields the number of sheets so far.
 */
export function* variantsOf(
  chain: Chain,
  first: Worksheet,
  count: number,
  { salt, difficulty = 'medium' }: WorksheetOptions,
): Work<SheetVariants> {
  const { names, texts, seed } = first;
  const taken = new Map(names.map((name) => [name, new Set<string>()]));
  for (const [i, name] of names.entries()) taken.get(name)!.add(first.exercises[i]!.given);
  const shared = new Set<ExerciseName>();
  const sheets = [count > 1 ? { ...first, variant: 1 } : first];
  for (let variant = 2; variant <= count; variant++) {
    const exercises = names.map((name, i) => {
      const random = new Random(saltedSeed(seed, `${salt ?? ''} ${variant} ${i}`));
      const disguise = randomDisguise(chain.model.n, random);
      const source = { chain, random, difficulty, texts, disguise };
      const fresh = newExercise(name, source, taken.get(name)!);
      if (fresh) return fresh;
      // A second pass through the same exercises spreads them evenly.
      shared.add(name);
      taken.get(name)!.clear();
      return newExercise(name, source, taken.get(name)!) ?? first.exercises[i]!;
    });
    yield sheets.push({ ...first, variant, exercises });
  }
  return { sheets, shared: [...shared] };
}

function newExercise(
  name: ExerciseName,
  source: ExerciseSource,
  taken: Set<string>,
): Exercise | undefined {
  for (let i = 0; i < TRIES; i++) {
    const exercise = EXERCISES[name].make(source);
    if (exercise === undefined || taken.has(exercise.given)) continue;
    taken.add(exercise.given);
    return exercise;
  }
  return undefined;
}
