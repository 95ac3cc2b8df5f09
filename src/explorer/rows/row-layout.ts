import { space, stack, textBlock } from '../../draw/layout/arrange.js';
import { Geometry } from '../../draw/layout/diagram/geometry.js';
import type { Metrics } from '../../draw/layout/diagram/metrics.js';
import { layOutDiagram } from '../../draw/layout/diagram/standalone-diagram.js';
import type { Block, Item, Point, TextItem, TextRole } from '../../draw/layout/figure.js';
import { box, group, text } from '../../draw/layout/items.js';
import { decisionBlock, relationBlock, SIZES, slotWidth } from '../../draw/layout/picture-rows.js';
import { lines, measure, packed } from '../../draw/model/label.js';
import { splitLabel } from '../../draw/model/label-parts.js';
import type { DrawnRelation } from '../../draw/model/picture.js';
import { withoutChanges } from '../../draw/model/without-changes.js';
import type { LevelCell } from './row-cells.js';

/* Lays out a ≈ as its row of executions, with room for the buttons that open its parts. */

/** The sizes of a level. No text is smaller than `metrics.labelFont`. */
export interface LevelStyle {
  readonly metrics: Metrics;
  /** The width of a round. */
  readonly round: number;
  /** If set, each sign and its description are left out, and a web page puts a button this wide. */
  readonly button?: number;
}

/** A row's diagrams. */
export interface Executions extends Block {
  /** The centre of the sign before each diagram but the first. */
  readonly signs: readonly Point[];
}

const LEADING = 1.2;

/** The space between a diagram and the signs and labels around it. */
const AIR = 3.5;

/** The height of the frame around a link's symbol. */
const LINK_HEIGHT = 32;

/** Splits a row evenly into parts that fit. Each starts with the last cell of the one before. */
export function partsWithin(
  cells: readonly LevelCell[],
  style: LevelStyle,
  width: number,
): readonly (readonly LevelCell[])[] {
  const steps = cells.length - 1;
  const widthOf = (part: readonly LevelCell[]): number => layOutRow(part, style).width;
  for (let count = Math.max(1, Math.floor(widthOf(cells) / width)); ; count++) {
    const length = Math.max(1, Math.min(count, steps));
    const cut = (i: number): number => Math.ceil((i * steps) / length);
    const parts = Array.from({ length }, (_, i) => {
      const [first, ...others] = cells.slice(cut(i), cut(i + 1) + 1);
      return [{ ...first!, diagram: withoutChanges(first!.diagram) }, ...others];
    });
    if (count >= steps || parts.every((it) => widthOf(it) <= width)) return parts;
  }
}

/**
 * Each name is above its diagram, each step is described below its relation symbol, and the
 * decisions come last. The first cell's step is not drawn.
 */
export function layOutRow(cells: readonly LevelCell[], style: LevelStyle): Executions {
  const { round, button } = style;
  const metrics = { ...style.metrics, roundMin: round, roundMax: round };
  const slots = cells.map((cell, i) =>
    i === 0 ? 0 : (button ?? slotWidth([cell], SIZES.full)) + 2.5 * AIR,
  );
  // A button may be taller than the diagrams, so it leaves no room below it.
  const columns = cells.map((cell, i) => columnOf(cell, i === 0, metrics, button ? 0 : slots[i]!));
  const bottom = Math.max(...columns.map(({ body }) => body.height));
  const pitch = Math.min(...columns.slice(1).map(({ body }, i) => slots[i + 1]! + body.width));
  const steps = cells.map(({ step }, i) =>
    textLines(
      step && i > 0 && !button ? phraseLines(step, pitch, metrics.labelFont) : [],
      'middle',
      metrics.labelFont,
    ),
  );
  const stepsTop = bottom + AIR - 3;
  const stepsBottom = stepsTop + Math.max(...steps.map((it) => it.height));
  const items: Item[] = [];
  const centres: Point[] = [];
  let x = 0;
  for (const [i, { relation }] of cells.entries()) {
    const { body, foot, linesHeight } = columns[i]!;
    const slot = slots[i]!;
    if (relation && i > 0) {
      const sign = button ? [] : signItems(relation, slot, linesHeight);
      centres.push({ x: x + slot / 2, y: bottom - linesHeight / 2 });
      items.push(
        group(sign, { x, y: bottom - linesHeight }),
        group(steps[i]!.items, { x: x + slot / 2, y: stepsTop }),
      );
      x += slot;
    }
    const spare = body.width - foot.width;
    items.push(
      group(body.items, { x, y: bottom - body.height }),
      group(foot.items, { x: x + Math.min(spare, spare / 2), y: stepsBottom }),
    );
    x += body.width;
  }
  const height = stepsBottom + Math.max(...columns.map(({ foot }) => foot.height));
  return { width: x, height, items, signs: centres };
}

/** A frame keeps a witness from passing for the name of a line. */
function signItems(relation: DrawnRelation, width: number, height: number): readonly Item[] {
  const middle = { x: width / 2 - 1, y: height / 2 };
  const frame = box(middle, width - 2 * AIR, LINK_HEIGHT, 5, 'link');
  const { items } = relationBlock(relation, SIZES.full, width, height);
  return relation.kind === 'similar' ? [frame, ...items] : items;
}

/** Wraps a step's description, but not within `in round 2` or `from round 2`. */
function phraseLines(words: string, width: number, size: number): readonly string[] {
  return packed(splitLabel(words, /(?<! in| from) (?!\d)/), width, size);
}

/** A diagram under its name. Its footnote and decision may extend under the symbol to its left. */
interface CellColumn {
  readonly body: Block;
  readonly foot: Block;
  /** The height of the diagram without its round numbers. */
  readonly linesHeight: number;
}

function columnOf(cell: LevelCell, isFirst: boolean, metrics: Metrics, slot: number): CellColumn {
  const { labelFont, header, edge } = metrics;
  // The names also show who omits messages, which differs between executions.
  const needsNames = isFirst || cell.diagram.rows.some((it) => it.omits?.kinds.length);
  const diagram = { ...cell.diagram, labels: cell.diagram.labels && needsNames };
  const panel = layOutDiagram(diagram, metrics, Number.POSITIVE_INFINITY)[0]!;
  const { isHeaded, start } = new Geometry(diagram, metrics);
  const name = textLines(nameLines(cell, panel.width, labelFont), 'start', labelFont, 'name');
  // A short name fits to the left of the round numbers.
  const overlap = isHeaded && name.width <= start ? Math.min(header, name.height) : 0;
  const named = cell.name ? stack([name, panel], 1 - overlap, 'left') : panel;
  const overhang = diagram.decision?.required === undefined || isFirst ? 0 : slot;
  const decision = decisionBlock(diagram.decision, named.width + overhang, labelFont);
  const note = cell.footnote && textBlock(cell.footnote, named.width, labelFont, 'note');
  return {
    body: stack([named, space(decision.width - overhang)], 0, 'centre'),
    foot: note ? stack([note, decision], 0, 'centre') : decision,
    linesHeight: panel.height - (isHeaded ? header - edge : 0),
  };
}

/** Two names for one execution break before their =. */
function nameLines({ name = '' }: LevelCell, width: number, size: number): readonly string[] {
  return packed(splitLabel(name, / (?==)/), width, size).flatMap((it) => lines(it, width, size));
}

/** Lines of text that are anchored at x = 0. */
function textLines(
  all: readonly string[],
  anchor: TextItem['anchor'],
  size: number,
  role: TextRole = 'note',
): Block {
  return {
    width: Math.max(0, ...all.map((it) => measure(it, size))),
    height: all.length * LEADING * size,
    items: all.map((it, i) =>
      text({ x: 0, y: (i + 0.5) * LEADING * size }, anchor, it, size, role),
    ),
  };
}
