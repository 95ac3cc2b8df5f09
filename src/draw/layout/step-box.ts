import type { Diagram, Mark } from '../model/diagram.js';
import { measure } from '../model/label.js';
import { splitLabel } from '../model/label-parts.js';
import type { CentredBox, Item } from './figure.js';
import { box, text } from './items.js';
import type { Metrics } from './metrics.js';
import { moved } from './plane.js';

/*
 * A timed diagram orders all events by time. It draws a step that has a text as a box on its
 * process's line.
 */

export function isBoxed({ isTimed }: Diagram, mark: Mark): boolean {
  return isTimed === true && mark.text !== undefined;
}

const LEADING = 1.2;

export function boxSize(
  { text = '' }: Mark,
  { small }: Metrics,
): { width: number; height: number } {
  const lines = boxLines(text);
  // `measure` is generous for lower-case words, so it includes the padding.
  const width = Math.max(...lines.map((line) => measure(line, small)));
  return { width, height: (LEADING * lines.length + 0.5) * small };
}

/** The height of a diagram's highest box, or 0 if it has none. */
export function maxBoxHeight(diagram: Diagram, metrics: Metrics): number {
  const boxes = diagram.marks.filter((mark) => isBoxed(diagram, mark));
  return Math.max(0, ...boxes.map((mark) => boxSize(mark, metrics).height));
}

export function stepBox(
  mark: Mark,
  { at, width, height }: CentredBox,
  small: number,
): readonly Item[] {
  const lines = boxLines(mark.text ?? '');
  const words = lines.map((line, i) =>
    text(
      moved(at, 0, (i - (lines.length - 1) / 2) * LEADING * small),
      'middle',
      line,
      small,
      'label',
    ),
  );
  const role = mark.kind === 'decide' ? 'chosen' : 'link';
  return [box(at, width, height, small / 3, role, mark.emphasis), ...words];
}

/** A box with more characters than this per line gets more than two lines. */
const MAX_LINE_LENGTH = 18;

/**
 * Wraps a text into `maxLines` lines that are as short as possible. A number stays with its noun.
 */
export function boxLines(
  content: string,
  maxLines = Math.max(2, Math.ceil(content.length / MAX_LINE_LENGTH)),
): readonly string[] {
  const words = splitLabel(content, / (?!\d)/);
  for (let maxLength = Math.floor(content.length / maxLines); ; maxLength++) {
    const lines: string[] = [];
    for (const word of words) {
      const longer = `${lines.at(-1)} ${word}`;
      if (lines.length > 0 && longer.length <= maxLength) lines[lines.length - 1] = longer;
      else lines.push(word);
    }
    if (lines.length <= maxLines) return lines;
  }
}
