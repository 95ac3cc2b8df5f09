import type { Picture } from '../draw/picture.js';
import type { Chain } from '../lower-bound/chain/chain.js';
import type { ChainDemands } from '../lower-bound/chain/demands.js';
import type { Random } from '../random.js';
import type { Disguise } from './disguise.js';
import type { Question } from './question.js';
import type { SheetTexts } from './texts/en.js';

/** How large the exercises are, and how much help they give. */
export const DIFFICULTIES = ['easy', 'medium', 'hard'] as const;
export type Difficulty = (typeof DIFFICULTIES)[number];

/** What an exercise is drawn from. */
export interface ExerciseSource {
  readonly chain: Chain;
  /**
   * The exercises of a sheet share it. An exercise that draws other numbers from it changes the
   * sheets that were handed out: see `FIRST_EDITION`.
   */
  readonly random: Random;
  readonly difficulty: Difficulty;
  readonly texts: SheetTexts;
  readonly disguise: Disguise;
}

/** Makes an exercise; undefined if the chain has no place for one of this kind. */
export type MakeExercise = (source: ExerciseSource) => Exercise | undefined;

/** A chain in its text format, to be filled in, and as `sameview check` accepts it. */
interface ChainForm {
  /** Question marks stand where something is to be found. */
  readonly form: string;
  readonly solution: string;
  /** What the task asks of an answer, as `grade` demands it. */
  readonly demands: ChainDemands;
  /** True if each link is the student's own work, and so can earn a share of the points. */
  readonly isDivisible?: boolean;
}

/** A task with its solution. Students hand in its `chain`, or else answers to its questions. */
export interface Exercise {
  /** What is given, in no language. Two exercises of one kind differ if this does. */
  readonly given: string;
  readonly title: string;
  readonly task: string;
  /** The task where only the questions can be answered; default: `task`. */
  readonly quizTask?: string | undefined;
  /** Pictures are getters: grading makes the sheets of a whole class, and draws none. */
  readonly asked?: Picture | undefined;
  readonly solved?: Picture | undefined;
  /** Rows of cells; the first row is the head. */
  readonly table?: readonly (readonly string[])[] | undefined;
  readonly questions: readonly Question[];
  readonly chain?: ChainForm | undefined;
  /** Empty lines to write on; default 0. */
  readonly room?: number | undefined;
  /** The solution in words. */
  readonly answer: string;
}

/** One of three sizes. */
export function sizeFor<T>(difficulty: Difficulty, sizes: readonly [T, T, T]): T {
  return sizes[DIFFICULTIES.indexOf(difficulty)]!;
}

/** True if an answer has several links or lines that can be right by themselves. */
export function isDivisible({ chain, questions }: Exercise): boolean {
  return chain ? chain.isDivisible === true : questions.length > 1;
}
