import type { Strategy } from '../../../similarity/generate/strategy.js';
import { MAX_STUDENTS } from '../class/table.js';
import { LATEST_EDITION } from '../editions.js';
import { DIFFICULTIES, type Difficulty } from '../exercise.js';
import { EXERCISE_NAMES, SHEET_LIMITS } from '../exercise-types.js';
import { LANGUAGES } from '../texts/languages.js';

/** The field `worksheet` of an assignment file. Each field has the name of its option. */
export interface SavedSheet {
  readonly seed: number;
  readonly salt?: string;
  readonly edition: number;
  readonly processes: number;
  readonly faulty: number;
  readonly rounds?: number;
  readonly strategy?: Strategy;
  readonly difficulty?: Difficulty;
  readonly first?: number;
  readonly firstProcess?: number;
  /** Only the option can be false. The file then has no such field. */
  readonly partial?: boolean | undefined;
  readonly variants?: number;
  /** The path of the roster, relative to the assignment file. */
  readonly roster?: string;
  readonly language?: keyof typeof LANGUAGES;
  readonly answers?: 'files' | 'paper';
  readonly paper?: 'a4' | 'letter';
  readonly course?: string;
  readonly date?: string;
  readonly processNames?: readonly string[];
  readonly valueNames?: readonly string[];
}

/** The same fields as options, any of which may be missing. */
export type SheetFields = { readonly [Field in keyof SavedSheet]?: SavedSheet[Field] | undefined };

const TEXT = { type: 'string' };
const NON_EMPTY_TEXT = { type: 'string', minLength: 1 };

/** The fields that determine the exercises and their grading. No option may override them. */
const FIXED_FIELDS = {
  seed: { type: 'integer', minimum: 0 },
  salt: NON_EMPTY_TEXT,
  edition: between(1, LATEST_EDITION),
  processes: between(1, SHEET_LIMITS.processes),
  faulty: { type: 'integer', minimum: 0 },
  rounds: between(0, SHEET_LIMITS.rounds),
  strategy: { enum: ['textbook', 'short'] },
  difficulty: { enum: DIFFICULTIES },
  first: between(0, 1),
  firstProcess: between(0, 1),
  partial: { const: true },
  variants: between(1, MAX_STUDENTS),
};

const ALL_FIELDS: Readonly<Record<keyof SavedSheet, object>> = {
  ...FIXED_FIELDS,
  roster: NON_EMPTY_TEXT,
  language: { enum: Object.keys(LANGUAGES) },
  answers: { enum: ['files', 'paper'] },
  paper: { enum: ['a4', 'letter'] },
  course: TEXT,
  date: TEXT,
  processNames: listOf(TEXT),
  valueNames: listOf(TEXT),
};

export const POINTS = { type: 'number', minimum: 0, exclusiveMaximum: 10_000 } as const;

const EXAM_PATH = {
  ...NON_EMPTY_TEXT,
  description: 'The output that is printed in the format "exam", relative to this file.',
};

const ONLY_VERSION_1 = { description: 'Only in version 1. Version 2 has this in "parts".' };

const VERSION_1_FIELDS = {
  exercises: { ...listOf({ enum: EXERCISE_NAMES }), ...ONLY_VERSION_1 },
  count: { ...between(1, SHEET_LIMITS.exercises), ...ONLY_VERSION_1 },
  points: { ...listOf(POINTS), ...ONLY_VERSION_1 },
};

/** The options that become entries of `parts`. */
export const EXERCISE_OPTIONS: readonly string[] = Object.keys(VERSION_1_FIELDS);
export const FIXED_OPTIONS: readonly string[] = [...Object.keys(FIXED_FIELDS), ...EXERCISE_OPTIONS];
export const SAVED_OPTIONS = Object.keys(ALL_FIELDS) as readonly (keyof SavedSheet)[];

export const savedSheetSchema = {
  type: 'object',
  description:
    'The options of "sameview worksheet", which writes this field. Keep it ' +
    'from students, because it is enough to print the solution.',
  properties: { ...ALL_FIELDS, exam: EXAM_PATH, ...VERSION_1_FIELDS },
  required: ['seed', 'edition', 'processes', 'faulty'],
  additionalProperties: false,
} as const;

export function between(minimum: number, maximum: number): object {
  return { type: 'integer', minimum, maximum };
}

function listOf(items: object): object {
  return { type: 'array', items, minItems: 1 };
}
