import type { Block } from '../layout/figure.js';
import { text } from '../layout/items.js';
import { withTypesetFailures } from '../model/label-parts.js';
import { proseLines, proseWidth } from './prose-width.js';

export interface TitleStyle {
  /** The font size of a name, and that of a title with several words. */
  readonly nameFont: number;
  readonly wordsFont: number;
  /** The width at which a title wraps, unless it would then have too many lines. */
  readonly limit: number;
}

const MAX_LINES = 3;

/** The title above a cell. Its last line is level with the names of the other cells. */
export function titleBlock(title: string | undefined, style: TitleStyle): Block {
  const words = withTypesetFailures(title ?? '');
  const font = words.includes(' ') ? style.wordsFont : style.nameFont;
  let lines = proseLines(words, style.limit, font);
  for (let limit = style.limit; lines.length > MAX_LINES; limit *= 1.1)
    lines = proseLines(words, limit, font);
  const leading = (/[_^]/.test(words) ? 1.5 : 1.25) * font;
  const width = Math.max(0, ...lines.map((it) => proseWidth(it, font)));
  const items = lines.map((line, i) =>
    text({ x: width / 2, y: 0.75 * style.nameFont + i * leading }, 'middle', line, font, 'name'),
  );
  return { width, height: 1.5 * style.nameFont + Math.max(0, lines.length - 1) * leading, items };
}
