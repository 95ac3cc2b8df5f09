import type { Diagram } from '../../../model/diagram.js';
import type { Item, Point } from '../../figure.js';
import { text } from '../../items.js';
import type { Geometry } from '../geometry.js';

/** The headings above a counterexample's inputs and final decisions. */
export function valueHeadings(geometry: Geometry): readonly Item[] {
  const { diagram, metrics, isHeaded, valueWidth } = geometry;
  // An interactive board puts its decisions in the right margin (`tail`), under its own headings.
  if (!hasValueHeadings(diagram) || !isHeaded || metrics.tail > 0) return [];
  const above = ({ x }: Point, words: string): Item =>
    text({ x, y: 0.85 * metrics.labelFont }, 'middle', words, metrics.labelFont, 'round');
  const last = diagram.marks.find(
    ({ kind, at }) =>
      kind === 'decide' && at.side === 'end' && at.column === diagram.columns.length - 1,
  );
  return [
    ...(valueWidth > 0 ? [above(geometry.value(0), 'input')] : []),
    ...(last ? [above(geometry.decision(last).at, 'decides')] : []),
  ];
}

/** A diagram in another language leaves these words to the legend, which can be translated. */
export function hasValueHeadings({ violation, columns, roundWord }: Diagram): boolean {
  return violation !== undefined && roundWord === undefined && columns[0]?.kind === 'round';
}
