import { groupBy } from '../../../../support/collections/groups.js';
import { itemAt } from '../../../../support/collections/item-at.js';
import type { Diagram, Mark } from '../../../model/diagram.js';
import type { Spot } from '../../../model/grid.js';
import type { Metrics } from '../metrics.js';
import { decisionWidth, fullBarRadius, textOverhang } from './mark-widths.js';
import { axisWithoutBoxes, type PlacedColumns, type TimeAxis } from './time-axis.js';

/** A column is a causal step. If messages are lost in it, it starts with room for their bars. */
export const CAUSAL_AXIS: TimeAxis = axisWithoutBoxes(placeSteps);

function placeSteps(diagram: Diagram, metrics: Metrics, left: number): PlacedColumns {
  const { columns, arrows, marks } = diagram;
  const spots = [...arrows.flatMap(({ from, to }) => [from, to]), ...marks.map(({ at }) => at)];
  const events = eventsByColumn(spots);
  const losses = eventsByColumn(arrows.filter(({ fate }) => fate === 'lost').map(({ to }) => to));
  const decisions = groupBy(marks.filter(isDecisionEvent), ({ at }) => at.column);
  const barRoom = (column: number) => (losses.has(column) ? 4 * metrics.cross : 0);

  // A column moves right until none of its events overlaps that process's last decision.
  const decisionEndByRow = new Map<number, number>();
  const earliestEdge = ({ row, column }: Spot): number => {
    const hasBar = losses.get(column)?.some((loss) => loss.row === row);
    const decisionEnd = decisionEndByRow.get(row) ?? Number.NEGATIVE_INFINITY;
    return hasBar ? decisionEnd + metrics.event / 2 : decisionEnd;
  };

  const edges: number[] = [];
  let x = left;
  for (const column of columns.keys()) {
    x = Math.max(x, ...(events.get(column) ?? []).map(earliestEdge));
    edges.push(x);
    x += barRoom(column);
    for (const decision of decisions.get(column) ?? []) {
      decisionEndByRow.set(decision.at.row, x + decisionWidth(diagram, decision, metrics));
    }
    x += metrics.event;
  }
  edges.push(x);

  return {
    edges,
    overhang: textOverhang(diagram, metrics),
    middleOf: (column) => itemAt(edges, column) + barRoom(column) + metrics.event / 2,
    crashOffset: () => metrics.pad,
    lossBar: ({ column }) => ({
      x: itemAt(edges, column) + 0.65 * barRoom(column),
      radius: fullBarRadius(metrics),
    }),
  };
}

/** Groups spots by column, apart from the ends of cut messages, which are at a panel's edges. */
function eventsByColumn(spots: readonly Spot[]): ReadonlyMap<number, readonly Spot[]> {
  const events = spots.filter(({ side }) => side === 'middle');
  return groupBy(events, ({ column }) => column);
}

function isDecisionEvent({ kind, at }: Mark): boolean {
  return kind === 'decide' && at.side === 'middle';
}
