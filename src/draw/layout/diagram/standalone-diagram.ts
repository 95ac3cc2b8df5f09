import { itemAt } from '../../../support/collections/item-at.js';
import type { Diagram } from '../../model/diagram.js';
import { measure } from '../../model/label.js';
import { stack } from '../arrange.js';
import type { Block } from '../figure.js';
import { text } from '../items.js';
import { drawnPart } from './drawn-part.js';
import { fittedMetrics } from './fitted-metrics.js';
import { Geometry } from './geometry.js';
import { type ItemCache, layOutPanel } from './layers/lay-out-panel.js';
import type { Metrics } from './metrics.js';
import { type ColumnRange, panels, slice, withLetters } from './panels.js';

/*
 * Turns a space-time diagram that stands on its own into lines, boxes and text:
 *
 * 1. `drawnPart` decides what is shown, and what fades into the background.
 * 2. `fittedMetrics` chooses the height of the rows and the width of the columns.
 * 3. `Geometry` finds the position of everything, in each panel if the diagram is too wide for one.
 * 4. `layOutPanel` puts the symbols at those positions (`layers/`).
 *
 * A message that leads from one panel to another is cut in two, and a letter joins its parts.
 *
 * The cells of a table do not pass through here, because `table/table-grid.ts` chooses their sizes.
 */

interface Panel extends Block {
  /** Whether it has arrows that start in an earlier panel. */
  readonly continuesArrows: boolean;
  readonly geometry: Geometry;
}

/**
 * Lays out a diagram in as many panels as it takes to keep each within `width`. The panels are
 * meant to be stacked vertically.
 */
export function layOutDiagram(
  diagram: Diagram,
  metrics: Metrics,
  width: number,
  cache?: ItemCache,
): readonly Panel[] {
  return panelsOf(diagram, metrics, width).map((geometry, index) => {
    const body = layOutPanel(geometry, cache);
    const continuesArrows = geometry.diagram.arrows.some(({ cut }) => cut === 'from');
    if (index === 0 || !diagram.marksContinuation) {
      return { ...body, continuesArrows, geometry };
    }

    const heading = continuationHeading(geometry, continuesArrows);
    return { ...stack([heading, body], 0, 'left'), continuesArrows, geometry };
  });
}

/** Says that a panel continues the previous one, and explains the letters if there is room. */
function continuationHeading({ metrics, width }: Geometry, hasLetters: boolean): Block {
  const { labelFont: font, edge } = metrics;
  const short = 'continued from above';
  const long = `${short}; letters join the parts of a message`;
  const words = hasLetters && measure(long, font) < width ? long : short;

  const items = [text({ x: edge, y: font / 2 }, 'start', words, font, 'note')];
  return { width, height: 1.2 * font, items };
}

/** Returns the geometry of each panel of a diagram, which is steps 1 to 3 of its layout. */
export function panelsOf(fullDiagram: Diagram, usual: Metrics, width: number): readonly Geometry[] {
  const diagram = drawnPart(fullDiagram);
  const metrics = fittedMetrics(diagram, usual, width);
  const whole = new Geometry(diagram, metrics);

  const ranges = columnRanges(whole, width);
  if (ranges.length === 1) {
    return [whole];
  }

  const lettered = withLetters(diagram, ranges);
  return ranges.map(([from, to]) => {
    const panel = slice(lettered, from, to);
    return new Geometry(panel, whole.axis.withRoomForLetters(panel, metrics));
  });
}

/** Chooses the columns of each panel, so that it fits within `width` and cuts few messages. */
function columnRanges(geometry: Geometry, width: number): readonly ColumnRange[] {
  const { diagram, metrics, axis, edges, margin } = geometry;
  const inTransit = messagesInTransit(diagram);

  // A diagram that was stretched to this width must fit in it despite rounding errors.
  const available = width - margin + 0.01;
  const isTooWide = itemAt(edges, -1) - itemAt(edges, 0) > available;
  const mayCutMessages = isTooWide && inTransit.some((count) => count > 0);
  // The letters of cut messages take half an event's width at either edge of a panel.
  const letterRoom = mayCutMessages ? metrics.event : 0;

  return panels(edges, axis.breakCosts(diagram, inTransit), available - letterRoom);
}

/** Counts the messages that are in transit at the start of each column. */
function messagesInTransit({ columns, arrows }: Diagram): readonly number[] {
  const sentMinusEnded = new Map<number, number>();
  for (const { from, to } of arrows) {
    sentMinusEnded.set(from.column, (sentMinusEnded.get(from.column) ?? 0) + 1);
    sentMinusEnded.set(to.column, (sentMinusEnded.get(to.column) ?? 0) - 1);
  }

  const counts: number[] = [];
  let count = 0;
  for (const column of columns.keys()) {
    counts.push(count);
    count += sentMinusEnded.get(column) ?? 0;
  }
  return counts;
}
