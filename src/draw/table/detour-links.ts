import type { Block, Item, Point, TextItem, TextRole } from '../layout/figure.js';
import { line, text } from '../layout/items.js';
import { moved } from '../layout/plane.js';
import { arrow } from '../layout/symbols.js';
import type { Emphasis } from '../model/diagram.js';
import { type DrawnRelation, symbolOf } from '../model/picture.js';
import { PEN_BOX, penBox } from './answer-fields.js';
import { proseLines, proseWidth } from './prose-width.js';
import type { DetourCaptions } from './table.js';
import { leftOf, type TableGrid } from './table-grid.js';

/* What is between and around the frames of a detour: the signs, the captions and their arrows. */

/** The font sizes before zooming. A link has the space between two frames to itself. */
const FONT = { sign: 15, witness: 10.5 };

/** The space on each side of a witness or its box, before zooming. */
const CLEARANCE = 4;

/** Returns the width of the widest of these links, before zooming. */
export function linksWidth(relations: readonly (DrawnRelation | undefined)[]): number {
  const widths = relations.map((relation) =>
    relation?.kind === 'asked' ? PEN_BOX.minWidth : proseWidth(witnessOf(relation), FONT.witness),
  );
  return Math.max(FONT.sign, ...widths) + 2 * CLEARANCE;
}

/** Draws a link between two frames of a row: its sign, and below that its witness or a box. */
export function sidewaysLink(
  relation: DrawnRelation | undefined,
  centre: Point,
  grid: TableGrid,
): readonly Item[] {
  const { zoom } = grid;
  const below = relation?.kind === 'asked' ? PEN_BOX.height : FONT.witness;
  const signOffset = relation?.kind === 'connected' ? 0 : -0.5 * below;
  return [
    sign(relation, moved(centre, 0, signOffset * zoom), grid),
    ...witnessItems(relation, moved(centre, 0, 0.4 * FONT.sign * zoom), grid),
  ];
}

/** The link from the top row to the bottom row. */
interface TurningLink {
  readonly relation: DrawnRelation | undefined;
  readonly isShown: boolean;
}

/** Lays out the space between the rows: a ≁ between the ends, and the link at the other side. */
export function turnBlock(
  { relation, isShown }: TurningLink,
  captions: DetourCaptions,
  columns: number,
  grid: TableGrid,
): Block {
  const { zoom, proseFont, cell } = grid;
  const signWidth = FONT.sign * zoom;
  const linkWidth = linksWidth([relation]) * zoom;
  const margin = CLEARANCE * zoom;

  // Without captions, the signs are in the middle of their frames.
  const hasWords = captions.noLink !== undefined || captions.turn !== undefined;
  const noLinkX = grid.left + (hasWords ? margin + signWidth / 2 : cell / 2);
  const arrowX = leftOf(grid, columns - 1) + cell - 2 * margin;
  const linkEnd = hasWords ? arrowX - margin : arrowX + 2 * margin - (cell - linkWidth) / 2;
  const signX = linkEnd - linkWidth - signWidth / 2;

  const left = noLinkX + signWidth / 2 + margin;
  const right = signX - signWidth / 2 - 2 * margin;
  const room = right - left - 2 * proseFont;
  const turnLines = [
    ...captionLines(captions.turn, TURN, 0.48 * room, grid),
    ...captionLines(captions.turnReason, REASON, 0.48 * room, grid),
  ];
  const turnWidth = Math.max(0, ...turnLines.map(({ words }) => proseWidth(words, proseFont)));
  const noLinkLines = captionLines(captions.noLink, NO_LINK, room - turnWidth, grid);

  const lines = Math.max(turnLines.length, noLinkLines.length);
  const linkHeight = (relation?.kind === 'asked' ? PEN_BOX.height : FONT.sign) * zoom;
  const height = Math.max(linkHeight, lines * grid.spacing.leading * proseFont) + 2 * margin;
  const y = height / 2;

  // The ≁ has the colour of the words that explain it.
  const emphasis = captions.noLink === undefined ? 'plain' : NO_LINK.emphasis;
  const noLink = [
    text({ x: noLinkX, y }, 'middle', '≁', 1.2 * signWidth, 'relation', emphasis),
    ...lineItems(noLinkLines, { x: left, y }, 'start', grid),
  ];
  const turn = [
    ...lineItems(turnLines, { x: right, y }, 'end', grid),
    sign(relation, { x: signX, y }, grid),
    ...witnessItems(relation, { x: linkEnd - linkWidth / 2, y }, grid),
    ...(hasWords ? [arrow({ x: arrowX, y: margin }, { x: arrowX, y: height - margin })] : []),
  ];
  return { width: 0, height, items: isShown ? [...noLink, ...turn] : noLink };
}

/**
 * Lays out a caption in the middle of an arrow along a row. Without a caption, it is empty.
 * @param indent the room to leave free on the left
 */
export function directionBlock(
  caption: string | undefined,
  direction: 'left' | 'right',
  columns: number,
  grid: TableGrid,
  indent = 0,
): Block {
  if (caption === undefined) {
    return { width: 0, height: 0, items: [] };
  }

  const font = grid.proseFont;
  const height = 1.25 * font;
  const middle = (grid.left + leftOf(grid, columns - 1) + grid.cell) / 2;

  // The arrow leads from the middle of one end of the row to that of the other, or further.
  const inner = (proseWidth(caption, font) + font) / 2;
  const reach = Math.min(((columns - 1) * grid.pitch) / 2, middle - indent);
  const outer = Math.max(inner + 1.5 * font, reach);
  const centre = { x: Math.max(middle, indent + outer), y: height / 2 };
  const along = (offset: number): Point => moved(centre, direction === 'right' ? offset : -offset);
  const items = [
    line(along(-outer), along(-inner), 'message'),
    text(centre, 'middle', caption, font, 'caption'),
    arrow(along(inner), along(outer)),
  ];
  return { width: centre.x + outer, height, items };
}

function sign(relation: DrawnRelation | undefined, at: Point, { zoom }: TableGrid): Item {
  const symbol =
    relation === undefined || relation.kind === 'asked' ? '~' : symbolOf(relation).sign;
  return text(at, 'middle', symbol.replace('~', '∼'), FONT.sign * zoom, 'relation');
}

/** Draws a link's witness around a point, or the box for it. A ≈ has neither. */
function witnessItems(
  relation: DrawnRelation | undefined,
  at: Point,
  grid: TableGrid,
): readonly Item[] {
  if (relation?.kind === 'asked') {
    return penBox(relation.answer, at, PEN_BOX.minWidth * grid.zoom, grid);
  }
  const witness = witnessOf(relation);
  return witness ? [text(at, 'middle', witness, FONT.witness * grid.zoom, 'process', 'lit')] : [];
}

function witnessOf(relation: DrawnRelation | undefined): string {
  return relation ? symbolOf(relation).witness : '';
}

interface CaptionLook {
  readonly role: TextRole;
  readonly emphasis: Emphasis;
}

const TURN: CaptionLook = { role: 'caption', emphasis: 'plain' };
const REASON: CaptionLook = { role: 'note', emphasis: 'plain' };
const NO_LINK: CaptionLook = { role: 'caption', emphasis: 'changed' };

interface CaptionLine extends CaptionLook {
  readonly words: string;
}

function captionLines(
  caption: string | undefined,
  look: CaptionLook,
  width: number,
  { proseFont }: TableGrid,
): readonly CaptionLine[] {
  const lines = caption === undefined ? [] : proseLines(caption, width, proseFont);
  return lines.map((words) => ({ ...look, words }));
}

/** Sets lines of text below each other, centred vertically on a point. */
function lineItems(
  lines: readonly CaptionLine[],
  centre: Point,
  anchor: TextItem['anchor'],
  { proseFont, spacing }: TableGrid,
): readonly Item[] {
  return lines.map(({ words, role, emphasis }, i) => {
    const offset = (i - (lines.length - 1) / 2) * spacing.leading * proseFont;
    return text(moved(centre, 0, offset), anchor, words, proseFont, role, emphasis);
  });
}
