import type { Mark } from '../../model/diagram.js';
import { joinedWhile, measure } from '../../model/label.js';
import { splitLabel } from '../../model/label-parts.js';
import type { CentredBox, Item } from '../figure.js';
import { box, text } from '../items.js';
import { moved } from '../plane.js';
import type { Metrics } from './metrics.js';

/*
 * A timed diagram orders all events by time. It draws a step that has a text as a box on its
 * process's line.
 */

const LEADING = 1.2;

export function boxSize(
  { text = '' }: Mark,
  { labelFont }: Metrics,
): { width: number; height: number } {
  const lines = boxLines(text);
  // `measure` is generous for lower-case words, so it includes the padding.
  const width = Math.max(...lines.map((line) => measure(line, labelFont)));
  return { width, height: (LEADING * lines.length + 0.5) * labelFont };
}

export function stepBox(
  mark: Mark,
  { at, width, height }: CentredBox,
  labelFont: number,
): readonly Item[] {
  const lines = boxLines(mark.text ?? '');
  const words = lines.map((line, i) =>
    text(
      moved(at, 0, (i - (lines.length - 1) / 2) * LEADING * labelFont),
      'middle',
      line,
      labelFont,
      'label',
    ),
  );
  const role = mark.kind === 'decide' ? 'chosen' : 'link';
  return [box(at, width, height, labelFont / 3, role, mark.emphasis), ...words];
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
    const lines = joinedWhile(words, (line) => line.length <= maxLength);
    if (lines.length <= maxLines) return lines;
  }
}
