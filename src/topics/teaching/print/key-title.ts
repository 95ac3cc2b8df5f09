import { LANGUAGES } from '../texts/languages.js';

/** The end of a key's title in any language and format. A PDF may have it in hexadecimal UTF-16. */
export const KEY_TITLE = new RegExp(
  Object.values(LANGUAGES)
    .map(({ head }) => head.solutions(''))
    .flatMap((ending) => [`${ending}(?:[):}]|</title>|$)`, `/Title <\\w+${hexOf(ending)}>`])
    .join('|'),
  'm',
);

function hexOf(text: string): string {
  const units = Array.from(text, (character) => character.charCodeAt(0));
  return units.map((unit) => unit.toString(16).padStart(4, '0').toUpperCase()).join('');
}
