import { groupBy } from '../../../../support/collections/groups.js';
import { itemAt } from '../../../../support/collections/item-at.js';
import type { Arrow } from '../../../model/diagram.js';
import type { Column } from '../../../model/grid.js';
import type { Item } from '../../figure.js';
import { line } from '../../items.js';
import * as symbols from '../../symbols.js';
import { roleOf, shownEmphasis } from '../drawn-part.js';
import type { Geometry } from '../geometry.js';

/** Groups messages by the column in which they are sent, with the prominent ones on top. */
export function sentPerColumn(
  arrows: readonly Arrow[],
  columns: readonly Column[],
): readonly Arrow[][] {
  const depthOf = ({ emphasis, tampered, fate }: Arrow): number =>
    Number(emphasis === 'lit' || tampered === 'forged' || fate === 'lost');

  const backToFront = arrows.toSorted((a, b) => depthOf(a) - depthOf(b));
  const sent = groupBy(backToFront, ({ from }) => from.column);
  return columns.map((_, column) => sent.get(column) ?? []);
}

/** Draws a message as a line, perhaps with bends, that has a head if it arrives in this panel. */
export function message(geometry: Geometry, arrow: Arrow): readonly Item[] {
  const from = geometry.tail(arrow);
  const tip = geometry.tip(arrow);
  // The news of a change is wavy, because a thick arrow would be taken for a restored message.
  if (arrow.tells && !arrow.changed) {
    const amplitude = geometry.metrics.cross / 3;
    return symbols.wavyArrow(from, tip, amplitude);
  }

  const role = roleOf(arrow);
  const emphasis = shownEmphasis(arrow);
  const items: Item[] = [];
  let corner = from;
  for (const bend of geometry.axis.bends(geometry, arrow)) {
    items.push(line(corner, bend, role, emphasis));
    corner = bend;
  }

  const arrives = arrow.fate === 'received' && arrow.cut !== 'to';
  const last = arrives
    ? symbols.arrow(corner, tip, emphasis, role)
    : line(corner, tip, role, emphasis);
  return [...items, last];
}

/** Draws an ordinary message faintly, and any other one as usual. */
export function messageInCrowd(geometry: Geometry, arrow: Arrow): readonly Item[] {
  if (roleOf(arrow) !== 'message' || arrow.emphasis === 'lit') {
    return message(geometry, arrow);
  }
  return [symbols.arrow(geometry.point(arrow.from), geometry.tip(arrow), 'plain', 'crowded')];
}

export function endsAtBar({ fate, cut }: Arrow): boolean {
  return fate === 'lost' && cut !== 'to';
}

/** Draws the bar at which a lost message ends. */
export function lossBar(geometry: Geometry, arrow: Arrow): readonly Item[] {
  const { radius } = geometry.lossBar(arrow.to);
  return [symbols.bar(geometry.tip(arrow), radius, shownEmphasis(arrow))];
}

/** Picks one of the messages that end at each bar, preferably a changed one, for each column. */
export function barsPerColumn(arrows: readonly Arrow[]): readonly Arrow[][] {
  // A message that stops on its own course has a bar to itself.
  const barOf = ({ from, to, reach }: Arrow): string =>
    `${to.row} ${to.column} ${reach ? from.row : ''}`;
  const bars = groupBy(arrows.filter(endsAtBar), barOf);
  const picked = [...bars.values()].map(
    (stopped) => stopped.find((arrow) => shownEmphasis(arrow) === 'changed') ?? itemAt(stopped, 0),
  );
  return [...groupBy(picked, ({ to }) => to.column).values()];
}
