import type { Arrow, Mark, Row } from '../../../model/diagram.js';
import type { Spot } from '../../../model/grid.js';
import { shownEmphasis } from '../drawn-part.js';
import type { Geometry } from '../geometry.js';
import { isNamedBelow } from './marks.js';
import { endsAtBar } from './messages.js';

/*
 * The keys under which `layOutPanel` caches its layers. Each must cover everything that its layer
 * reads. It may leave out other fields, so that more layers are equal.
 */

export function messageKey(geometry: Geometry, arrow: Arrow): string {
  const { from, to, fate, tampered, control, cut, reach, tells } = arrow;
  // The places of a bar and of a cross depend on the other arrows.
  const tailX = geometry.tail(arrow).x;
  const barX = endsAtBar(arrow) ? geometry.lossBar(to).x : undefined;
  const course = `${spotKey(from)} ${spotKey(to)} ${cut} ${reach} ${tailX} ${barX}`;
  return `${course} ${fate} ${tampered} ${control} ${tells} ${shownEmphasis(arrow)}`;
}

export function barKey(geometry: Geometry, arrow: Arrow): string {
  const { x, y } = geometry.tip(arrow);
  const { radius } = geometry.lossBar(arrow.to);
  return `${x} ${y} ${radius} ${shownEmphasis(arrow)}`;
}

function spotKey({ row, side, column }: Spot): string {
  return `${row}${side}${column}`;
}

/** Covers the places of the crashes, which depend on the arrows around them. */
export function crashesKey(geometry: Geometry): string {
  const crashes = geometry.diagram.marks.filter(({ kind }) => kind === 'crash');
  return crashes.map(({ at }) => `${geometry.crash(at).x} ${geometry.isCrashInTheWay(at)}`).join();
}

export function markKey(geometry: Geometry, mark: Mark): string {
  return `${JSON.stringify(mark)} ${isNamedBelow(geometry, mark)}`;
}

export function lineKey(_: Geometry, row: Row): string {
  return JSON.stringify({ ...row, value: undefined, changed: undefined });
}

export function nameKey(_: Geometry, row: Row): string {
  return JSON.stringify({ ...row, crash: undefined, crashesAtStart: undefined });
}
