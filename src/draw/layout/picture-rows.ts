import type { ForcedDecision } from '../../similarity/chain/forced-decision.js';
import { decisionPhrases } from '../model/decision.js';
import { measure } from '../model/label.js';
import {
  type DrawnRelation,
  type Picture,
  type PictureCell,
  segmentsOf,
  symbolOf,
} from '../model/picture.js';
import { flow, proseBlock, row, space, stack } from './arrange.js';
import type { ItemCache } from './diagram/layers/lay-out-panel.js';
import { METRICS, type Metrics, type Size } from './diagram/metrics.js';
import { layOutDiagram } from './diagram/standalone-diagram.js';
import type { Block, Item } from './figure.js';
import { box, group, text } from './items.js';
import { asRows } from './pages.js';
import { implies } from './symbols.js';

/*
 * Arranges a picture's cells in rows. A cell is one diagram with its name and the symbol, such as
 * ~p1, that relates it to the previous diagram. In a chain, a cell without that symbol starts a new
 * segment.
 */

/** Font sizes, the minimum width of a relation symbol's slot, and the gap between panels. */
export const SIZES = {
  full: { name: 17, relation: 24, witness: 14, decision: 14, slot: 44, gap: 18 },
  compact: { name: 12, relation: 16, witness: 10, decision: 10, slot: 26, gap: 12 },
} as const;

/** Ever narrower rounds, tried in turn to fit a pair into one row. */
const SQUEEZED: readonly Metrics[] = [108, 96, 86, 76].map((round) => ({
  ...METRICS.full,
  roundMin: round,
  roundMax: round,
}));

/** Compact diagrams whose lines are far enough apart, at 8 mm, to draw arrows between by hand. */
const TO_DRAW_IN: Metrics = {
  ...METRICS.compact,
  row: 30,
  crowdedRow: 24,
  discRadius: 8,
  roundMin: 70,
  roundMax: 70,
};

/** The maximum ratio of a squeezed round's height to its width. */
const MAX_SLOPE = 1.6;

/** How far a decision may extend over its neighbours. */
const OVERHANG = 6;

/** Lays out a picture's diagrams in rows of at most `limit`. Each segment starts a new row. */
export function cellRows(picture: Picture, size: Size, limit: number): readonly Block[] {
  const { cells, isChain = false } = picture;
  const segments = segmentsOf(cells);
  const solved = cells.map((cell) => cell.solution ?? cell);
  const shape = {
    size,
    limit,
    isChain,
    isAlone: cells.length === 1,
    slot: slotWidth(solved, SIZES[size]),
  };
  const isEnlarged = picture.hasRoomToDraw === true && size === 'compact';
  const { rows = [], columns = [] } = cells[0]?.diagram ?? {};
  // An ellipsis between two inputs needs as much room as an input.
  const spaced = (it: Metrics): Metrics =>
    rows.some(({ dots }) => dots) ? { ...it, row: Math.max(it.row, 4 * it.discRadius) } : it;
  const natural = new RowLayout(shape, spaced(isEnlarged ? TO_DRAW_IN : METRICS[size]));
  const isPair = size === 'full' && cells.length === 2 && columns[0]?.kind === 'round';
  const squeezed = (isPair ? SQUEEZED : [])
    .filter((it) => (rows.length - 1) * it.row <= MAX_SLOPE * it.roundMin)
    .map((it) => new RowLayout(shape, spaced(it)));
  const unwrapped = [natural, ...squeezed].find((layout) =>
    segments.every((segment) => layout.fits(segment)),
  );
  return segments.flatMap((segment) =>
    unwrapped ? unwrapped.row(segment) : natural.wrapped(segment),
  );
}

interface Shape {
  readonly size: Size;
  readonly limit: number;
  readonly isChain: boolean;
  /** If there is only one diagram, a page may end between its panels. */
  readonly isAlone: boolean;
  /** The space for a relation symbol between two diagrams. */
  readonly slot: number;
}

/** A diagram with its name and relation symbol, and the decision below it. */
interface CellBlock {
  readonly width: number;
  readonly body: Block;
  readonly foot: Block;
}

class RowLayout {
  readonly #cache: ItemCache = new Map();
  readonly #gap: number;

  constructor(
    readonly shape: Shape,
    readonly metrics: Metrics,
  ) {
    this.#gap = SIZES[shape.size].gap / 2;
  }

  /** Whether these cells fit in one row. */
  fits(cells: readonly PictureCell[]): boolean {
    let width = -this.#gap;
    return !cells.some((cell) => {
      width += this.#gap + this.#cell(cell).width;
      return width > this.shape.limit;
    });
  }

  row(cells: readonly PictureCell[]): Block {
    return this.#joined(cells.map((cell) => this.#cell(cell)));
  }

  /** Later rows start with a relation symbol, so the first row is indented by the same amount. */
  wrapped(segment: readonly PictureCell[]): readonly Block[] {
    const { limit, slot } = this.shape;
    const indent = segment.some((cell) => cell.relation) ? slot : 0;
    const blocks = segment.map((cell, i) => this.#cell(cell, i === 0 ? indent : 0));
    return flow(blocks, limit, this.#gap).map((it) => this.#joined(it));
  }

  #joined(cells: readonly CellBlock[]): Block {
    const deepest = Math.max(...cells.map(({ foot }) => foot.height));
    const blocks = cells.map(({ width, body, foot }) =>
      stack([body, { ...foot, width, height: deepest }], 0, 'left'),
    );
    return row(blocks, this.#gap);
  }

  /**
   * The body is the relation symbol, followed by the diagram under its name. The foot is the ⇒
   * under the symbol, followed by the decision, which is centred under the diagram.
   */
  #cell(cell: PictureCell, indent = 0): CellBlock {
    const { size, limit, slot, isAlone } = this.shape;
    const { name, relation } = cell;
    const sizes = SIZES[size];
    const symbolWidth = relation ? slot : indent;
    const panels = sizedBySolution(cell, ({ diagram }) => {
      const parts = layOutDiagram(diagram, this.metrics, limit - symbolWidth, this.#cache);
      const isTied = (i: number): boolean => parts[i]!.continuesArrows;
      return stack(isAlone ? asRows(parts, isTied) : parts, sizes.gap, 'left');
    });
    const headingLimit = Math.max(panels.width, 8 * sizes.name);
    const title = ({ name }: PictureCell) => proseBlock(name!, headingLimit, sizes.name, 'name');
    const heading = name === undefined ? [] : [sizedBySolution(cell, title)];
    const foot = sizedBySolution(cell, ({ diagram }) =>
      decisionBlock(diagram.decision, panels.width, sizes.decision),
    );
    // A wide name or decision widens the cell, but the decision may first stick out on both sides.
    const overhang = Math.min(symbolWidth, OVERHANG, (foot.width - panels.width) / 2);
    const widest = foot.width - 2 * overhang;
    const named = stack([stack([...heading, panels], 3, 'centre'), space(widest)], 0, 'centre');
    const sign = relation ? this.#relationSymbol(relation, panels.height) : space(symbolWidth);
    const footOffset = symbolWidth + (named.width - foot.width) / 2;
    const arrow = {
      ...carryBlock(cell, Math.min(symbolWidth, footOffset), sizes.decision),
      width: footOffset,
    };
    return {
      width: symbolWidth + named.width,
      body: row([sign, named], 0),
      foot: row([{ ...arrow, height: foot.height }, foot], 0),
    };
  }

  /** The relation symbol next to a diagram of this height. */
  #relationSymbol(relation: DrawnRelation, height: number): Block {
    const { size, slot, isChain } = this.shape;
    const sizes = SIZES[size];
    const sign = relationBlock(relation, sizes, slot, height);
    if (!isChain || relation.kind !== 'different') return sign;
    const width = Math.max(slot, relationWidths(relation, sizes).whole);
    const at = { x: slot / 2 - 1, y: sign.height / 2 };
    const band = box(at, width + 2, 1.3 * sizes.relation, 3, 'change');
    return { ...sign, items: [band, ...sign.items] };
  }
}

/** A part of a cell. If the cell has blanks, the part takes the room that its solution needs. */
function sizedBySolution(cell: PictureCell, partOf: (cell: PictureCell) => Block): Block {
  const part = partOf(cell);
  if (cell.solution === undefined) return part;
  const { width, height } = partOf(cell.solution);
  const at = { x: (width - part.width) / 2, y: height - part.height };
  return { width, height, items: [group(part.items, at)] };
}

/** The font sizes of a relation symbol and of its witness, and their minimum width together. */
export type SignSizes = Readonly<Record<'relation' | 'witness' | 'slot', number>>;

/** The width that every relation symbol between these cells fits into. */
export function slotWidth(cells: readonly PictureCell[], sizes: SignSizes): number {
  return cells.reduce<number>(
    (most, { relation }) => Math.max(most, relation ? relationWidths(relation, sizes).whole : 0),
    sizes.slot,
  );
}

function relationWidths(
  relation: DrawnRelation,
  sizes: SignSizes,
): { sign: number; whole: number } {
  const sign = 0.9 * sizes.relation;
  const witness = relation.kind === 'asked' ? 'p0' : symbolOf(relation).witness;
  return { sign, whole: sign + measure(witness, sizes.witness) };
}

/** The relation symbol with the witness as its subscript. A blank for either is a box. */
export function relationBlock(
  relation: DrawnRelation,
  sizes: SignSizes,
  width: number,
  height: number,
): Block {
  const { sign, witness } = symbolOf(relation);
  const widths = relationWidths(relation, sizes);
  const y = height / 2;
  const symbolBefore = (x: number): Item => {
    const at = { x: x - 0.1 * sizes.relation, y: y - 0.2 * sizes.relation };
    return text(at, 'end', sign.replace('~', '∼'), sizes.relation, 'relation');
  };
  if (relation.kind === 'asked') {
    const left = relation.isSignBlank ? 0 : widths.sign;
    const boxHeight = Math.min(0.8 * height, 1.4 * sizes.relation);
    const blank = box({ x: (left + width) / 2, y }, width - left, boxHeight, 1, 'value');
    const answer = relation.answer
      ? [text(blank.at, 'middle', relation.answer, sizes.witness, 'name', 'lit')]
      : [];
    return {
      width,
      height,
      items: relation.isSignBlank ? [blank] : [symbolBefore(left), blank, ...answer],
    };
  }
  const x = (width - widths.whole) / 2 - 1 + widths.sign;
  const name = text(
    { x, y: y + 0.25 * sizes.witness },
    'start',
    witness,
    sizes.witness,
    'relation',
  );
  return { width, height, items: [symbolBefore(x), name] };
}

const [LEADING, INSET] = [1.25, 0.5];

/** The forced decision, centred in at least `width`. A contradiction is framed. */
export function decisionBlock(
  decision: ForcedDecision<string> | undefined,
  width: number,
  font: number,
): Block {
  if (decision === undefined) return space(width);
  const phrases = decisionPhrases(decision).map((it) => ({ it, width: measure(it, font) }));
  const lines = flow(phrases, width, font / 2).map((all) => all.map(({ it }) => it).join(' '));
  const widest = Math.max(...lines.map((it) => measure(it, font)));
  const [x, height] = [Math.max(width, widest) / 2, (LEADING * lines.length + 2 * INSET) * font];
  const frame = box({ x, y: height / 2 }, widest, height - INSET * font, font / 3, 'change');
  const words = lines.map((it, i) =>
    text({ x, y: (INSET + LEADING * (i + 0.5)) * font }, 'middle', it, font, 'name'),
  );
  const items = decision.required === undefined ? words : [frame, ...words];
  return { width: 2 * x, height, items };
}

/** The ⇒ below a relation symbol, if that link carries the decision into the cell. */
function carryBlock({ relation, diagram }: PictureCell, width: number, font: number): Block {
  if (relation === undefined || diagram.decision?.reason !== 'link') return space(width);
  const y = (INSET + LEADING / 2) * font;
  return { ...space(width), items: implies({ x: width / 2, y }, 0.55 * width, 0.4 * font) };
}
