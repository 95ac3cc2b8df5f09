import { type Diagram, discOf, type Mark } from '../../../model/diagram.js';
import { measure } from '../../../model/label.js';
import { isInFramedColumn } from '../drawn-part.js';
import type { Metrics } from '../metrics.js';

/** Returns the room for the decisions and checkpoint names of the last column. */
export function textOverhang(diagram: Diagram, metrics: Metrics): number {
  const frameWidth = 1.5 * metrics.discRadius;
  const widths = lastMarks(diagram).map((mark) => {
    const textWidth = measure(mark.text ?? '', metrics.labelFont);
    return isInFramedColumn(diagram, mark) ? textWidth + frameWidth : textWidth;
  });
  return Math.max(0, ...widths);
}

export function lastMarks({ marks, columns }: Diagram): readonly Mark[] {
  return marks.filter(({ at }) => at.column === columns.length - 1);
}

/** Returns the width of the disc around a decision, which is a circle unless the value is long. */
export function decisionWidth(diagram: Diagram, { text = '' }: Mark, metrics: Metrics): number {
  const { discRadius: radius, labelFont: font } = metrics;
  return Math.max(2 * radius, measure(discOf(diagram, text).label, font) + radius);
}

/** Returns the radius of a bar that nothing is close to. It is a little larger than a crash. */
export function fullBarRadius({ cross }: Metrics): number {
  return 1.15 * cross;
}
