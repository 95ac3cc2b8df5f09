import type { Picture } from '../../../draw/model/picture.js';
import { sumOf } from '../points.js';
import type { Prose } from '../prose.js';
import type { Worksheet } from '../worksheet.js';
import { commonScale, type ScaledFigure, sheetFigure, TEXT_WIDTH } from './sheet-figure.js';
import { frameOf, partsOf, type SheetPart, type SheetStyle } from './sheet-text.js';

/*
 * Page layout for LaTeX and HTML. Lengths are in pixels at 96 dpi. Text heights are estimates that
 * are slightly too large for both formats, so a page that is planned here also fits in print.
 */

/** An exercise as printed. One that is too long for a page is printed as several sections. */
export interface PrintedSection extends Omit<SheetPart, 'picture'> {
  readonly figure: ScaledFigure | undefined;
}

/** The height of the text area in millimetres. */
export const TEXT_HEIGHT = { a4: 261, letter: 243 } as const;

/** The distance between two lines to write on. */
export const RULED_LINE = 30;

const HEIGHT = { title: 100, heading: 42, line: 18, gap: 8, row: 25, code: 16, foot: 28 } as const;
const CHARACTERS_PER_LINE = 110;

/** The maximum number of lines to write on that fill the rest of a page. */
const MAX_LINES = 14;

/**
 * Distributes the exercises over pages. Each page takes as many as fit, and the remaining space
 * goes to lines to write on.
 */
export function pagesOf(sheet: Worksheet, style: SheetStyle): readonly PrintedSection[][] {
  const height = (TEXT_HEIGHT[style.paper] * 96) / 25.4 - HEIGHT.foot;
  const header = HEIGHT.title + sumOf(frameOf(sheet, style).preface.map(proseHeight));
  const parts = partsOf(sheet, style);
  const sectionsAt = (scale: number): readonly Section[] => {
    const draw = (picture: Picture) => sheetFigure(picture, sheet.texts, scale);
    return parts.flatMap((it, i) => sectionsOf(it, draw, i ? height : height - header, height));
  };
  const largest = commonScale(parts.flatMap((it) => it.picture ?? []));
  let sections = sectionsAt(largest);
  // Smaller figures are better than an exercise that continues on another page.
  for (const scale of largest > 1 ? [(largest + 1) / 2, 1] : []) {
    if (sections.length === parts.length) break;
    const smaller = sectionsAt(scale);
    if (smaller.length < sections.length) sections = smaller;
  }
  const pages = [{ sections: [] as Section[], free: height - header }];
  for (const section of sections) {
    if (section.height > pages.at(-1)!.free) pages.push({ sections: [], free: height });
    pages.at(-1)!.sections.push(section);
    pages.at(-1)!.free -= section.height;
  }
  return pages.map((it) => fillPage(it.sections, it.free, style));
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
function sectionsOf(
  whole: SheetPart,
  draw: (picture: Picture) => ScaledFigure,
  firstHeight: number,
  height: number,
): readonly Section[] {
  const diagrams = whole.picture?.cells.length ?? 1;
  for (let count = 1; ; count++) {
    const sections = Array.from({ length: count }, (_, i): Section => {
      const part = sectionPiece(whole, i, count);
      const drawn = part.picture && draw(part.picture);
      const figureHeight = drawn ? drawn.figure.height * drawn.scale : 0;
      return { ...part, figure: drawn, height: textHeight(part) + figureHeight };
    });
    const fits = sections.every((it, i) => !it.figure || it.height <= (i ? height : firstHeight));
    if (fits || count > diagrams) return sections;
  }
}

/** The first piece has the task and the last has the form. They share the diagrams. */
function sectionPiece(part: SheetPart, index: number, count: number): SheetPart {
  return {
    ...part,
    picture: part.picture && diagramShare(part.picture, index, count),
    ...(index > 0 && { heading: part.continued, task: [] }),
    ...(index < count - 1 && { table: [], lines: [], words: [], file: undefined, room: 0 }),
  };
}

/**
 * The diagrams for piece `index` of an exercise that is split into `count` pieces. A piece repeats
 * the execution before it, so that both ends of a link are on the same page. With more pieces than
 * diagrams, the last piece gets none.
 */
function diagramShare(picture: Picture, index: number, count: number): Picture | undefined {
  const { cells } = picture;
  if (index >= cells.length) return undefined;
  const start = (i: number) => Math.round((i * cells.length) / Math.min(count, cells.length));
  const from = start(index);
  const repeated = cells[from]!.relation ? [{ ...cells[from - 1]!, relation: undefined }] : [];
  return { ...picture, cells: [...repeated, ...cells.slice(from, start(index + 1))] };
}

/** Shares a page's free space among its sections, as lines to write on (`room`). */
function fillPage(sections: readonly Section[], free: number, style: SheetStyle): PrintedSection[] {
  const extra = style.isSolved ? 0 : Math.max(0, Math.floor(free / RULED_LINE / sections.length));
  return sections.map((it) => ({ ...it, room: Math.min(it.room + extra, MAX_LINES) }));
}

function textHeight({ task, picture, table, lines, words, file, room }: SheetPart): number {
  const fileLines = file === undefined ? 0 : file.trimEnd().split('\n').length + 1.4;
  return sumOf([
    HEIGHT.heading,
    proseHeight(task),
    picture ? HEIGHT.gap : 0,
    table.length && HEIGHT.row * table.length + HEIGHT.gap,
    RULED_LINE * (lines.length + room),
    proseHeight(words),
    HEIGHT.code * fileLines,
  ]);
}

/** Code is wider than words, and leaves a gap when it moves to the next line as a whole. */
function proseHeight(spans: Prose): number {
  const length = sumOf(spans.map(({ text, isCode }) => text.length * (isCode ? 1.5 : 1)));
  return length && HEIGHT.line * Math.ceil(length / CHARACTERS_PER_LINE) + HEIGHT.gap;
}
