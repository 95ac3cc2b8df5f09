import { grouped } from '../../support/text/count.js';
import type { Diagram } from '../model/diagram.js';
import { type ChainOutline, linkCount, OPENED_NOTE, outlineLines } from '../model/outline.js';
import { type Picture, type PictureCell, signOf } from '../model/picture.js';
import { row, space, stack, textBlock } from './arrange.js';
import { carryBlock, decisionBlock, relationBlock, slotWidth } from './cells.js';
import type { Block, Figure } from './figure.js';
import { type Geometry, type Room, stretched } from './geometry.js';
import { group, text } from './items.js';
import { footerBlocks, type SheetOptions } from './lay-out-picture.js';
import { layOutPanel, panelsOf } from './layout.js';
import { METRICS, type Metrics } from './metrics.js';
import { SlidesTooLarge } from './slides-too-large.js';

/** No text is smaller than 11 units (8.25 points). */
const SLIDE: Metrics = {
  ...METRICS.full,
  font: 13,
  small: 11,
  pill: 9,
  header: 17,
  edge: 2,
  pad: 8,
  dot: 2.4,
  cross: 4.2,
  gap: 20,
};
const [FONT, GAP, MIN_ROW_HEIGHT] = [12, 2, 16];

/** Each step of a growing diagram lays out the whole diagram again, so the time is quadratic. */
const MAX_STEPS = 400;

/**
 * Shows a picture step by step, as figures that fill a slide. Text keeps its size, and anything
 * that does not fit moves to another overlay. Only a diagram with very many processes exceeds the
 * available height.
 */
export function pictureSlides(
  picture: Picture,
  room: Room,
  legend?: SheetOptions['legend'],
): readonly Figure[] {
  return stepSlides(frames(picture), room, legend, picture.cells.length === 1).flat();
}

/**
 * The figures for each step. A step has one or two cells, each drawn as a heading, a diagram and
 * the forced decision. Two cells are side by side if every diagram fits in half the width;
 * otherwise each panel gets its own figure. The caption goes below. If the rows would then get too
 * little height, it follows in a figure of its own.
 * @param isSingle whether the steps show one growing diagram, of which only the latest panel is
 *   drawn
 */
export function stepSlides(
  steps: readonly Picture[],
  room: Room,
  legend: SheetOptions['legend'],
  isSingle = false,
): readonly (readonly Figure[])[] {
  const isGrowing = isSingle && steps.length > 1;
  const cells = steps.flatMap((it) => it.cells);
  const relationWidth = slotWidth(cells, 'full');
  const halfWidth = (room.width - relationWidth) / 2;
  const isSideBySide =
    cells.length > steps.length &&
    cells.every(({ diagram }) => panels(diagram, { ...room, width: halfWidth }).length === 1);
  const width = isSideBySide ? halfWidth : room.width;
  const headingOf = (cell: PictureCell): Block => heading(cell, width, isSideBySide);
  const decisionOf = (cell: PictureCell): Block =>
    decisionBlock(cell.diagram.decision, width, FONT);
  const captions = steps.map((it) => captionBlock(it, room.width, legend));
  // Each part has the same height in every step, so that the diagrams do not move.
  const [headingHeight, captionHeight] = [
    maxHeight(cells.map(headingOf)),
    maxHeight(captions) + GAP,
  ];
  const decisionHeight = maxHeight(cells.map(decisionOf));
  const freeHeight = room.height - headingHeight - decisionHeight;
  const diagrams = (isGrowing ? cells.slice(-1) : cells).map((it) => it.diagram);
  const aboveCaption = fittedHeight(diagrams, { width, height: freeHeight - captionHeight });
  const isCaptionSeparate = !aboveCaption.fits;
  const { height } = isCaptionSeparate
    ? fittedHeight(diagrams, { width, height: freeHeight })
    : aboveCaption;
  const draw = (cell: PictureCell): readonly Block[] => {
    const above = { ...headingOf(cell), height: headingHeight };
    const below = decisionHeight > 0 ? [{ ...decisionOf(cell), height: decisionHeight }] : [];
    return panels(cell.diagram, { width, height })
      .slice(isGrowing ? -1 : 0)
      .map((it) => stack([above, layOutPanel(it), ...below], 0, 'centre'));
  };
  // The relation goes between the names, if there are any, where it cannot pass for a row label.
  const relationColumn = (cell: PictureCell, signHeight: number): Block => {
    const { relation } = cell;
    const sign = relation
      ? relationBlock(relation, 'full', relationWidth, 1.2 * headingHeight || signHeight)
      : space(relationWidth);
    const impliesArrow = { ...carryBlock(cell, relationWidth, FONT), height: decisionHeight };
    return stack([{ ...sign, height: signHeight }, impliesArrow], 0, 'left');
  };
  return steps.map((step, i) => {
    const all = step.cells.flatMap(draw);
    const sign = isSideBySide && relationColumn(step.cells[1]!, all[1]!.height - decisionHeight);
    const pages = sign ? [row([all[0]!, sign, all[1]!], 0)] : all;
    const blocks = isCaptionSeparate
      ? [
          ...pages,
          ...(captions[i]!.height > 0 && (!isGrowing || i === steps.length - 1)
            ? [centredOnSlide(captions[i]!, room)]
            : []),
        ]
      : pages.map((it) => stack([it, captions[i]!], GAP, 'centre'));
    return blocks.map((it) => ({ ...it, title: step.title, description: '', stroke: 0.9 }));
  });
}

/** Words that have a slide to themselves. */
export function centredOnSlide(words: Block, { height }: Room): Block {
  return stack([space(0), words], Math.max(0, height - words.height) / 2, 'left');
}

/**
 * The height to ask for, so that the diagrams fill the room. Labels outside the rows make a diagram
 * taller than requested, and its rows may be too crowded to shrink.
 */
function fittedHeight(diagrams: readonly Diagram[], room: Room): { height: number; fits: boolean } {
  const excessAt = (height: number): number =>
    maxHeight(
      diagrams.flatMap((it) => panels(it, { ...room, height }).map((panel) => layOutPanel(panel))),
    ) - room.height;
  let { height } = room;
  let excess = excessAt(height);
  while (excess > TOLERANCE && height > 0) {
    height -= excess;
    excess = excessAt(height);
  }
  return { height, fits: excess <= TOLERANCE };
}

/** A slide that is this much too tall still has 8-point text once it is scaled to fit. */
const TOLERANCE = 6;

/** TeX's fonts are narrower than `measure` assumes, so a line holds more text by this factor. */
const TEX_WIDTH_FACTOR = 1.15;

function captionBlock(picture: Picture, width: number, legend: SheetOptions['legend']): Block {
  const legendBlocks = footerBlocks(
    { ...picture, caption: undefined, notes: [] },
    width,
    FONT,
    legend,
  );
  const words = stack(
    [...legendBlocks, ...footerBlocks(picture, TEX_WIDTH_FACTOR * width, FONT, false)],
    GAP,
    'centre',
  );
  return { ...words, width, items: [group(words.items, { x: (width - words.width) / 2, y: 0 })] };
}

/** If an execution is not next to the previous one, its heading shows the relation. */
function heading({ name, relation }: PictureCell, width: number, isSideBySide: boolean): Block {
  const words = `${isSideBySide ? '' : signOf({ relation })} ${name ?? ''}`.trim();
  return words ? textBlock(words, width, FONT + 1, 'name') : stack([], 0, 'left');
}

function maxHeight(blocks: readonly Block[]): number {
  return Math.max(...blocks.map((it) => it.height));
}

/** A diagram's panels. For a growing run, they stop at the panel with the latest visible event. */
function panels(diagram: Diagram, room: Room): readonly Geometry[] {
  const maxLabelLength = Math.max(0, ...diagram.arrows.map(({ label = '' }) => label.length));
  // An event column grows with the longest label, whereas a round has a fixed minimum width.
  const minColumnWidth =
    diagram.columns[0]?.kind === 'event' ? Math.min(40, 8 + 3 * maxLabelLength) : 60;
  const metrics = stretched(diagram, SLIDE, room, {
    row: [MIN_ROW_HEIGHT, 72],
    column: [minColumnWidth, 220],
  });
  const all = panelsOf(diagram, metrics, room.width);
  const partsOf = ({ arrows, marks }: Diagram) => [...arrows, ...marks];
  if (!partsOf(diagram).some((it) => it.hidden)) return all;
  return all.slice(
    0,
    1 + all.findLastIndex((it) => partsOf(it.diagram).some((part) => !part.hidden)),
  );
}

/** A chain's lemmas as a list, because bars would leave no room for readable titles. */
export function outlineSlides(outline: ChainOutline, { width, height }: Room): readonly Figure[] {
  const [lines, lineHeight] = [outlineLines(outline, 5), 1.4 * FONT];
  const maxLines = Math.floor(height / lineHeight) - 1;
  const note = text(
    { x: 0, y: height - lineHeight / 2 },
    'start',
    `up to 5 levels; ${OPENED_NOTE}`,
    SLIDE.small,
    'note',
  );
  return Array.from({ length: Math.ceil(lines.length / maxLines) }, (_, page) => {
    const items = lines
      .slice(page * maxLines, (page + 1) * maxLines)
      .flatMap((it, i) => [
        text(
          { x: FONT * it.path.length, y: (i + 0.5) * lineHeight },
          'start',
          it.title,
          FONT,
          'name',
        ),
        text({ x: width, y: (i + 0.5) * lineHeight }, 'end', linkCount(it.length), FONT, 'round'),
      ]);
    return {
      title: outline.title,
      description: '',
      stroke: 1,
      width,
      height,
      items: [...items, note],
    };
  });
}

/**
 * Splits a picture into the steps of a slide show. A chain shows each execution next to the
 * previous one, and a recovery shows one rollback at a time. A single run without rounds grows
 * message by message.
 */
export function frames(picture: Picture): readonly Picture[] {
  const { cells } = picture;
  // A part of a chain may supply its own captioned picture for each link.
  if (picture.links && cells.length > 1) return picture.links();
  const [first] = cells;
  if (first !== undefined && cells.length === 1)
    return prefixes(first.diagram).map((diagram) => {
      const name = first.name === picture.title ? undefined : first.name;
      return { ...picture, cells: [{ ...first, name, diagram }] };
    });
  const isRelated = cells.some((cell) => cell.relation !== undefined);
  // Cells without a relation such as ~ between them, as in a recovery, are shown one by one.
  if (!isRelated) return cells.map((cell) => ({ ...picture, cells: [cell] }));
  if (cells.length === 2) return [picture];
  return cells.slice(1).flatMap((cell, i) => {
    if (cell.relation === undefined) return [];
    const before = cells[i]!;
    const unmarked = { ...before, diagram: withoutChanges(before.diagram), relation: undefined };
    return { ...picture, cells: [unmarked, cell] };
  });
}

/** The prefixes of a run without rounds, one for each column in which something new appears. */
function prefixes(diagram: Diagram): readonly Diagram[] {
  if (diagram.columns.some((column) => column.kind !== 'event')) return [diagram];
  const events = [...diagram.arrows.map(({ to }) => to), ...diagram.marks.map(({ at }) => at)];
  const columns = [...new Set(events.map(({ column }) => column))].sort((a, b) => a - b);
  if (columns.length > MAX_STEPS)
    throw new SlidesTooLarge(
      `cannot animate ${grouped(columns.length)} steps: the limit for slides is ${MAX_STEPS}`,
      'draw a shorter part, or use --format pdf; for a Paxos log, --slots shows the last changes',
    );
  return columns.length === 0
    ? [diagram]
    : [...columns.slice(0, -1).map((column) => upToColumn(diagram, column)), diagram];
}

/** The diagram up to a column, showing messages that have arrived by then or never will. */
function upToColumn(diagram: Diagram, last: number): Diagram {
  return {
    ...diagram,
    arrows: diagram.arrows.map((arrow) => ({ ...arrow, hidden: arrow.to.column > last })),
    marks: diagram.marks.map((mark) => ({ ...mark, hidden: mark.at.column > last })),
    rollbacks: diagram.rollbacks && [],
  };
}

/** Clears the change marks, because earlier changes would distract from the current one. */
export function withoutChanges(diagram: Diagram): Diagram {
  const unchanged = <T>(it: T) => ({ ...it, changed: false });
  return {
    ...diagram,
    rows: diagram.rows.map((it) => ({ ...unchanged(it), omits: it.omits && unchanged(it.omits) })),
    arrows: diagram.arrows.map((it) => ({ ...unchanged(it), tells: false })),
    marks: diagram.marks.map(unchanged),
  };
}
