import type { Picture } from '../draw/picture.js';
import { type Exercise, renameExercise } from './exercise.js';
import { instructions, type SheetStyle } from './sheet-text.js';
import type { Worksheet } from './worksheet.js';

/** One exercise as it stands on a sheet, whatever the format. */
export interface SheetPart {
  readonly heading: string;
  readonly task: string;
  readonly picture: Picture | undefined;
  readonly table: readonly (readonly string[])[];
  /** Questions with space for an answer behind them. */
  readonly lines: readonly string[];
  /** What stands below: the solution in words, or how to hand in an answer. */
  readonly words: string;
  /** A file to copy. */
  readonly file: string | undefined;
}

export function partsOf(sheet: Worksheet, style: SheetStyle): readonly SheetPart[] {
  return sheet.exercises.map((exercise, i) => partOf(exercise, i + 1, sheet, style));
}

function partOf(
  original: Exercise,
  number: number,
  { model }: Worksheet,
  { isSolved, naming }: SheetStyle,
): SheetPart {
  const exercise = renameExercise(original, naming);
  const { chain } = exercise;
  const emptyLines = Array.from({ length: exercise.room ?? 0 }, () => '');
  const isOnPaper = chain === undefined && !isSolved;
  const handIn = chain === undefined ? '' : instructions(number, naming, model.n);
  return {
    heading: `${number}. ${exercise.title}`,
    task: exercise.task,
    picture: isSolved ? exercise.solved : exercise.asked,
    table: exercise.table ?? [],
    lines: isOnPaper ? [...exercise.questions.map(({ text }) => text), ...emptyLines] : [],
    words: isSolved ? exercise.answer : handIn,
    file: isSolved ? chain?.solution : chain?.form,
  };
}
