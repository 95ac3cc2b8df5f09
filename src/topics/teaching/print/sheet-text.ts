import { itemAt } from '../../../support/collections/item-at.js';
import { visible } from '../../../support/text/escape.js';
import { DEFAULT_NAMES, type Names, processName } from '../../../support/text/names.js';
import { DEFAULT_EDITION } from '../editions.js';
import { choiceWord, type Exercise, firstInAnswers, formCode, lineLabel } from '../exercise.js';
import { LEGACY_GENERATORS } from '../exercise-types.js';
import { sumOf } from '../points.js';
import { type Prose, prose, worded } from '../prose.js';
import { isGenerated, isNamedPart, modelOfTask, type SheetTask } from '../tasks/task-list.js';
import type { Worksheet } from '../worksheet.js';
import { coversSubject, preface } from './preface.js';
import {
  checkedRequirements,
  commandLines,
  type PrintedCommand,
  selfCheckCommand,
  UNCHECKED,
} from './self-check.js';
import type { SheetStyle } from './sheet-style.js';

/** The format-independent header, preface and footer of a worksheet. */
interface SheetFrame {
  readonly title: string;
  /** Course, date, points and variant. */
  readonly facts: string;
  /** The student's name and number. A field without a value is printed as a blank line. */
  readonly fields: readonly (readonly [name: string, value: string | undefined])[];
  readonly preface: readonly Prose[];
  /** Follows the preface on a printed page, if a command there needs several lines. */
  readonly continuationNote: Prose;
  readonly foot: string;
  /** Whether every page has the name and the footer, because the pages are handed in. */
  readonly isOnEachPage: boolean;
}

export function frameOf(sheet: Worksheet, style: SheetStyle): SheetFrame {
  const { texts, student, variant } = sheet;
  const { tasks, generator } = sheet.list;
  const { isSolved, course, date, hidesSeed } = style;
  const { head } = texts;
  const total = sumOf(tasks.map(({ points }) => points));
  const facts = [course, date, texts.points(total), variant && head.variant(variant)];
  const fields = [
    [head.name, student?.name],
    [head.number, student?.number],
  ] as const;
  const footer = [
    !hidesSeed && `${head.sheet(generator.seed)}.`,
    namesEdition(sheet, style) && head.edition(generator.edition),
  ];
  const asksForFiles = !isSolved && style.answers !== 'paper';
  const hasLongCommand = tasks.some((_, i) => commandLines(commandOf(sheet, i)).length > 1);
  return {
    title: isSolved ? head.solutions(sheetTitle(sheet)) : sheetTitle(sheet),
    facts: facts.filter(Boolean).join(' · '),
    fields: fields.filter(([, value]) => !isSolved || value !== undefined),
    preface: [...preface(sheet, tasks, style), ...(asksForFiles ? submissionNotes(sheet) : [])],
    continuationNote: asksForFiles && hasLongCommand ? prose(texts.selfCheck.continuation) : [],
    isOnEachPage: style.answers === 'paper',
    foot: footer.filter(Boolean).join(' '),
  };
}

/** Says how to name the submission, and what the printed commands cannot check. */
function submissionNotes(sheet: Worksheet): readonly Prose[] {
  const { exercises, texts } = sheet;
  const words = texts.selfCheck;
  const hasFiles = exercises.some((exercise) => hasForm(exercise, sheet) || exercise.handIn);
  const checked = exercises.map(checkedRequirements);

  const limits = UNCHECKED.flatMap((key) => {
    const numbers = checked.flatMap((requirements, i) => (requirements?.[key] ? `${i + 1}` : []));
    return numbers.length > 0 ? `${words.unchecked[key]} (${words.where(numbers)})` : [];
  });
  const aboutCommands = [words.direction, ...(limits.length > 0 ? [words.limits(limits)] : [])];
  return [
    ...(hasFiles ? [prose(folderNote(sheet))] : []),
    ...(checked.some(Boolean) ? [prose(aboutCommands.join(' '))] : []),
  ];
}

/** Asks for a folder name by which `grade` can identify the student. */
function folderNote({ texts, student, hasNamesake }: Worksheet): string {
  const identifier = student?.number ?? student?.logins?.[0];
  return hasNamesake && identifier ? texts.handIn.namesakeFolder(identifier) : texts.handIn.folder;
}

/** The command that checks the answer to the task with this index. It is empty if there is none. */
export function commandOf(sheet: Worksheet, index: number): PrintedCommand {
  const { name } = itemAt(sheet.list.tasks, index);
  const requirements = checkedRequirements(itemAt(sheet.exercises, index));
  return requirements ? selfCheckCommand(`${name}.chain`, requirements, sheet.firstInChains) : [];
}

/** The footer names the edition if `grade` must be told, or if edition 1 has other exercises. */
function namesEdition({ list }: Worksheet, { answers, hasAssignmentFile }: SheetStyle): boolean {
  if (hasAssignmentFile) return false;

  const { edition } = list.generator;
  const generated = list.tasks.filter(isGenerated);
  const isRevised = edition > 1 && generated.some(({ type }) => type in LEGACY_GENERATORS);
  return generated.length > 0 && (answers === 'paper' || edition > DEFAULT_EDITION || isRevised);
}

/**
 * The given title, or else the subject if there is only one, or else a generic title. Adding a part
 * does not change it, because it also selects the column in a Canvas gradebook.
 */
export function sheetTitle({ list: { title, tasks }, texts }: Worksheet): string {
  const exercises = tasks.filter((task) => !isNamedPart(task));
  const [first, ...others] = Object.entries(texts.subjects).filter(([subject]) =>
    coversSubject(exercises, subject),
  );
  return title ?? (first && others.length === 0 ? first[1] : texts.head.title);
}

/** Whether the answer is submitted as a file. Edition 1 leaves short answers on paper. */
export function hasForm({ chain, questions }: Exercise, { list }: Worksheet): boolean {
  return chain !== undefined || (questions.length > 0 && list.generator.rules.hasForms);
}

/** Explains what processes are called in answer files, if the text calls them something else. */
export function namesInFiles(
  task: SheetTask,
  { texts, firstInChains }: Worksheet,
  names: Names,
): readonly string[] {
  const n = modelOfTask(task)?.n ?? 0;
  const all = (it: Names) => Array.from({ length: n }, (_, p) => processName(it, p));
  const [shown, typed] = [all(names), all({ first: firstInChains })];
  return shown.some((name, p) => name !== typed[p]) ? [texts.handIn.names(shown, typed)] : [];
}

/** The forms for all exercises on a worksheet, as one text to fill in. */
export function wholeForm(sheet: Worksheet, style: SheetStyle): string {
  const { exercises, student } = sheet;
  const title = [frameOf(sheet, style).title, student?.name].filter(Boolean).join(': ');
  const forms = exercises.flatMap((it, i) =>
    hasForm(it, sheet)
      ? [`# ${sheet.list.tasks[i]!.name}: ${it.title}\n${answerForm(it, i + 1, sheet, style)}`]
      : [],
  );
  return [`# (${visible(title)})\n`, ...forms].join('\n');
}

/** What students fill in for exercise `number`: its chain, or a line for each question. */
export function answerForm(
  { chain, questions, given }: Exercise,
  number: number,
  { texts, firstInChains }: Worksheet,
  { isSolved, naming = DEFAULT_NAMES }: SheetStyle,
): string {
  if (chain) return isSolved ? chain.solution : chain.form;
  const first = firstInAnswers(naming, firstInChains);
  const lines = questions.map(({ text, answers, needsAll }, i) => {
    const right = (needsAll ? answers : answers.slice(0, 1)).map((it) =>
      choiceWord(it, texts, first),
    );
    const line = `${lineLabel(number, i)}: ${isSolved ? right.join(', ') : '?'}`;
    return `${line.padEnd(20)} # ${worded(text, { first }).replace(/:$/, '')}\n`;
  });
  return `${number} code: ${formCode(given, first)}\n${lines.join('')}`;
}
