import { forCopier } from '../../../draw/layout/copier.js';
import type { PictureCell } from '../../../draw/model/picture.js';
import { isTable, type SheetPicture } from '../exercise.js';
import { sumOf } from '../points.js';
import type { Prose } from '../prose.js';
import type { Worksheet } from '../worksheet.js';
import { cellsIn } from './alternative-text.js';
import { commandLines } from './self-check.js';
import { blocksOf, type SheetBlock } from './sheet-blocks.js';
import { commonScale, type ScaledFigure, sheetFigure, TEXT_WIDTH } from './sheet-figure.js';
import type { SheetStyle } from './sheet-style.js';
import { frameOf } from './sheet-text.js';

/*
 * Page layout for LaTeX and HTML. Lengths are in pixels at 96 dpi. Text heights are estimates that
 * are slightly too large for both formats, so a page that is planned here also fits in print.
 */

/** An exercise as printed. One that is too long for a page is printed as several sections. */
export interface PrintedSection extends SheetBlock {
  readonly figure: ScaledFigure | undefined;
}

/** The height of the text area in millimetres. */
export const TEXT_HEIGHT = { a4: 261, letter: 243 } as const;

/** The distance between two lines to write on. */
export const RULED_LINE = 30;

const HEIGHT = { title: 70, heading: 42, line: 18, gap: 8, row: 25, code: 16, foot: 28 } as const;
/** Each page of a sheet for paper has one legend. */
const LEGEND_HEIGHT = 26;
const CHARACTERS_PER_LINE = 110;

/** The maximum number of lines to write on that fill the rest of a page. */
const MAX_LINES = 14;

/**
 * Distributes the exercises over pages. Each page takes as many as fit, and the remaining space
 * goes to lines to write on.
 */
export function pagesOf(sheet: Worksheet, style: SheetStyle): readonly PrintedSection[][] {
  const { preface, continuationNote, fields, isOnEachPage } = frameOf(sheet, style);
  const whole = (TEXT_HEIGHT[style.paper] * 96) / 25.4 - HEIGHT.foot;
  const nameLine = fields.length > 0 ? RULED_LINE : 0;
  const prefaceHeight = sumOf([...preface, continuationNote].map(proseHeight));
  const first = whole - HEIGHT.title - nameLine - prefaceHeight;
  const height = whole - (isOnEachPage ? nameLine + LEGEND_HEIGHT : 0);
  const exercises = blocksOf(sheet, style);
  const exercisesAt = (scale: number): readonly (readonly Section[])[] =>
    exercises.map((blocks, i) =>
      blocks.flatMap((block) => {
        const draw = (picture: SheetPicture) =>
          sheetFigure(picture, sheet.texts, scale, { hasLegend: block.needsLegend });
        return sectionsOf(block, draw, i > 0 || isOnEachPage ? height : first, height);
      }),
    );
  const largest = commonScale(exercises.flat().flatMap((it) => it.picture ?? []));
  let drawn = exercisesAt(largest);
  // Smaller figures are better than an exercise that continues on another page.
  for (const scale of largest > 1 ? [(largest + 1) / 2, 1] : []) {
    if (drawn.flat().length === exercises.flat().length) break;
    const smaller = exercisesAt(scale);
    if (smaller.flat().length < drawn.flat().length) drawn = smaller;
  }
  // On the students' first page, the example has the legend.
  const room = first - (isOnEachPage && style.isSolved ? LEGEND_HEIGHT : 0);
  const pages = paginate(drawn, room, height).map((it) => withLegend(fillPage(it), sheet));
  return style.answers === 'paper' ? pages.map((page) => page.map(sectionForCopier)) : pages;
}

function sectionForCopier(section: PrintedSection): PrintedSection {
  const scaled = section.figure;
  return { ...section, figure: scaled && { ...scaled, figure: forCopier(scaled.figure) } };
}

interface SheetPage {
  readonly sections: Section[];
  free: number;
}

/**
 * Distributes the exercises over pages. An exercise continues on another page only if it is taller
 * than one.
 */
function paginate(
  exercises: readonly (readonly Section[])[],
  first: number,
  height: number,
): readonly SheetPage[] {
  const pages: SheetPage[] = [{ sections: [], free: first }];
  const groups = exercises.flatMap((sections) => {
    const isUnbroken = heightOf(sections) <= height && sections.slice(1).every((it) => !it.heading);
    return isUnbroken ? [sections] : sections.map((it) => [withHeading(it)]);
  });
  for (const sections of groups) {
    if (heightOf(sections) > pages.at(-1)!.free) pages.push({ sections: [], free: height });
    pages.at(-1)!.sections.push(...sections);
    pages.at(-1)!.free -= heightOf(sections);
  }
  return pages;
}

function heightOf(sections: readonly Section[]): number {
  return sumOf(sections.map((it) => it.height));
}

function withHeading(section: Section): Section {
  const { heading, continued, height } = section;
  return heading ? section : { ...section, heading: continued, height: height + HEIGHT.heading };
}

/** Gives a page's first table a legend, unless another table has one. */
function withLegend(sections: PrintedSection[], { texts }: Worksheet): PrintedSection[] {
  const tables = sections.filter((it) => isTable(it.picture));
  if (tables.some((it) => it.needsLegend)) return sections;
  return sections.map((section) =>
    section === tables[0]
      ? { ...section, figure: sheetFigure(section.picture!, texts, 1) }
      : section,
  );
}

/** The font size in points at which no line of a form wraps, because that would break the file. */
export function codeSize(file: string): number {
  const maxLineLength = Math.max(...file.split('\n').map((it) => it.length));
  return Math.min(10, Math.floor((0.75 * (TEXT_WIDTH - 20)) / (0.61 * maxLineLength)));
}

interface Section extends PrintedSection {
  readonly height: number;
}

/** Splits an exercise into the fewest sections that each fit on a page. */
export function sectionsOf(
  whole: SheetBlock,
  draw: (picture: SheetPicture) => ScaledFigure,
  firstHeight: number,
  height: number,
): readonly Section[] {
  const diagrams = whole.picture ? partCount(whole.picture) : 1;
  for (let count = 1; ; count++) {
    const sections = Array.from({ length: count }, (_, i): Section => {
      const block = sectionContent(whole, i, count);
      const drawn = block.picture && draw(block.picture);
      const figureHeight = drawn ? drawn.figure.height * drawn.scale : 0;
      return { ...block, figure: drawn, height: textHeight(block) + figureHeight };
    });
    const fits = sections.every(
      (it, i) => !it.figure || withHeading(it).height <= (i ? height : firstHeight),
    );
    if (fits || count > diagrams) return sections;
  }
}

/** Counts the parts into which a picture can be split. A detour's rows belong together. */
function partCount(picture: SheetPicture): number {
  return picture.kind === 'detour' ? 1 : cellsIn(picture).length;
}

/** The first section has the task and the last has the form. They share the diagrams. */
function sectionContent(block: SheetBlock, index: number, count: number): SheetBlock {
  return {
    ...block,
    picture: block.picture && diagramShare(block.picture, index, count),
    ...(index > 0 && { heading: block.continued, task: [] }),
    ...(index < count - 1 && {
      table: [],
      lines: [],
      words: [],
      file: undefined,
      command: [],
      room: 0,
    }),
  };
}

/**
 * The diagrams for section `index` of an exercise that is split into `count` sections. A section
 * repeats the execution before it, so that both ends of a link are on the same page. With more
 * sections than diagrams, the last section gets none.
 */
function diagramShare(
  picture: SheetPicture,
  index: number,
  count: number,
): SheetPicture | undefined {
  const length = partCount(picture);
  if (index >= length) return undefined;
  if (length === 1 || picture.kind === 'detour') return picture;
  const start = (i: number) => Math.round((i * length) / Math.min(count, length));
  const [from, to] = [start(index), start(index + 1)];
  // Nobody should have to draw an execution twice.
  const repeatsCell = picture.kind !== 'chain-table' || !picture.rows[0]?.isQuestion;
  const shareOf = <Cell extends PictureCell>(cells: readonly Cell[]): readonly Cell[] => {
    const repeated =
      repeatsCell && cells[from]!.relation ? [{ ...cells[from - 1]!, ...UNLINKED }] : [];
    return [...repeated, ...cells.slice(from, to)];
  };
  if (picture.kind !== 'chain-table') return { ...picture, cells: shareOf(picture.cells) };
  // A worksheet's table has one row, or a row for each cell.
  const { rows } = picture;
  return {
    ...picture,
    rows: rows[1] ? rows.slice(from, to) : rows.map((it) => ({ ...it, cells: shareOf(it.cells) })),
  };
}

const UNLINKED = { relation: undefined, band: undefined, differ: [], same: [], isAnswer: false };

/** Shares a page's free space among the sections that have lines to write on. */
function fillPage({ sections, free }: SheetPage): PrintedSection[] {
  const extra = Math.max(0, Math.floor(free / RULED_LINE / sections.length));
  const filled = (room: number): number => Math.max(room, Math.min(room + extra, MAX_LINES));
  return sections.map((it) => ({ ...it, room: it.room && filled(it.room) }));
}

function textHeight({
  heading,
  task,
  picture,
  table,
  lines,
  words,
  file,
  command,
  room,
}: SheetBlock): number {
  const fileLines = file === undefined ? 0 : file.trimEnd().split('\n').length + 1.4;
  return sumOf([
    heading ? HEIGHT.heading : 0,
    proseHeight(task),
    picture ? HEIGHT.gap : 0,
    table.length && HEIGHT.row * table.length + HEIGHT.gap,
    RULED_LINE * (lines.length + room),
    sumOf(words.map((it, i) => proseHeight(it) - (i > 0 ? HEIGHT.gap : 0))),
    HEIGHT.code * fileLines,
    command.length && HEIGHT.code * commandLines(command).length + HEIGHT.gap,
  ]);
}

/** Code is wider than words, and leaves a gap when it moves to the next line as a whole. */
function proseHeight(spans: Prose): number {
  const length = sumOf(spans.map(({ text, isCode }) => text.length * (isCode ? 1.5 : 1)));
  return length && HEIGHT.line * Math.ceil(length / CHARACTERS_PER_LINE) + HEIGHT.gap;
}
