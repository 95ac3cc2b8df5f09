import { discOf, type Emphasis, type Row, rowName } from '../../../model/diagram.js';
import { measure } from '../../../model/label.js';
import type { Item, Point, Role } from '../../figure.js';
import { line, text } from '../../items.js';
import { moved } from '../../plane.js';
import * as symbols from '../../symbols.js';
import { type Geometry, nameGap } from '../geometry.js';

/** Draws a process's line in stretches, each over the previous ones, and the = or ≠ after it. */
export function processLine(geometry: Geometry, row: Row, index: number): readonly Item[] {
  const { start, end, metrics, diagram } = geometry;
  const y = geometry.y(index);
  const stretch = (from: number, to: number, role: Role, emphasis: Emphasis): readonly Item[] =>
    from < to ? [line({ x: from, y }, { x: to, y }, role, emphasis)] : [];

  const aliveUntil = endOfLife(geometry, row);
  const litUntil = Math.min(aliveUntil, endOfHighlight(geometry, row));
  const noticesFrom = startOfNoticing(geometry, row);
  const isFaint = row.lit || row.emphasis === 'muted' || diagram.isCell;
  const signCentre = { x: end + 2.3 * metrics.cross, y };

  return [
    ...stretch(aliveUntil, end, 'dead', 'plain'),
    ...stretch(litUntil, aliveUntil, 'process', isFaint ? 'muted' : 'plain'),
    ...stretch(start, litUntil, 'process', 'lit'),
    ...stretch(noticesFrom, aliveUntil, 'process', 'changed'),
    ...(row.sign ? symbols.equality(signCentre, row.sign, metrics.cross) : []),
  ];
}

/** Returns where a process crashes, or else the end of its line. */
function endOfLife(geometry: Geometry, { crash }: Row): number {
  if (crash === undefined) {
    return geometry.end;
  }
  return crash === 'before' ? geometry.start : geometry.crash(crash).x;
}

/** Returns how far the highlighted process has seen a line, or how much of it a rollback keeps. */
function endOfHighlight(geometry: Geometry, { lit }: Row): number {
  if (lit === undefined) {
    return geometry.start;
  }
  return lit === 'end' ? Number.POSITIVE_INFINITY : geometry.x(lit);
}

/** Returns the point from which a process can distinguish this execution from the other one. */
function startOfNoticing(geometry: Geometry, { notices }: Row): number {
  if (notices === undefined) {
    return Number.POSITIVE_INFINITY;
  }
  return notices === 'before' ? geometry.start : geometry.x(notices);
}

/** Draws a process's name and input. The halos around changes are filled, so they come first. */
export function nameAndInput(geometry: Geometry, row: Row, index: number): readonly Item[] {
  const { valueWidth, metrics, diagram } = geometry;
  const { font, discRadius } = metrics;
  const name = rowName(row);
  const input = geometry.value(index);
  const nameEnd = moved(input, -valueWidth / 2 - nameGap(metrics));

  const items: Item[] = [];
  if (diagram.labels && row.omits?.changed) {
    const width = 0.9 * measure(name, font);
    const centre = moved(nameEnd, -width / 2, 0.15 * font);
    items.push(symbols.halo(centre, width, 1.05 * font));
  }
  if (row.value !== undefined && row.changed) {
    items.push(symbols.halo(input, valueWidth, 2 * discRadius));
  }

  const emphasis = labelEmphasis(row);
  if (diagram.labels) {
    items.push(text(nameEnd, 'end', name, font, metrics.names, emphasis));
  }
  if (row.value !== undefined) {
    items.push(...symbols.disc(input, discOf(diagram, row.value), metrics, emphasis, valueWidth));
  }
  if (row.dots) {
    items.push(...ellipsisBelow(geometry, input));
  }
  return items;
}

function labelEmphasis({ lit, emphasis }: Row): Emphasis {
  if (lit) {
    return 'lit';
  }
  return emphasis === 'muted' ? 'muted' : 'plain';
}

/** Draws three dots between an input and the next one. */
function ellipsisBelow(
  { rowHeight, diagram, metrics: { discRadius } }: Geometry,
  input: Point,
): readonly Item[] {
  const gapBetweenInputs = rowHeight - 2 * discRadius;
  const spacing = Math.min(0.45 * discRadius, gapBetweenInputs / 4);
  const centres = [-spacing, 0, spacing].map((down) => moved(input, 0, rowHeight / 2 + down));
  return centres.map((centre) => symbols.dot(centre, discRadius / (diagram.hasRanges ? 5.5 : 8)));
}
