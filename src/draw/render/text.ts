import stringWidth from 'fast-string-width';
import { assertCall } from '../../support/input/wrong-call.js';
import { abbreviated } from '../../support/text/count.js';
import { unspacedLines } from '../../support/text/unspaced.js';
import { evenFlow, flow } from '../layout/arrange.js';
import { decisionPhrases } from '../model/decision.js';
import {
  type ChainOutline,
  linkCount,
  OPENED_NOTE,
  type OutlineLine,
  outlineLines,
} from '../model/outline.js';
import { type Picture, type PictureCell, segmentsOf, symbolOf } from '../model/picture.js';
import { edgesOf, nodeName, type Ring } from '../model/ring.js';
import { Canvas } from './canvas.js';
import { ASCII, type Glyphs, UNICODE } from './glyphs.js';
import { type TextBlock, TextDiagram } from './text-diagram.js';
import { textLegend } from './text-legend.js';

export interface TextOptions {
  /** The maximum width in columns (default 80). */
  readonly width?: number | undefined;
  /** Whether to use only ASCII characters (default false). */
  readonly ascii?: boolean | undefined;
  /** Whether to print a legend (default true). */
  readonly legend?: boolean | undefined;
}

/** The space between adjacent diagrams. */
const GAP = 2;

/** A diagram's name may always use this width, even if the diagram is narrower. */
const MIN_NAME_WIDTH = 16;

/** Renders a picture as plain text, followed by its legend and notes. */
export function text(picture: Picture, options: TextOptions = {}): string {
  assertCall('toText', picture?.cells);
  const { width = 80, ascii = false } = options;
  const glyphs = ascii ? ASCII : UNICODE;
  const wrap = picture.isChain ? evenFlow : flow;
  const rows = segmentsOf(picture.cells)
    .map((segment) => segment.map((cell) => cellBlock(cell, glyphs, width)))
    .flatMap((blocks) => wrap(blocks, width, GAP).map((row) => sideBySide(row).lines()));
  const notes = [
    ...(picture.caption === undefined ? [] : [picture.caption]),
    ...picture.notes.map((note) => `(${note})`),
  ];
  const diagrams = picture.cells.map((cell) => cell.diagram);
  const legend = options.legend === false ? [] : textLegend(diagrams, glyphs);
  const remarks = [
    ...notes.flatMap((note) => wrapped(wordsOf(glyphs.text(note)), ' ', width)),
    ...wrapped(legend.map(glyphs.text), '   ', width),
  ];
  const paragraphs = [...rows, ...(remarks.length === 0 ? [] : [remarks])];
  const lines = paragraphs.flatMap((it, i) => (i === 0 ? it : ['', ...it]));
  return lines.map((line) => `${glyphs.line(line).trimEnd()}\n`).join('');
}

/**
 * A diagram between its name and its decision, with its relation to the previous diagram on the
 * left. The height does not include the decision.
 */
function cellBlock(
  { diagram, name, relation }: PictureCell,
  glyphs: Glyphs,
  width: number,
): TextBlock {
  const sign = relation === undefined ? '' : relationText(relation, glyphs);
  const room = width - sign.length;
  const panels = new TextDiagram(diagram, glyphs, room).panels();
  const panelWidth = Math.max(...panels.map((panel) => panel.width));
  const nameWidth = Math.min(room, Math.max(panelWidth, MIN_NAME_WIDTH));
  const heading = name === undefined ? [] : wrapped(wordsOf(glyphs.text(name)), ' ', nameWidth);
  const { decision } = diagram;
  const decisionLines = decision
    ? wrapped(decisionPhrases(decision).map(glyphs.text), ' ', nameWidth)
    : [];
  const contentWidth = Math.max(
    panelWidth,
    ...[...heading, ...decisionLines].map((line) => stringWidth(line)),
  );
  const canvas = new Canvas();
  const centre = (lines: readonly string[], top: number): void => {
    for (const [y, line] of lines.entries())
      canvas.put(sign.length + Math.floor((contentWidth - stringWidth(line)) / 2), top + y, line);
  };
  centre(heading, 0);
  let y = heading.length;
  for (const [i, panel] of panels.entries()) {
    if (i > 0 && diagram.marksContinuation) canvas.put(sign.length, y++, '(continued)');
    canvas.place(sign.length, y, panel.canvas);
    y += panel.height + 1;
  }
  centre(decisionLines, y - 1);
  // The arrow shows that the link carries the decision over from the previous execution.
  if (relation && decision?.reason === 'link') canvas.put(0, y - 1, glyphs.text('→'));
  const middle = heading.length + panels[0]!.middle;
  canvas.put(0, middle, sign);
  return { canvas, width: sign.length + contentWidth, height: y - 1, middle };
}

function relationText(relation: NonNullable<PictureCell['relation']>, glyphs: Glyphs): string {
  const { sign, witness } = symbolOf(relation);
  return `${glyphs.text(sign)}${glyphs.text(witness)} `;
}

/** Arranges blocks in a row, aligned at the bottom. */
function sideBySide(blocks: readonly TextBlock[]): Canvas {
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
 * Splits text so that no line starts with a word and a colon, which would make a name in a note
 * look like a verdict.
 */
export function wordsOf(content: string): readonly string[] {
  return content.split(/ (?!\S*:(?: |$))/);
}

/** A title for any of the text renderings, followed by an empty line. */
export function textTitle(title: string, { width = 80, ascii }: TextOptions = {}): string {
  const glyphs = ascii ? ASCII : UNICODE;
  return `${wrapped(glyphs.text(title).split(' '), ' ', width).join('\n')}\n\n`;
}

/** Wraps a text, which may contain the user's words, into lines of at most `width`. */
export function textParagraph(content: string, width: number): readonly string[] {
  return wrapped(wordsOf(UNICODE.text(content)), ' ', width);
}

/** Wraps words into lines of at most `width`. A longer word gets a line of its own. */
export function wrapped(words: readonly string[], space: string, width: number): readonly string[] {
  const sized = words
    .flatMap((word) => unspacedLines(word, (line) => stringWidth(line) <= width))
    .map((word) => ({ word, width: stringWidth(word) }));
  return flow(sized, width, space.length).map((line) => line.map((it) => it.word).join(space));
}

/** Deeper levels would not fit on a line. */
const MAX_DEPTH = 10;

/** Renders a chain's lemmas as an indented list, with the number of links in each. */
export function textOutline(
  outline: ChainOutline,
  { width = 80, ascii = false }: TextOptions = {},
): string {
  const glyphs = ascii ? ASCII : UNICODE;
  const lines = outlineLines(outline, MAX_DEPTH);
  const isDeeper = lines.some((line) => line.path.length === MAX_DEPTH && line.length > 1n);
  const rows = lines.map(({ title, length, path }, i) => ({
    title: branch(path) + glyphs.text(title),
    number: glyphs.text(i === 0 ? linkCount(length) : abbreviated(length)),
  }));
  const widest = Math.max(...rows.map((row) => stringWidth(row.title) + 2 + row.number.length));
  const text = [
    ...rows.map(({ title, number }) => {
      const room = Math.min(width, widest) - stringWidth(title);
      return title + number.padStart(Math.max(number.length + 2, room));
    }),
    '',
    `(${OPENED_NOTE})`,
    ...(isDeeper ? [`(levels below the ${MAX_DEPTH}th are not shown)`] : []),
  ];
  return `${text.map(glyphs.line).join('\n')}\n`;
}

/** The tree lines before an entry. `path` says, for each level, whether it takes the last child. */
function branch(path: OutlineLine['path']): string {
  if (path.length === 0) return '';
  const above = path.slice(0, -1).map((isLast) => (isLast ? '   ' : '│  '));
  return `${above.join('')}${path.at(-1) ? '└─ ' : '├─ '}`;
}

/**
 * Renders the ring of a Byzantine impossibility proof, as two lines per window. A window is a set
 * of nodes that act as the correct processes of one execution. Edges that do not follow the ring
 * are listed below.
 */
export function textRing(ring: Ring, { ascii = false }: TextOptions = {}): string {
  const glyphs = ascii ? ASCII : UNICODE;
  const names = ring.nodes.map((it) => glyphs.text(nodeName(it)));
  const size = names.length;
  const others = edgesOf(ring)
    .filter(({ from, to, isMutual }) => !isMutual || ![1, size - 1].includes(to - from))
    .map(({ from, to, isMutual }) =>
      isMutual
        ? `${names[from]} and ${names[to]} hear from each other`
        : `${names[to]} hears from ${names[from]}`,
    );
  const all = [
    ...ring.windows.flatMap(({ title, note, members }) => [
      glyphs.text(title),
      ...ringLines(
        ring,
        names.map((name, i) => (members.includes(i) ? `[${name}]` : ` ${name} `)),
      ),
      glyphs.text(note),
      '',
    ]),
    '[ ] correct in this window   ── hear from each other',
    ...others,
  ];
  return `${all.map(glyphs.line).join('\n')}\n`;
}

/**
 * Draws the nodes clockwise: the first half from left to right on the top line, and the rest from
 * right to left below it. With an odd number of nodes, the bottom line is padded.
 */
function ringLines({ nodes }: Ring, cells: readonly string[]): readonly string[] {
  const size = nodes.length;
  const half = Math.ceil(size / 2);
  const width = Math.max(...cells.map((it) => stringWidth(it)));
  /** The connector between node i and the next, or spaces unless they hear from each other. */
  const edgeAfter = (i: number, signs: string): string => {
    const next = (i + 1) % size;
    const isJoined = nodes[i]!.hears.includes(next) && nodes[next]!.hears.includes(i);
    return isJoined ? signs : ' '.repeat(signs.length);
  };
  // Node i and the connector to its right, which joins the nodes `edge` and `edge + 1`.
  const cell = (i: number, edge: number): string =>
    cells[i] + edgeAfter(edge, '─'.repeat(width + 2 - stringWidth(cells[i]!)));
  const top = Array.from({ length: half }, (_, i) => cell(i, i));
  const bottom = Array.from({ length: size - half }, (_, i) => cell(size - 1 - i, size - 2 - i));
  const pad = '─'.repeat((size % 2) * (width + 2));
  return [
    `  ${edgeAfter(size - 1, '┌──')}${top.join('')}${edgeAfter(half - 1, '┐')}`.trimEnd(),
    `  ${edgeAfter(size - 1, '└──')}${bottom.join('')}${edgeAfter(half - 1, `${pad}┘`)}`.trimEnd(),
  ];
}
