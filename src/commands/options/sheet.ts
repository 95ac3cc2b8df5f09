import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import type { Roster } from '../../exercises/class/roster.js';
import { MOST_STUDENTS } from '../../exercises/class/table.js';
import { type SheetVariants, variantsOf } from '../../exercises/class/variants.js';
import { DIFFICULTIES, type Difficulty } from '../../exercises/exercise.js';
import { LANGUAGES } from '../../exercises/texts/languages.js';
import {
  EDITION,
  EXERCISES,
  type ExerciseName,
  FEWEST_LINKS,
  SUBJECTS,
  USUAL,
  type Worksheet,
  worksheet,
} from '../../exercises/worksheet.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { length } from '../../lower-bound/chain/derivation.js';
import type { Strategy } from '../../lower-bound/chain/strategy.js';
import type { Context } from '../framework/context.js';
import { perform } from '../framework/perform.js';
import { usageError } from '../framework/refusal.js';
import { chainFor } from './chain.js';
import { type ModelOptions, modelOf } from './model.js';
import { numberBetween } from './number.js';
import { offering } from './offered.js';

/** What a sheet is drawn from, besides its seed. */
export interface SheetChoice extends Partial<ModelOptions> {
  readonly strategy?: Strategy | undefined;
  readonly exercises?: readonly ExerciseName[] | undefined;
  readonly count?: number | undefined;
  readonly difficulty?: Difficulty | undefined;
  readonly salt?: string | undefined;
  readonly points?: readonly number[] | undefined;
  readonly partial?: true | undefined;
  readonly roster?: string | undefined;
  readonly variants?: number | undefined;
  readonly title?: string | undefined;
  readonly language?: keyof typeof LANGUAGES | undefined;
  readonly firstProcess?: number | undefined;
  readonly edition?: number | undefined;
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
    new Option(
      '--points <numbers>',
      'for each exercise, as in 3,2,2.5, or for all (default: 1)',
    ).argParser(pointsOf) as Option,
    new Option('--partial', 'each right link or line earns its share of the points'),
    new Option('--roster <file>', 'the students, as CSV; each has a sheet of their own'),
    new Option(
      '--variants <count>',
      'only this many different sheets, given out in turn',
    ).argParser(numberBetween(1, MOST_STUDENTS)) as Option,
    new Option('--title <text>', 'the title of the sheet and of the feedback'),
    new Option('--language <code>', 'the language for students (default: en)').choices(
      Object.keys(LANGUAGES),
    ) as Option,
    new Option(
      '--edition <number>',
      '1 for a sheet that has no forms for its short answers',
    ).argParser(numberBetween(1, EDITION)) as Option,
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

function pointsOf(listed: string): readonly number[] {
  const all = listed.split(',');
  if (all.every((it) => /^\d{1,4}(?:\.\d\d?)?$/.test(it))) return all.map(Number);
  throw new InvalidArgumentError('It must be numbers below 10000, as in 3,2,2.5.');
}

/** The most exercises on all sheets of a class together. */
const MOST_EXERCISES = 20_000;

/** The sheet with this number, and its variants. @throws Refusal */
export function sheetsFor(
  context: Context,
  seed: number,
  options: SheetChoice,
  roster: Roster | undefined,
): Promise<SheetVariants> {
  const chain = chainOf(options);
  const first = firstSheet(chain, seed, options);
  const total = roster?.variants ?? options.variants ?? 1;
  if (total > 1 && options.edition === 1)
    throw usageError('edition 1 has no variants', 'add --variants 1');
  if (Math.max(total, roster?.students.length ?? 0) * first.names.length > MOST_EXERCISES)
    throw usageError(`a class has at most ${MOST_EXERCISES} exercises on all of its sheets`);
  const task = { doing: 'made', unit: 'sheets', total };
  return perform(context, task, variantsOf(chain, first, total, options));
}

function chainOf({
  strategy = 'textbook',
  processes = 4,
  faulty = 1,
  ...others
}: SheetChoice): Chain {
  const model = modelOf({ ...others, processes, faulty });
  const chain = chainFor(strategy, model);
  const links = length(chain.derivation);
  if (model.rounds === 0 || links < FEWEST_LINKS)
    throw usageError(
      `a chain of ${links} links in ${model.rounds} rounds is too short for exercises`,
      'take -n 3 -f 1, or more',
    );
  return chain;
}

function firstSheet(chain: Chain, seed: number, options: SheetChoice): Worksheet {
  const { exercises = USUAL, count, points = [1], language = 'en' } = options;
  const names = repeated(exercises, count);
  if (![1, exercises.length, names.length].includes(points.length))
    throw usageError(`--points has ${points.length} numbers, but needs 1 or ${names.length}`);
  const sheet = worksheet(chain, seed, { ...options, names, texts: LANGUAGES[language] });
  const missing = names.find((name) => !sheet.names.includes(name));
  if (missing !== undefined)
    throw usageError(
      `this chain has no place for the exercise ${missing}`,
      'take another --strategy or --seed, or other --exercises',
    );
  return sheet;
}

/** As many names as asked for; the list begins again at its end. */
function repeated(names: readonly ExerciseName[], count = names.length): readonly ExerciseName[] {
  return Array.from({ length: count }, (_, i) => names[i % names.length]!);
}
