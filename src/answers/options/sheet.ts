import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { DIFFICULTIES, type Difficulty } from '../../exercises/exercise.js';
import { saltedSeed } from '../../exercises/salted-seed.js';
import {
  EXERCISES,
  type ExerciseName,
  SUBJECTS,
  type Worksheet,
  worksheet,
} from '../../exercises/worksheet.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { usageError } from '../refusal.js';
import { numberBetween } from './number.js';
import { offering } from './offered.js';

/** What a sheet is drawn from, besides its chain and its seed. */
export interface SheetChoice {
  readonly exercises?: readonly ExerciseName[] | undefined;
  readonly count?: number | undefined;
  readonly difficulty?: Difficulty | undefined;
  readonly salt?: string | undefined;
}

/** The same for the command that writes a sheet and for the one that grades the answers. */
export function sheetOptions(): readonly Option[] {
  return [
    offering(
      new Option(
        '--exercises <names>',
        'which exercises, or all of a subject (default: witness,missing,mistake,next)',
      ).argParser(exerciseNames) as Option,
      [...Object.keys(SUBJECTS), ...Object.keys(EXERCISES)],
    ),
    new Option(
      '--count <exercises>',
      'this many exercises; they begin again if there are fewer',
    ).argParser(numberBetween(1, 50)) as Option,
    new Option('--difficulty <level>', 'how large the exercises are (default: medium)').choices(
      DIFFICULTIES,
    ) as Option,
    new Option('--salt <secret>', 'without this secret, the seed does not give the solution'),
  ];
}

/** Names of exercises and of subjects, as in `witness,recovery`. */
function exerciseNames(listed: string): readonly ExerciseName[] {
  return listed.split(',').flatMap((name) => {
    const found = Object.keys(EXERCISES).filter((it) => it === name) as ExerciseName[];
    const all = Object.hasOwn(SUBJECTS, name) ? SUBJECTS[name]! : found;
    if (all.length === 0) throw new InvalidArgumentError(`There is no exercise ${name}.`);
    return all;
  });
}

/** The sheet with this number. @throws Refusal if the chain has no place for an exercise */
export function sheetFor(chain: Chain, seed: number, options: SheetChoice): Worksheet {
  const { salt, exercises, count, difficulty } = options;
  const names = repeated(exercises ?? ['witness', 'missing', 'mistake', 'next'], count);
  const sheet = worksheet(chain, saltedSeed(seed, salt), { names, difficulty });
  const missing = names.find((name) => !sheet.names.includes(name));
  if (missing !== undefined)
    throw usageError(
      `this chain has no place for the exercise ${missing}`,
      'take another --strategy or --seed, or other --exercises',
    );
  return { ...sheet, seed };
}

/** As many names as asked for; the list begins again at its end. */
function repeated(names: readonly ExerciseName[], count = names.length): readonly ExerciseName[] {
  return Array.from({ length: count }, (_, i) => names[i % names.length]!);
}
