import type { Chain } from '../../lower-bound/chain/chain.js';
import { Random } from '../../random.js';
import type { Work } from '../../work.js';
import type { Disguise, Exercise, ExerciseSource } from '../exercise.js';
import { saltedSeed } from '../salted-seed.js';
import {
  EXERCISES,
  type ExerciseName,
  type Worksheet,
  type WorksheetOptions,
} from '../worksheet.js';

/** The worksheets for a class, variant 1 first. */
export interface SheetVariants {
  readonly sheets: readonly Worksheet[];
  /** The exercise types with too few distinct exercises, so that some worksheets share one. */
  readonly shared: readonly ExerciseName[];
}

/** Gives up on finding a new exercise after this many consecutive duplicates. */
const MAX_TRIES = 40;

/**
 * Generates variants of a worksheet. No two share an exercise unless the exercises run out. A
 * variant does not depend on later ones, so a class can grow. Yields the number of worksheets
 * generated so far.
 */
export function* variantsOf(
  chain: Chain,
  first: Worksheet,
  count: number,
  { salt, difficulty = 'medium' }: WorksheetOptions,
): Work<SheetVariants> {
  const { model, names, texts, seed, firstInChains } = first;
  const taken = new Map(names.map((name) => [name, new Set<string>()]));
  for (const [i, name] of names.entries()) taken.get(name)!.add(first.exercises[i]!.given);
  const shared = new Set<ExerciseName>();
  const sheets = [count > 1 ? { ...first, variant: 1 } : first];
  for (let variant = 2; variant <= count; variant++) {
    const exercises = names.map((name, i) => {
      const random = new Random(saltedSeed(seed, `${salt ?? ''} ${variant} ${i}`));
      const disguise = randomDisguise(model.n, random);
      const source = { chain, model, random, difficulty, texts, firstInChains, disguise };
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
  for (let i = 0; i < MAX_TRIES; i++) {
    const exercise = EXERCISES[name].make(source);
    if (exercise === undefined || taken.has(exercise.given)) continue;
    taken.add(exercise.given);
    return exercise;
  }
  return undefined;
}

/**
 * Permutes the processes, and swaps the inputs 0 and 1 for some of them. Neither changes which
 * executions are similar, so a short chain has enough different exercises for a class.
 */
function randomDisguise(n: number, random: Random): Disguise {
  return (steps, keepsEnd) => {
    const places = random.shuffled(Array.from({ length: n }, (_, p) => p));
    const moved = (inputs: readonly number[]) => inputs.map((_, p) => inputs[places.indexOf(p)]!);
    const end = steps.at(-1)!.execution.inputs;
    const swaps = moved(end).map((input, p) => (keepsEnd ? input ^ end[p]! : random.below(2)));
    return steps.map(({ execution: { inputs, crashes }, witness, ...step }) => ({
      ...step,
      witness: witness === undefined ? undefined : places[witness],
      execution: {
        inputs: moved(inputs).map((input, p) => input ^ swaps[p]!),
        crashes: crashes.map(({ process, round, reaches }) => ({
          process: places[process]!,
          round,
          reaches: reaches.map((p) => places[p]!).sort((a, b) => a - b),
        })),
      },
    }));
  };
}
