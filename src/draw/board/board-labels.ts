import { groupBy } from '../../collections/groups.js';
import { type Label, placeLabels } from '../layout/arrow-labels.js';
import type { CentredBox } from '../layout/figure.js';
import type { Geometry } from '../layout/geometry.js';
import { moved } from '../layout/plane.js';
import { measure } from '../model/label.js';
import { type Board, boardMessages, handleName, type MessageHandle, spotsOf } from './board.js';

/** The height of a label, and the gap that is kept free around it, in pixels. */
const [HEIGHT, GAP] = [17, 3];

/** The area at the end of a round in which arrowheads meet, and lost messages stop. */
const ARRIVALS = { width: 26, height: 24 };

/**
 * Places one box on each message of a Byzantine board that has a label or a handle. A label serves
 * as its message's handle. The boxes avoid each other and the arrowheads, and are keyed by handle
 * name.
 */
export function messageBoxes(board: Board, geometry: Geometry): ReadonlyMap<string, CentredBox> {
  const { handles = [], tampering, comparison } = board;
  const textOf = (it: MessageHandle): string => tampering?.(it)?.label ?? '';
  const named = [...boardMessages(board).filter(textOf), ...handles]
    .filter((it) => it.kind === 'message')
    .map((it) => [handleName(it), it] as const);
  const labelOf = (it: MessageHandle): Label => {
    const { from, to } = spotsOf(it);
    const width = Math.max(HEIGHT, measure(textOf(it), geometry.metrics.small) + 9);
    const arrow = { from: geometry.point(from), to: geometry.point(to) };
    return { arrow, width: width + GAP, height: HEIGHT + GAP, frame: 'value' };
  };
  const lines = comparison.processes.map((p) => geometry.y(p));
  const arrivalsIn = (round: number): readonly CentredBox[] =>
    comparison.processes.map((row) => {
      const end = geometry.point({ row, column: round - 1, side: 'end' });
      return { at: moved(end, 2 - ARRIVALS.width / 2), ...ARRIVALS };
    });
  const boxes = new Map<string, CentredBox>();
  let earlier: readonly CentredBox[] = [];
  const all = [...new Map(named).values()].sort((a, b) => a.round - b.round);
  for (const [round, messages] of groupBy(all, (it) => it.round)) {
    const arrivals = [round - 1, round].filter((it) => it > 0).flatMap(arrivalsIn);
    const taken = [...geometry.margins(), ...arrivals, ...earlier];
    earlier = placeLabels(messages.map(labelOf), { boxes: taken, lines, arrows: [] });
    for (const [i, { at, width }] of earlier.entries())
      boxes.set(handleName(messages[i]!), { at, width: width - GAP, height: HEIGHT });
  }
  return boxes;
}
