import { visible } from '../../../support/text/escape.js';
import { DEFAULT_NAMES, type Names, processName, valueName } from '../../../support/text/names.js';
import { choiceWord, type Exercise, firstInAnswers, formCode, lineLabel } from '../exercise.js';
import { sumOf } from '../points.js';
import { type Prose, prose, type Wording, worded } from '../prose.js';
import {
  coversSubject,
  DEFAULT_EDITION,
  type ExerciseName,
  FIRST_EDITION,
  type Worksheet,
} from '../worksheet.js';

/** How to print a worksheet. */
export interface SheetStyle {
  /** True to print the solutions, and false for the students' copy. */
  readonly isSolved: boolean;
  /** Where students answer. The default is files. */
  readonly answers?: 'files' | 'paper' | undefined;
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
  /** Whether every page has the name and the footer, because the pages are handed in. */
  readonly isOnEachPage: boolean;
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
  // The footer names the edition if `grade` must be told, or if edition 1 has other exercises.
  const isRevised =
    style.answers === 'paper' ||
    edition > DEFAULT_EDITION ||
    (edition > 1 && names.some((name) => name in FIRST_EDITION));
  const footer = [!hidesSeed && `${head.sheet(sheet.seed)}.`, isRevised && head.edition(edition)];
  return {
    title: isSolved ? head.solutions(sheetTitle(sheet)) : sheetTitle(sheet),
    facts: facts.filter(Boolean).join(' · '),
    fields: fields.filter(([, value]) => !isSolved || value !== undefined),
    preface: preface(sheet, names, style),
    isOnEachPage: style.answers === 'paper',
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
  { model, texts, firstInChains }: Worksheet,
  names: readonly ExerciseName[],
  { naming, answers, isSolved }: SheetStyle,
): readonly Prose[] {
  const words = texts.preface;
  const exercisesUsingModel = names.flatMap((name, i) =>
    coversSubject([name], 'chain', 'views') ? `${i + 1}` : [],
  );
  const scope =
    exercisesUsingModel.length < names.length ? `${words.scope(exercisesUsingModel)} ` : '';
  const processes = (it: Names) => [0, 1, 2].map((p) => processName(it, p));
  const values = (it: Names) => [0, 1].map((value) => valueName(it, value));
  const similar: Wording = (it) => words.similar(processName(it, 1));
  const notation: Wording = (it) =>
    words.notation(model.n, processes(it), processes({ first: firstInChains }));
  const valence: Wording = (it) => words.valence(processName(it, 0), values(it));
  const digits: Wording = (it) => words.digits(values(it));
  const onPaper = isSolved ? [texts.paper.marking] : [];
  const howToAnswer = answers === 'paper' ? onPaper : [notation];
  const typedSubjects = answers === 'paper' ? ['valence'] : ['chain', 'valence'];
  return [
    ...(exercisesUsingModel.length > 0 ? [scope + words.model(model)] : []),
    ...(coversSubject(names, 'chain') ? [similar, ...howToAnswer] : []),
    ...(coversSubject(names, 'valence') ? [valence] : []),
    ...(naming?.values && coversSubject(names, ...typedSubjects) ? [digits] : []),
  ].map((it) => prose(it, naming));
}

/** Whether the answer is submitted as a file. Edition 1 leaves short answers on paper. */
export function hasForm({ chain }: Exercise, { edition }: Worksheet): boolean {
  return chain !== undefined || edition > 1;
}

/** Explains what processes are called in answer files, if the text calls them something else. */
export function namesInFiles(
  { model, texts, firstInChains }: Worksheet,
  names: Names,
): readonly string[] {
  const all = (it: Names) => Array.from({ length: model.n }, (_, p) => processName(it, p));
  const [shown, typed] = [all(names), all({ first: firstInChains })];
  return shown.some((name, p) => name !== typed[p]) ? [texts.handIn.names(shown, typed)] : [];
}

/** The forms for all exercises on a worksheet, as one text to fill in. */
export function wholeForm(sheet: Worksheet, style: SheetStyle): string {
  const { exercises, student } = sheet;
  const title = [frameOf(sheet, style).title, student?.name].filter(Boolean).join(': ');
  const forms = exercises.flatMap((it, i) =>
    hasForm(it, sheet)
      ? [`# answer${i + 1}: ${it.title}\n${answerForm(it, i + 1, sheet, style)}`]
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
