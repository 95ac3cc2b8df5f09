import { LANGUAGES } from '../texts/languages.js';

/** The first line of a file for the exam class, which has a key but no title. */
export const SECRET_NOTICE = '% KEEP THIS FILE SECRET, because it contains the key';

/** A macro that only such a file has. Unlike the notice, it cannot be deleted. */
export const EXAM_MACRO = '\\sameviewneed';

/**
 * That notice, or the end of a key's title in any language and format. A PDF may have its title in
 * hexadecimal UTF-16.
 */
export const KEY_TITLE = new RegExp(
  Object.values(LANGUAGES)
    .map(({ head }) => head.solutions(''))
    .flatMap((ending) => [`${ending}(?:[):}]|</title>|$)`, `/Title <\\w+${hexOf(ending)}>`])
    .concat(`^${SECRET_NOTICE}`)
    .join('|'),
  'm',
);

function hexOf(text: string): string {
  const units = Array.from(text, (character) => character.charCodeAt(0));
  return units.map((unit) => unit.toString(16).padStart(4, '0').toUpperCase()).join('');
}
