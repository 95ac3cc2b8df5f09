import type { Picture } from '../draw/picture.js';
import { processName } from '../present/pictures/naming.js';
import { visible } from '../words/visible.js';
import { answerForm } from './answer-form.js';
import { type Exercise, isDivisible } from './exercise.js';
import { frameOf, type SheetStyle, withNames } from './sheet-text.js';
import type { Worksheet } from './worksheet.js';

/** One exercise as it stands on a sheet, whatever the format. */
export interface SheetPart {
  readonly heading: string;
  /** Beside the heading: the points, and whose page this is. */
  readonly margin: string;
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
  exercise: Exercise,
  number: number,
  sheet: Worksheet,
  style: SheetStyle,
): SheetPart {
  const { texts, points, student } = sheet;
  const { isSolved } = style;
  const named = withNames(style);
  const isOnPaper = !hasForm(exercise, sheet);
  const lines = [
    ...(isOnPaper ? exercise.questions.map(({ text }) => named(text)) : []),
    ...Array.from({ length: exercise.room ?? 0 }, () => ''),
  ];
  return {
    heading: `${number}. ${exercise.title}`,
    margin: [student?.name, texts.points(points[number - 1]!)].filter(Boolean).join(' · '),
    task: named(exercise.task),
    picture: isSolved ? exercise.solved : exercise.asked,
    table: exercise.table ?? [],
    lines: isSolved ? [] : lines,
    words: isSolved
      ? named(exercise.answer)
      : isOnPaper
        ? ''
        : handIn(exercise, number, sheet, style),
    file: isOnPaper ? undefined : answerForm(exercise, number, texts, style),
  };
}

/** How to hand in an answer, and what it earns. */
function handIn(exercise: Exercise, number: number, sheet: Worksheet, style: SheetStyle): string {
  const words = sheet.texts.handIn;
  const { chain } = exercise;
  return [
    ...(sheet.isPartial && isDivisible(exercise) ? [chain ? words.eachLink : words.eachLine] : []),
    ...(chain || style.naming?.processes ? namesInFiles(sheet, style) : []),
    chain ? words.chain(`answer${number}.chain`) : words.lines(`answer${number}.txt`),
  ].join(' ');
}

function hasForm({ chain }: Exercise, { edition }: Worksheet): boolean {
  return chain !== undefined || edition > 1;
}

/** Files keep the notation, so a sheet with other names says who is who. */
export function namesInFiles(
  { model, texts }: Worksheet,
  { naming = {} }: SheetStyle,
): readonly string[] {
  const names = Array.from({ length: model.n }, (_, p) => processName(naming, p));
  return names.every((name, p) => name === `p${p}`) ? [] : [texts.handIn.names(names)];
}

/** The forms of all exercises of a sheet, as one text to fill in. */
export function wholeForm(sheet: Worksheet, style: SheetStyle): string {
  const { texts, exercises, student } = sheet;
  const title = [frameOf(sheet, style).title, student?.name].filter(Boolean).join(': ');
  const forms = exercises.flatMap((it, i) =>
    hasForm(it, sheet)
      ? [`# answer${i + 1}: ${it.title}\n${answerForm(it, i + 1, texts, style)}`]
      : [],
  );
  return [`# (${visible(title)})\n`, ...forms].join('\n');
}
