import { discOf, type Mark } from '../../../model/diagram.js';
import { measure } from '../../../model/label.js';
import type { Item, Point } from '../../figure.js';
import { box, text } from '../../items.js';
import { moved } from '../../plane.js';
import * as symbols from '../../symbols.js';
import { isBoxed } from '../axes/axis-of.js';
import type { Geometry } from '../geometry.js';
import { stepBox } from '../step-box.js';

/** Draws a local step, a crash, a decision or a checkpoint. */
export function markSymbol(geometry: Geometry, mark: Mark): readonly Item[] {
  const { diagram, metrics } = geometry;
  if (mark.hidden) {
    return [];
  }
  if (isBoxed(diagram, mark)) {
    return stepBox(mark, geometry.box(mark), metrics.labelFont);
  }

  switch (mark.kind) {
    case 'compute':
      return [symbols.dot(geometry.point(mark.at), metrics.dot, mark.emphasis)];
    case 'crash':
      return crashSymbol(geometry, mark);
    case 'decide':
      return decisionSymbol(geometry, mark);
    case 'checkpoint':
      return checkpointSymbol(geometry, mark);
  }
}

function crashSymbol(geometry: Geometry, { at, changed }: Mark): readonly Item[] {
  const centre = geometry.crash(at);
  const radius = geometry.metrics.cross;
  const size = 3 * radius;
  const backing = geometry.isCrashInTheWay(at)
    ? [box(centre, size, size, radius / 2, 'paper')]
    : [];
  const behind = changed ? [symbols.halo(centre, size, size)] : backing;
  return [...behind, symbols.cross(centre, radius)];
}

/** Draws a decision in a disc, like an input. In a plain run without rounds, it is in a box. */
function decisionSymbol(geometry: Geometry, mark: Mark): readonly Item[] {
  const { diagram, metrics } = geometry;
  const { emphasis, text: value = '' } = mark;
  const place = geometry.decision(mark);
  const { at, width, height } = place;

  if (mark.isWrong) {
    // The frame has added the same amount to the disc's width and to its height.
    const discWidth = width - height + 2 * metrics.discRadius;
    return [symbols.contradiction(place), ...symbols.disc(at, value, metrics, emphasis, discWidth)];
  }
  if (mark.at.side === 'middle' && !diagram.violation) {
    const outline = box(at, width, height, 3, 'decide', emphasis);
    return [outline, text(at, 'middle', value, metrics.labelFont, 'value')];
  }
  return symbols.disc(at, discOf(diagram, value), metrics, emphasis, width);
}

function checkpointSymbol(geometry: Geometry, mark: Mark): readonly Item[] {
  const { discRadius, labelFont } = geometry.metrics;
  const centre = geometry.point(mark.at);
  const height = 1.6 * discRadius;
  const block = box(centre, discRadius, height, 1, 'checkpoint', mark.emphasis);
  if (!mark.text) {
    return [block];
  }

  const { above, below } = namePlaces(geometry, mark);
  const at = isNamedBelow(geometry, mark) ? below : above;
  return [block, text(at, 'middle', mark.text, labelFont, 'label')];
}

/** Whether a checkpoint's name goes below it, because only that side is free of messages. */
export function isNamedBelow(geometry: Geometry, mark: Mark): boolean {
  const { diagram, metrics } = geometry;
  // Rollback arrows take the space below the lines.
  if (mark.kind !== 'checkpoint' || !mark.text || diagram.rollbacks?.length) {
    return false;
  }

  const { above, below } = namePlaces(geometry, mark);
  const size = { width: measure(mark.text, metrics.labelFont), height: metrics.labelFont };
  return !geometry.isClear({ at: above, ...size }) && geometry.isClear({ at: below, ...size });
}

function namePlaces(geometry: Geometry, checkpoint: Mark): { above: Point; below: Point } {
  const { discRadius, labelFont } = geometry.metrics;
  const centre = geometry.point(checkpoint.at);
  const offset = discRadius + labelFont / 2;
  return { above: moved(centre, 0, -offset), below: moved(centre, 0, offset) };
}
