import { itemAt } from '../../../../support/collections/item-at.js';
import type { Row } from '../../../model/diagram.js';
import type { Column } from '../../../model/grid.js';
import { measure } from '../../../model/label.js';
import { roundLabel } from '../../../model/round-label.js';
import type { Item } from '../../figure.js';
import { box, line, text } from '../../items.js';
import type { Geometry } from '../geometry.js';
import { hasValueHeadings } from './value-headings.js';

/** Highlights a Byzantine process, a witness, or a correct viewer that notices no difference. */
export function band(geometry: Geometry, row: Row, index: number): readonly Item[] {
  const { width, metrics, rowHeight, diagram } = geometry;
  // A table draws its viewer's band itself.
  const isViewer = row.emphasis === 'lit' && !diagram.isCell;
  const hasSameView = row.sign !== '≠' && !row.notices && !row.isFaulty;
  const isWitness = row.isWitness?.includes(true) || (isViewer && hasSameView);
  if (!row.isByzantine && !isWitness) {
    return [];
  }

  const centre = { x: width / 2, y: geometry.y(index) };
  const height = Math.min(0.92 * rowHeight, 3.1 * metrics.discRadius);
  return [box(centre, width, height, height / 4, row.isByzantine ? 'tint5' : 'witness')];
}

/** Draws the frame around the inputs and the lines. */
export function frame({ start, end, valueWidth, height, isHeaded, metrics }: Geometry): Item {
  // Half of the stroke is outside the frame, and must stay within the padding.
  const left = start - valueWidth - Math.min(4, metrics.edge - 0.5);
  const right = end + 2;
  const top = (isHeaded ? metrics.header : metrics.edge) + 1;
  const bottom = height - metrics.edge;

  const centre = { x: (left + right) / 2, y: (top + bottom) / 2 };
  return box(centre, right - left, bottom - top, 4, 'edge');
}

/** Draws the heading of a round or a gap, and the line that separates it from the previous one. */
export function headingAndBoundary(
  geometry: Geometry,
  column: Column,
  index: number,
): readonly Item[] {
  if (column.kind === 'event') {
    return [];
  }

  const { edges, metrics, isHeaded, height } = geometry;
  const { labelFont, header, edge } = metrics;
  const x = itemAt(edges, index);
  const width = itemAt(edges, index + 1) - x;

  const items: Item[] = [];
  if (isHeaded) {
    const words = column.kind === 'gap' ? '⋯' : roundHeading(geometry, column.round, width);
    const centre = { x: x + width / 2, y: 0.85 * labelFont };
    items.push(text(centre, 'middle', words, labelFont, 'round'));
  }
  if (index > 0) {
    items.push(line({ x, y: isHeaded ? header : edge }, { x, y: height - edge }, 'boundary'));
  }
  return items;
}

/** Returns `round 3`, or only the number if that is too wide. */
function roundHeading({ diagram, metrics }: Geometry, round: number, width: number): string {
  const full = roundLabel(round, diagram.roundWord);
  // The headings of the inputs and the decisions reach into the first and the last round.
  const margin = hasValueHeadings(diagram) ? 2 * metrics.labelFont : 4;
  return measure(full, metrics.labelFont) < width - margin ? full : `${round}`;
}
