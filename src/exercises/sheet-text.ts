import type { Picture } from '../draw/model/picture.js';
import { renameProcesses } from '../report/pictures/naming.js';
import { visible } from '../text/escape.js';
import { type Names, processName } from '../text/names.js';
import {
  allowsPartialCredit,
  answersOf,
  choiceWord,
  type Exercise,
  formCode,
  lineLabel,
  processChoices,
} from './exercise.js';
import { sumOf } from './points.js';
import { firstInAnswers, type Prose, prose } from './prose.js';
import type { PictureLabels } from './sheet-figure.js';
import type { SheetTexts } from './texts/en.js';
import { coversSubject, type ExerciseName, FIRST_EDITION, type Worksheet } from './worksheet.js';

/** How to print a worksheet. */
export interface SheetStyle {
  /** True to print the solutions, and false for the students' copy. */
  readonly isSolved: boolean;
  readonly paper: 'a4' | 'letter';
  /** Omits the seed, which (with the salt, if there is one) is enough to print the solution. */
  readonly hidesSeed?: boolean | undefined;
  readonly naming?: Names | undefined;
  readonly course?: string | undefined;
  readonly date?: string | undefined;
}

/** The format-independent header, preface and footer of a worksheet. */
interface SheetFrame {
  readonly title: string;
  /** Course, date, points and variant. */
  readonly facts: string;
  /** The student's name and number. A field without a value is printed as a blank line. */
  readonly fields: readonly (readonly [name: string, value: string | undefined])[];
  readonly preface: readonly Prose[];
  readonly foot: string;
}

export function frameOf(sheet: Worksheet, style: SheetStyle): SheetFrame {
  const { texts, student, variant, names, edition } = sheet;
  const { isSolved, course, date, hidesSeed } = style;
  const { head } = texts;
  const facts = [course, date, texts.points(sumOf(sheet.points)), variant && head.variant(variant)];
  const fields = [
    [head.name, student?.name],
    [head.number, student?.number],
  ] as const;
  // The footer names the edition only if an exercise's generator was replaced after edition 1.
  const isRevised = edition > 1 && names.some((name) => name in FIRST_EDITION);
  const footer = [!hidesSeed && `${head.sheet(sheet.seed)}.`, isRevised && head.edition(edition)];
  return {
    title: isSolved ? head.solutions(sheetTitle(sheet)) : sheetTitle(sheet),
    facts: facts.filter(Boolean).join(' · '),
    fields: fields.filter(([, value]) => !isSolved || value !== undefined),
    preface: preface(sheet, names, style),
    foot: footer.filter(Boolean).join(' '),
  };
}

/** The given title, or else the subject if there is only one, or else a generic title. */
export function sheetTitle({ title, names, texts }: Worksheet): string {
  const [first, ...others] = Object.entries(texts.subjects).filter(([it]) =>
    coversSubject(names, it),
  );
  return title ?? (first && others.length === 0 ? first[1] : texts.head.title);
}

/** The definitions that a reader of these exercises needs. */
export function preface(
  { model, texts }: Worksheet,
  names: readonly ExerciseName[],
  { naming }: SheetStyle,
): readonly Prose[] {
  const words = texts.preface;
  const exercisesUsingModel = names.flatMap((name, i) =>
    coversSubject([name], 'chain', 'views') ? `${i + 1}` : [],
  );
  const scope =
    exercisesUsingModel.length < names.length ? `${words.scope(exercisesUsingModel)} ` : '';
  return [
    ...(exercisesUsingModel.length > 0 ? [scope + words.model(model)] : []),
    ...(coversSubject(names, 'chain') ? [words.similar, words.notation(model.n)] : []),
    ...(coversSubject(names, 'valence') ? [words.valence] : []),
  ].map((it) => prose(it, naming));
}

/** The names and labels used in a worksheet's diagrams. */
export function pictureLabels({ texts }: Worksheet, { naming }: SheetStyle): PictureLabels {
  return { naming: { ...naming, round: texts.round }, legend: texts.signs };
}

/** The format-independent content of one exercise. */
export interface SheetPart {
  readonly heading: string;
  /** The heading on later pages, if the exercise needs several. */
  readonly continued: string;
  /** Printed next to the heading: the student's name and the points. */
  readonly margin: string;
  readonly task: Prose;
  readonly picture: Picture | undefined;
  readonly table: readonly (readonly Prose[])[];
  /** Questions followed by space for an answer. */
  readonly lines: readonly Prose[];
  /** The number of blank lines to write on. */
  readonly room: number;
  /** The closing text: the solution, or how to submit an answer. */
  readonly words: Prose;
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
  const named = (text: string) => prose(text, style.naming);
  const isOnPaper = !hasForm(exercise, sheet);
  const heading = `${number}. ${exercise.title}`;
  const request = isOnPaper ? '' : submissionInstructions(exercise, number, sheet, style);
  return {
    heading,
    continued: texts.head.continued(heading),
    margin: [student?.name, texts.points(points[number - 1]!)].filter(Boolean).join(' · '),
    task: named(exercise.task),
    picture: exercise.picture?.(isSolved),
    table: tableOf(exercise),
    lines: isOnPaper && !isSolved ? exercise.questions.map(({ text }) => named(text)) : [],
    room: isSolved ? 0 : (exercise.room ?? 1),
    words: named(isSolved ? (exercise.answer ?? answersOf(exercise.questions, texts)) : request),
    file: isOnPaper ? undefined : answerForm(exercise, number, texts, style),
  };
}

export function tableOf({ table = [] }: Exercise): SheetPart['table'] {
  return table.map((cells) => cells.map((it) => prose(it)));
}

/** Explains how to submit an answer and how it is scored. */
function submissionInstructions(
  exercise: Exercise,
  number: number,
  sheet: Worksheet,
  style: SheetStyle,
): string {
  const words = sheet.texts.handIn;
  const { chain } = exercise;
  return [
    ...(sheet.isPartial && allowsPartialCredit(exercise)
      ? [chain ? words.eachLink : words.eachLine]
      : []),
    ...(chain || style.naming?.processes ? namesInFiles(sheet, style) : []),
    chain ? words.chain(`answer${number}.chain`) : words.lines(`answer${number}.txt`),
    ...(chain && !chain.isSolvedByCheck ? [words.check(`answer${number}.chain`)] : []),
  ].join(' ');
}

/** Whether the answer is submitted as a file. Edition 1 leaves short answers on paper. */
function hasForm({ chain }: Exercise, { edition }: Worksheet): boolean {
  return chain !== undefined || edition > 1;
}

/** Answer files always use p0, p1 …, so a worksheet with custom names explains the mapping. */
export function namesInFiles(
  { model, texts }: Worksheet,
  { naming = {} }: SheetStyle,
): readonly string[] {
  const names = processChoices(model.n);
  const isRenamed = names.some((name, p) => name !== processName(naming, p));
  return isRenamed ? [texts.handIn.names(names)] : [];
}

/** The forms for all exercises on a worksheet, as one text to fill in. */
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

/** What students fill in for exercise `number`: its chain, or a line for each question. */
function answerForm(
  { chain, questions, given }: Exercise,
  number: number,
  texts: SheetTexts,
  { isSolved, naming }: SheetStyle,
): string {
  if (chain) return isSolved ? chain.solution : chain.form;
  const first = firstInAnswers(naming);
  const lines = questions.map(({ text, answers, needsAll }, i) => {
    const right = (needsAll ? answers : answers.slice(0, 1)).map((it) =>
      choiceWord(it, texts, first),
    );
    const line = `${lineLabel(number, i)}: ${isSolved ? right.join(', ') : '?'}`;
    return `${line.padEnd(20)} # ${renameProcesses(text, { first }).replace(/:$/, '')}\n`;
  });
  return `${number} code: ${formCode(given, first)}\n${lines.join('')}`;
}
