import { plural } from '../../support/text/count.js';
import { list } from '../../support/text/list.js';
import { codePoint } from '../model/label.js';
import { missingAccents, missingCharacters } from '../render/tex.js';
import { UNIT } from '../render/tikz.js';
import { type FittedFigure, LEGIBLE_TEXT } from './fit.js';
import { shareOf } from './width.js';

/* Tells the user where LaTeX will not show a figure as it was requested. */

/** Notes on the characters that the TeX source of a figure or a worksheet could not keep. */
export function characterNotes(source: string, noun: 'figure' | 'worksheet'): readonly string[] {
  const missing = missingCharacters(source);
  const accented = missingAccents(source);
  const codePoints = plural(missing.length, 'its code point', 'their code points');
  const accents = plural(accented.length, 'an accent', 'accents');
  return [
    ...characterNote(missing, `the ${noun} shows ${codePoints}`),
    ...characterNote(accented, `the ${noun} leaves out ${accents}`),
  ];
}

/** A note lists at most this many characters. */
const MAX_LISTED = 5;

function characterNote(characters: readonly string[], result: string): readonly string[] {
  if (characters.length === 0) return [];
  const listed = characters.slice(0, MAX_LISTED).map((it) => `${it} (${codePoint(it)})`);
  const more = characters.length > MAX_LISTED ? [`${characters.length - MAX_LISTED} more`] : [];
  return [
    `cannot typeset ${list([...listed, ...more])} in LaTeX, so ${result}; ` +
      'use other characters, or --format pdf',
  ];
}

/** The width in points of a column in LaTeX's `article` class with `twocolumn`, on A4 paper. */
const NARROW_COLUMN = 221;

/** A note for `\columnwidth`, which suggests two columns, if the text would be too small there. */
export function shrinkNote(found: FittedFigure, length: string): string | undefined {
  const narrow = Math.floor(shareOf(length) * NARROW_COLUMN);
  if (!length.endsWith('\\columnwidth') || legibleWidth(found) <= narrow) return undefined;
  return (
    `if ${length} is less than ${legibleWidth(found)}pt, LaTeX shrinks this figure's text below ` +
    `${LEGIBLE_TEXT} pt; for two columns, give the width as a number, such as --width ${narrow}pt`
  );
}

/** Only TeX knows a length such as `\linewidth`, so this source makes it report one too short. */
export function shrinkWarning(found: FittedFigure, length: string, remedy: string): string {
  const message = `A figure has text below ${LEGIBLE_TEXT} pt. ${remedy}`;
  // The document may have made < an active character.
  const ifTooShort = `\\ifdim${length}\\string<${legibleWidth(found)}pt`;
  return `${ifTooShort}\\PackageWarning{sameview}{${message}}\\fi%\n`;
}

/** The width in points to which a figure can shrink. Text that is small already must not. */
function legibleWidth({ figure, scale, textSize }: FittedFigure): number {
  return Math.floor(figure.width * scale * UNIT * Math.min(1, LEGIBLE_TEXT / textSize));
}
