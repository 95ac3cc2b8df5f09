import stringWidth from 'fast-string-width';
import type { Row } from '../model/diagram.js';
import { type Diagram, rowName } from '../model/diagram.js';
import { type PictureCell, symbolOf } from '../model/picture.js';
import { Canvas } from '../render/canvas.js';
import { ASCII, type Glyphs, UNICODE } from '../render/glyphs.js';
import { type TextOptions, text, wordsOf, wrapped } from '../render/text.js';
import { TextDiagram } from '../render/text-diagram.js';
import { textLegend } from '../render/text-legend.js';
import {
  type ChainTable,
  columnCount,
  linesOfRow,
  markedWitness,
  openingOf,
  type TableLine,
  type TableWords,
} from './chain-table.js';

/** The widths, in columns of the terminal, that all cells share. */
interface TextGrid {
  readonly glyphs: Glyphs;
  readonly width: number;
  /** Whether each process takes one short line, which has no room for more than one message. */
  readonly isBrief: boolean;
  readonly value: number;
  readonly names: number;
  readonly left: number;
  readonly cell: number;
  readonly title: number;
  readonly pitch: number;
  readonly capacity: number;
}

/** Renders a chain's table as plain text, or its strip if two cells do not fit side by side. */
export function chainTableText(table: ChainTable, options: TextOptions): string {
  const { width = 80, ascii, legend } = options;
  const glyphs = ascii ? ASCII : UNICODE;
  const grid = textGrid(table, glyphs, width);
  if (grid.capacity < 2) return text(table.strip, options);
  const prose = (words = ''): readonly string[] => paragraph(words, glyphs, width);
  const rows = table.rows.flatMap((row, i) =>
    linesOfRow(row, grid.capacity).map((it, line) => [
      ...(line === 0 ? wordLines(row.label, grid) : []),
      ...(i === 0 && columnCount(table) <= grid.capacity ? headingLines(table, grid) : []),
      ...cellLines(it, grid),
      ...outcomeLines(it, grid),
    ]),
  );
  const below = [
    ...prose(table.caption),
    ...(legend === false ? [] : wrapped(legendWords(table, grid), '   ', width)),
  ];
  const parts = [prose(openingOf(table)), ...rows, below].filter((it) => it.length > 0);
  return parts
    .map((it) => it.map((line) => `${glyphs.line(line).trimEnd()}\n`).join(''))
    .join('\n');
}

const MAX_TITLE_WIDTH = 16;

function textGrid(table: ChainTable, glyphs: Glyphs, width: number): TextGrid {
  const cells = table.rows.flatMap((row) => row.cells.map((it) => it.solution ?? it));
  const widest = (texts: readonly string[]): number =>
    texts.reduce((most, it) => Math.max(most, stringWidth(it)), 0);
  const rows = cells.flatMap((it) => it.diagram.rows);
  const isBrief =
    rows.every((it) => !it.omits?.kinds.length && !it.dots && it.emphasis === 'plain') &&
    cells.every(
      ({ diagram }) => diagram.hasOneSender && diagram.marks.every((it) => it.kind !== 'decide'),
    );
  const value = widest(rows.map((it) => glyphs.text(it.value ?? '')));
  const isNamed = isBrief && cells[0]!.diagram.labels;
  const names = isNamed ? widest(rows.map((it) => glyphs.text(rowName(it)))) + 1 : 0;
  const cell = widest(cells.flatMap((it) => diagramLines(it.diagram, { glyphs, isBrief, value })));
  const title = widest(cells.flatMap((it) => paragraph(it.name ?? '', glyphs, MAX_TITLE_WIDTH)));
  const sign = widest(cells.map((it) => signOf(it, glyphs)));
  const pitch = Math.max(cell + sign, title + sign + 2);
  const overhang = Math.ceil(Math.max(0, title - cell) / 2);
  const spare = (left: number, count: number): number =>
    width - left - (count - 1) * pitch - cell - overhang;
  const columns = columnCount(table);
  const flush = Math.max(names, overhang);
  const sizes = { glyphs, width, isBrief, value, names, cell, title };
  if (spare(flush, columns) >= 0) {
    const extra = [4, 2, 0].find((it) => it * (columns - 1) <= spare(flush, columns))!;
    return { ...sizes, left: flush, pitch: pitch + extra, capacity: columns };
  }
  // A line that continues a row starts with a link.
  const left = names + pitch - cell;
  return { ...sizes, left, pitch, capacity: 1 + Math.floor(spare(left, 1) / pitch) };
}

function paragraph(words: string, glyphs: Glyphs, width: number): readonly string[] {
  return words === '' ? [] : wrapped(wordsOf(glyphs.text(words)), ' ', width);
}

/** As many lines as the solution has. */
function wordLines(
  { solution, shown }: TableWords,
  { glyphs, width }: TextGrid,
): readonly string[] {
  const own = paragraph(shown, glyphs, width);
  return paragraph(solution, glyphs, width).map((_, i) => own[i] ?? '');
}

function signOf({ relation }: PictureCell, glyphs: Glyphs): string {
  const { sign = '', witness = '' } = relation ? symbolOf(relation) : {};
  return glyphs.text(sign) + glyphs.text(witness);
}

function diagramLines(
  diagram: Diagram,
  { glyphs, isBrief, value }: Pick<TextGrid, 'glyphs' | 'isBrief' | 'value'>,
): readonly string[] {
  if (!isBrief) return new TextDiagram(diagram, glyphs, Infinity).panels()[0]!.canvas.lines();
  return diagram.rows.map((row, y) => {
    const [left, right] = row.isWitness ?? [];
    const input = glyphs.text(row.value === '' ? '_' : (row.value ?? ''));
    const mark = (row.changed ? glyphs.changed : ' ') + ' '.repeat(value - stringWidth(input));
    const events = eventsOf(diagram, row, y, glyphs);
    return `${left ? '╡' : '│'}${input}${mark}─${events}${right ? '╞' : '│'}`;
  });
}

/** Two characters: what happens to the message at this process, and a crash or a mark. */
function eventsOf({ arrows }: Diagram, { crash }: Row, y: number, glyphs: Glyphs): string {
  const arrow = arrows.find((it) => it.to.row === y);
  if (arrow === undefined)
    return (arrows[0]?.from.row === y ? glyphs.send : '─') + (crash ? glyphs.crash : '─');
  const head = y > arrow.from.row ? glyphs.down : glyphs.up;
  return (arrow.fate === 'received' ? head : glyphs.lost) + (arrow.changed ? glyphs.changed : '─');
}

/** The names with the signs between them, and the diagrams below. */
function cellLines({ column, cells }: TableLine, grid: TextGrid): readonly string[] {
  const { glyphs, cell: width, pitch } = grid;
  const gap = pitch - width;
  const titleOf = ({ name = '' }: PictureCell): readonly string[] =>
    paragraph(name, glyphs, grid.title);
  const top = Math.max(1, ...cells.map((it) => titleOf(it.solution ?? it).length));
  const canvas = new Canvas();
  const centre = (x: number, room: number, y: number, words: string): void =>
    canvas.put(Math.max(0, x + Math.floor((room - stringWidth(words)) / 2)), y, words);
  for (const [y, row] of (grid.names > 0 ? cells[0]!.diagram.rows : []).entries())
    canvas.put(column * pitch, top + y, glyphs.text(rowName(row)));
  for (const [i, cell] of cells.entries()) {
    const x = grid.left + (column + i) * pitch;
    for (const [y, line] of titleOf(cell).toReversed().entries())
      centre(x, width, top - 1 - y, line);
    centre(x - gap, gap, top - 1, signOf(cell, glyphs));
    for (const [y, line] of diagramLines(cell.diagram, grid).entries())
      canvas.put(x, top + y, line);
    const witness = markedWitness(cell);
    if (grid.isBrief && witness !== undefined) canvas.put(x - gap, top + witness, '═'.repeat(gap));
  }
  return canvas.lines();
}

/** A heading is left out if it is wider than its columns. */
function headingLines(
  { headings }: ChainTable,
  { left, cell, pitch }: TextGrid,
): readonly string[] {
  if (headings.length === 0) return [];
  let line = '';
  for (const { from, to, shown } of headings) {
    const room = (to - from) * pitch - 1;
    if (shown === '' || shown.length > room) continue;
    const start = left + from * pitch + Math.ceil(cell / 2);
    const rule = Math.floor((room - shown.length) / 2);
    const dashes = '─'.repeat(Math.max(0, rule - 2));
    line =
      line.padEnd(start) + (rule < 2 ? ' '.repeat(rule) + shown : `┌${dashes} ${shown} ${dashes}┐`);
  }
  return [line];
}

/** Each decision is below its cell, or on a further line if there is no room. */
function outcomeLines({ column, cells }: TableLine, grid: TextGrid): readonly string[] {
  const lines: string[] = [];
  for (const [i, { outcome }] of cells.entries())
    for (const words of paragraph(outcome?.solution ?? '', grid.glyphs, grid.width)) {
      const own = stringWidth(words);
      const start = grid.left + (column + i) * grid.pitch;
      const x = Math.max(0, Math.min(grid.width - own, i === 0 ? start : start + grid.cell - own));
      const before = stringWidth(lines.at(-1) ?? '') + 2 <= x ? (lines.pop() ?? '') : '';
      lines.push(
        before + ' '.repeat(x - stringWidth(before)) + (outcome!.shown ? words : ' '.repeat(own)),
      );
    }
  return lines;
}

function legendWords({ rows }: ChainTable, { glyphs, isBrief }: TextGrid): readonly string[] {
  const cells = rows.flatMap((it) => it.cells);
  const diagrams = cells.map((it) => it.diagram);
  const inputs = new Set(diagrams.flatMap((it) => it.rows.flatMap((row) => row.value || [])));
  const entries = [
    ...(inputs.size > 0 ? [`${[...inputs].sort().join(',')} input`] : []),
    ...textLegend(diagrams, glyphs),
  ];
  const hasWitness = isBrief && cells.some((it) => markedWitness(it) !== undefined);
  return [...entries.map(glyphs.text), ...(hasWitness ? ['╞═╡ same view'] : [])];
}
