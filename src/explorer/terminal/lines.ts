import { wrapped } from '../../draw/render/text.js';
import type { Meaning } from '../../report/style.js';
import { visible } from '../../support/text/escape.js';

/** A line of the screen, before it is scrolled and coloured. */
export interface ScreenLine {
  readonly text: string;
  readonly look?: Meaning | 'diagram' | undefined;
}

/** Empty lines give way if the screen is too short. */
export const SPACER: ScreenLine = { text: '' };

/** Wraps words that may be the user's. They start after `lead`, and continue below its end. */
export function prose(
  words: string,
  width: number,
  look?: Meaning,
  lead = '',
): readonly ScreenLine[] {
  if (words === '') return [];
  return wrapped(visible(words).split(' '), ' ', Math.max(1, width - lead.length)).map(
    (line, i) => ({
      text: (i === 0 ? lead : ' '.repeat(lead.length)) + line,
      look,
    }),
  );
}

/** Wraps phrases without breaking any of them. */
export function phrases(
  all: readonly string[],
  width: number,
  look?: ScreenLine['look'],
): readonly ScreenLine[] {
  return wrapped(all.map(visible), '  ', width).map((text) => ({ text, look }));
}
