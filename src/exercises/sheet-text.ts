import { type Naming, renameProcesses } from '../present/pictures/naming.js';
import type { Rendering } from '../present/pictures/render.js';
import { sumOf } from './points.js';
import { type ExerciseName, FIRST_EDITION, isAbout, type Worksheet } from './worksheet.js';

/** How to print a worksheet. */
export interface SheetStyle {
  readonly isSolved: boolean;
  readonly paper: 'a4' | 'letter';
  /** The seed, with the salt if there is one, is enough to print the solution. */
  readonly hidesSeed?: boolean | undefined;
  readonly naming?: Naming | undefined;
  readonly course?: string | undefined;
  readonly date?: string | undefined;
}

/** What stands around the exercises, whatever the format. */
interface SheetFrame {
  readonly title: string;
  /** Course, date, points and variant. */
  readonly facts: string;
  /** Name and number of the student. Without a value there is a line to write on. */
  readonly fields: readonly (readonly [name: string, value: string | undefined])[];
  readonly preface: readonly string[];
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
  const isRevised = edition > 1 && names.some((name) => name in FIRST_EDITION);
  const foot = [!hidesSeed && `${head.sheet(sheet.seed)}.`, isRevised && head.edition(edition)];
  return {
    title: isSolved ? head.solutions(sheetTitle(sheet)) : sheetTitle(sheet),
    facts: facts.filter(Boolean).join(' · '),
    fields: fields.filter(([, value]) => !isSolved || value !== undefined),
    preface: preface(sheet, names, style),
    foot: foot.filter(Boolean).join(' '),
  };
}

export function sheetTitle({ title, names, texts }: Worksheet): string {
  const [first, ...others] = Object.entries(texts.subjects).filter(([it]) => isAbout(names, it));
  return title ?? (first && others.length === 0 ? first[1] : texts.head.title);
}

/** The definitions that a reader of these exercises needs. */
export function preface(
  { model, texts }: Worksheet,
  names: readonly ExerciseName[],
  style: SheetStyle,
): readonly string[] {
  const words = texts.preface;
  const hasRounds = isAbout(names, 'chain', 'views');
  return [
    ...(hasRounds ? [words.model(model)] : []),
    ...(isAbout(names, 'chain') ? [withNames(style)(words.similar), words.notation(model.n)] : []),
  ];
}

/** Gives the processes in a text the names that they have on the sheet. */
export function withNames({ naming }: SheetStyle): (text: string) => string {
  return (text) => (naming ? renameProcesses(text, naming) : text);
}

/** The names and words in the pictures of a sheet. */
export function pictureWords({ texts }: Worksheet, { naming }: SheetStyle): PictureWords {
  return { naming: { ...naming, round: texts.round }, legend: texts.signs };
}

export type PictureWords = Pick<Rendering, 'naming' | 'legend'>;
