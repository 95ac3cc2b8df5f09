import stringWidth from 'fast-string-width';
import { isFault } from '../lower-bound/failures/omissions.js';
import { flow } from './arrange.js';
import { Canvas } from './canvas.js';
import type { Diagram } from './diagram.js';
import { ASCII, type Glyphs, UNICODE } from './glyphs.js';
import { omissionLegend } from './omission.js';
import type { Picture, PictureCell } from './picture.js';
import { signOf } from './relation.js';
import { type TextBlock, textPanels } from './text-diagram.js';

export interface TextOptions {
  /** The columns of the terminal; default 80. */
  readonly width?: number | undefined;
  /** Only ASCII characters; default false. */
  readonly ascii?: boolean | undefined;
  /** Say what the signs mean; default true. */
  readonly legend?: boolean | undefined;
}

/** Between two diagrams in a row. */
const GAP = 2;

/** The name of a diagram may be at least this wide, even if the diagram is not. */
const NARROWEST_NAME = 16;

/**
 * A picture in characters, for a terminal or a comment in a program. Below it stands what its signs
 * mean, and what it leaves out.
 */
export function text(picture: Picture, options: TextOptions = {}): string {
  const { width = 80, ascii = false } = options;
  const glyphs = ascii ? ASCII : UNICODE;
  const cells = picture.cells.map((cell) => cellBlock(cell, glyphs, width));
  const rows = flow(cells, width, GAP).map((row) => beside(row).lines());
  const notes = [
    ...(picture.caption === undefined ? [] : [picture.caption]),
    ...picture.notes.map((note) => `(${note})`),
  ];
  const signs = options.legend === false ? [] : legend(picture, glyphs);
  const remarks = [
    ...notes.flatMap((note) => wrapped(wordsOf(glyphs.text(note)), ' ', width)),
    ...wrapped(signs.map(glyphs.text), '   ', width),
  ];
  const paragraphs = [...rows, ...(remarks.length === 0 ? [] : [remarks])];
  const lines = paragraphs.flatMap((it, i) => (i === 0 ? it : ['', ...it]));
  return lines.map((line) => `${glyphs.line(line).trimEnd()}\n`).join('');
}

/** A diagram under its name, with its relation to the one before on its left. */
function cellBlock(
  { diagram, name, relation }: PictureCell,
  glyphs: Glyphs,
  width: number,
): TextBlock {
  const sign = relation === undefined ? '' : relationText(relation, glyphs);
  const room = width - sign.length;
  const panels = textPanels(diagram, glyphs, room);
  const panelWidth = Math.max(...panels.map((panel) => panel.width));
  const nameWidth = Math.min(room, Math.max(panelWidth, NARROWEST_NAME));
  const heading = name === undefined ? [] : wrapped(wordsOf(glyphs.text(name)), ' ', nameWidth);
  const inner = Math.max(panelWidth, ...heading.map((line) => stringWidth(line)));
  const canvas = new Canvas();
  for (const [y, line] of heading.entries())
    canvas.put(sign.length + Math.floor((inner - stringWidth(line)) / 2), y, line);
  let y = heading.length;
  for (const panel of panels) {
    canvas.place(sign.length, y, panel.canvas);
    y += panel.height + 1;
  }
  const middle = heading.length + panels[0]!.middle;
  canvas.put(0, middle, sign);
  return { canvas, width: sign.length + inner, height: y - 1, middle };
}

function relationText(relation: NonNullable<PictureCell['relation']>, glyphs: Glyphs): string {
  const { sign, witness } = signOf(relation);
  return `${glyphs.text(sign)}${witness} `;
}

/** Blocks in a row, with their lower edges on one line. */
function beside(blocks: readonly TextBlock[]): Canvas {
  const canvas = new Canvas();
  const height = Math.max(...blocks.map((block) => block.height));
  let x = 0;
  for (const block of blocks) {
    canvas.place(x, height - block.height, block.canvas);
    x += block.width + GAP;
  }
  return canvas;
}

/**
 * No line begins with a word and a colon, as verdicts do: a name in a note must not look like one.
 */
function wordsOf(content: string): readonly string[] {
  return content.split(/ (?!\S*:(?: |$))/);
}

/** Lines of at most `width`, broken between words; a longer word has a line for itself. */
function wrapped(words: readonly string[], space: string, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last !== undefined && stringWidth(last + space + word) <= width)
      lines[lines.length - 1] = `${last}${space}${word}`;
    else lines.push(word);
  }
  return lines;
}

/** The meaning of each sign that occurs. */
function legend({ cells }: Picture, glyphs: Glyphs): readonly string[] {
  const diagrams = cells.map((cell) => cell.diagram);
  const arrows = diagrams.flatMap((diagram) => diagram.arrows);
  const marks = diagrams.flatMap((diagram) => diagram.marks);
  const omissions = diagrams.flatMap(({ rows }) => rows.flatMap((row) => row.omits ?? []));
  const signs = [...marks, ...omissions];
  const isLost = arrows.some((it) => it.fate === 'lost' && !isFault(it.omitted));
  return [
    ...(isLost ? [`${glyphs.lost} lost`] : []),
    ...omissionLegend(diagrams),
    ...(arrows.some((it) => it.fate === 'unseen') ? [`${glyphs.unseen} received by nobody`] : []),
    ...(marks.some((it) => it.kind === 'crash') ? [`${glyphs.crash} crash`] : []),
    ...(diagrams.some(hasChange) ? [`${glyphs.changed} changed`] : []),
    ...(signs.some((it) => it.hides && !it.changed) ? [`${glyphs.hides} keeps it hidden`] : []),
    ...(arrows.some((it) => it.tells && !it.changed) ? [`${glyphs.tells} tells of it`] : []),
    ...litMeaning(diagrams, glyphs),
  ];
}

/** What the heavy lines mean: what a process sees, or what a rollback keeps. */
function litMeaning(diagrams: readonly Diagram[], { heavy }: Glyphs): readonly string[] {
  const rows = diagrams.flatMap((diagram) => diagram.rows);
  const viewers = rows
    .filter((row) => row.emphasis === 'lit')
    .map(({ process, name }) => name ?? `p${process}`);
  if (viewers.length > 0)
    return [`${heavy.repeat(2)} seen by ${[...new Set(viewers)].join(' and ')}`];
  return rows.some((row) => row.lit !== undefined) ? [`${heavy.repeat(2)} kept`] : [];
}

function hasChange({ rows, arrows, marks }: Diagram): boolean {
  const omissions = rows.flatMap((row) => row.omits ?? []);
  return [...rows, ...omissions, ...arrows, ...marks].some((it) => it.changed);
}
