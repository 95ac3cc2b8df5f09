import type { Names } from '../../../support/text/names.js';
import type { SheetPicture } from '../exercise.js';
import {
  allowsPartialCredit,
  answersOf,
  type Exercise,
  firstInAnswers,
  lineLabel,
  type PaperTask,
} from '../exercise.js';
import { type Prose, prose, typedProse, type Wording } from '../prose.js';
import type { SheetTask } from '../tasks/task-list.js';
import type { Worksheet } from '../worksheet.js';
import { cellsIn } from './alternative-text.js';
import { coversSubject, describedModel, hasSeveralSizes } from './preface.js';
import { readingExample } from './reading-example.js';
import { checkedRequirements, type PrintedCommand } from './self-check.js';
import type { SheetStyle } from './sheet-style.js';
import { answerForm, commandOf, hasForm, namesInFiles } from './sheet-text.js';

/** The names used in a worksheet's diagrams. */
function namesInDiagrams({ texts }: Worksheet, { naming }: SheetStyle): Names {
  return { ...naming, round: texts.round };
}

/** An exercise's picture, with a note on the messages that it leaves out. */
export function pictureOf(
  exercise: Exercise,
  sheet: Worksheet,
  style: SheetStyle,
): SheetPicture | undefined {
  const names = namesInDiagrams(sheet, style);
  const solution = style.isSolved ? exercise.solutionPicture?.(names) : undefined;
  const picture = solution ?? exercise.picture?.(style.isSolved, names);
  const isSparse = picture?.kind === 'chain-table' && picture.rows[0]!.cells[0]!.diagram.isSparse;
  return isSparse ? { ...picture, notes: [sheet.texts.diagram.undrawn] } : picture;
}

/** The format-independent content of one exercise, or of one of its lettered subtasks. */
export interface SheetBlock {
  /** Names the file of its picture. */
  readonly id: string;
  /** Empty in all but the first block of an exercise. */
  readonly heading: string;
  /** The heading on later pages, if the exercise needs several. */
  readonly continued: string;
  /** Printed next to the heading: the student's name and the points. */
  readonly margin: readonly string[];
  readonly task: Prose;
  readonly picture: SheetPicture | undefined;
  /** False if a legend elsewhere on the page is enough. */
  readonly needsLegend: boolean;
  readonly table: readonly (readonly Prose[])[];
  /** Questions followed by space for an answer. */
  readonly lines: readonly Prose[];
  /** The number of blank lines to write on. */
  readonly room: number;
  /** The lines of the closing text: the solution, or how to submit an answer. */
  readonly words: readonly Prose[];
  /** A file to copy. */
  readonly file: string | undefined;
  /** The command that checks that file. It is empty if there is none. */
  readonly command: PrintedCommand;
}

const EMPTY_BLOCK: SheetBlock = {
  id: 'example',
  heading: '',
  continued: '',
  margin: [],
  task: [],
  picture: undefined,
  needsLegend: true,
  table: [],
  lines: [],
  room: 0,
  words: [],
  file: undefined,
  command: [],
};

/**
 * Returns the blocks of each exercise, after the example that a worksheet for paper starts with.
 * @param inText the names outside diagrams and files, if the format must escape them
 */
export function blocksOf(
  sheet: Worksheet,
  style: SheetStyle,
  inText = style.naming,
): readonly (readonly SheetBlock[])[] {
  const { texts, student, list } = sheet;
  const isOnPaper = style.answers === 'paper';
  const names = namesInDiagrams(sheet, style);

  const exercises = list.tasks.map((task, i) => {
    const exercise = sheet.exercises[i]!;
    const heading = headingOf(sheet, i);
    const margin = [student?.name ?? '', texts.points(task.points)].filter(Boolean);

    const onPaper = isOnPaper ? exercise.onPaper?.({ isSolved: style.isSolved, names }) : undefined;
    const blocks =
      onPaper?.map((subtask) => paperBlock(subtask, style, inText)) ??
      withFileApart(blockOf(exercise, i + 1, sheet, style, inText), exercise);

    return blocks.map((block, k) => ({
      ...block,
      id: k === 0 ? `${i + 1}` : lineLabel(i + 1, k),
      heading: k === 0 ? heading : '',
      continued: texts.head.continued(heading),
      margin,
      task: k === 0 ? withOwnText(task, block.task) : block.task,
    }));
  });

  if (!isOnPaper || style.isSolved || !coversSubject(list.tasks, 'chain')) return exercises;

  const pictures = exercises.flat().flatMap(({ picture }) => picture ?? []);
  const hasSpare = pictures.flatMap(cellsIn).some(({ name }) => name === texts.paper.spare);
  return [[{ ...EMPTY_BLOCK, picture: readingExample(texts, names, { hasSpare }) }], ...exercises];
}

/** A part's solution may fill pages, so its file need not share one with the end of its figure. */
function withFileApart(block: SheetBlock, { solutionPicture }: Exercise): readonly SheetBlock[] {
  const { picture, words, file } = block;
  if (!solutionPicture || !picture || file === undefined) return [block];
  return [
    { ...block, words: [], file: undefined },
    { ...EMPTY_BLOCK, words, file },
  ];
}

/** A task's number and title, and its size if the preface does not give it. */
function headingOf({ list, exercises, texts }: Worksheet, index: number): string {
  const model = hasSeveralSizes(list.tasks) && describedModel(list.tasks[index]!);
  const size = model ? ` (${texts.head.size(model)})` : '';
  return `${index + 1}. ${exercises[index]!.title}${size}`;
}

/** Puts the instructor's text before the generated words. */
export function withOwnText({ text = '' }: SheetTask, generated: Prose): Prose {
  const own = typedProse(text);
  const space = own.length > 0 && generated.length > 0 ? prose(' ') : [];
  return [...own, ...space, ...generated];
}

/** Returns the block for one subtask of an exercise's paper version. */
function paperBlock(
  { task, picture, room = 0, key = [], solution }: PaperTask,
  { isSolved }: SheetStyle,
  inText: Names | undefined,
): SheetBlock {
  return {
    ...EMPTY_BLOCK,
    task: prose(task, inText),
    picture,
    // Only the key has marks, and only outside the cells for answers.
    needsLegend: isSolved && solution === undefined,
    ...(isSolved ? { words: linesOf(key, inText) } : { room }),
  };
}

function linesOf(lines: readonly Wording[], names: Names | undefined): readonly Prose[] {
  return lines.map((it) => prose(it, names)).filter((it) => it.length > 0);
}

/** Returns the single block of an exercise that is printed whole. `number` counts from 1. */
function blockOf(
  exercise: Exercise,
  number: number,
  sheet: Worksheet,
  style: SheetStyle,
  inText: Names | undefined,
): SheetBlock {
  const { isSolved } = style;
  const named = (text: Wording) => prose(text, inText);
  const task = sheet.list.tasks[number - 1]!;
  const request: Wording = (names) =>
    style.answers === 'paper' ? '' : submissionInstructions(exercise, task, sheet, names);

  const hasAnswerLines = style.answers === 'paper' || !hasForm(exercise, sheet);
  const hasFile = !hasAnswerLines && (!isSolved || isSolutionPrinted(exercise));
  const solution =
    style.answers === 'paper' ? (exercise.answer ?? '') : solutionOf(exercise, sheet);
  const picture = pictureOf(exercise, sheet, style);

  return {
    ...EMPTY_BLOCK,
    task: named(exercise.task),
    picture,
    table: tableOf(exercise),
    lines: hasAnswerLines ? questionLines(exercise, sheet, style).map(named) : [],
    room: isSolved || picture?.kind === 'chain-table' ? 0 : (exercise.room ?? 1),
    words: linesOf([isSolved ? solution : request], inText),
    file: hasFile ? answerForm(exercise, number, sheet, style) : undefined,
    command: hasFile && !isSolved ? commandOf(sheet, number - 1) : [],
  };
}

/**
 * Returns a line for each question. The key for paper has the same lines as the sheet, with every
 * right answer on them.
 */
function questionLines(
  { questions }: Exercise,
  sheet: Worksheet,
  style: SheetStyle,
): readonly Wording[] {
  if (!style.isSolved) return questions.map((it) => it.text);
  const answered = style.answers === 'paper' ? questions : [];
  return answered.map((it) => solutionOf({ questions: [it] }, sheet));
}

/** The solution in words. */
export function solutionOf(
  { answer, questions }: Pick<Exercise, 'answer' | 'questions'>,
  sheet: Worksheet,
): Wording {
  const { texts, firstInChains } = sheet;
  return answer ?? ((it) => answersOf(questions, texts, it, firstInAnswers(it, firstInChains)));
}

export function isSolutionPrinted({ chain }: Exercise): boolean {
  return chain?.isSolutionPrinted?.() ?? true;
}

export function tableOf({ table = [] }: Exercise): SheetBlock['table'] {
  return table.map((cells) => cells.map((it) => prose(it)));
}

/** Explains how to submit an answer and how it is scored. */
function submissionInstructions(
  exercise: Exercise,
  task: SheetTask,
  sheet: Worksheet,
  names: Names,
): string {
  const words = sheet.texts.handIn;
  const { chain, handIn } = exercise;
  if (!hasForm(exercise, sheet)) return handIn ?? '';

  return [
    ...(sheet.list.isPartial && allowsPartialCredit(exercise)
      ? [chain ? words.eachLink : words.eachLine]
      : []),
    ...(chain || names.processes ? namesInFiles(task, sheet, names) : []),
    chain ? words.chain(`${task.name}.chain`) : words.lines(`${task.name}.txt`),
    ...(allowsMoreLines(exercise) ? [words.anyLength] : []),
    ...(checkedRequirements(exercise) ? [words.check] : []),
    ...(handIn ? [handIn] : []),
  ].join(' ');
}

/** Whether a right answer may have more links than the form has lines for. */
function allowsMoreLines({ chain }: Exercise): boolean {
  if (chain === undefined) return false;
  const formLinks = chain.form.match(/^~/gm)?.length ?? 0;
  return (chain.requirements.mostLinks ?? Infinity) > formLinks;
}
