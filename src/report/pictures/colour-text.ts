import type { Meaning, Style } from '../style.js';

/** The signs of a text picture that have a meaning of their own, with the colour of each. */
const SIGNS: readonly (readonly [RegExp, Exclude<Meaning, 'strong'>])[] = [
  [/[*†+](?= |[─━◦]|$)/gmu, 'warning'],
  [/[━┃┏┓┗┛┣┫┳┻╋╂┿╀╁╃╄╅╆╇╈╉╊]+/gu, 'hint'],
  [/[×╳]/gu, 'bad'],
  [/[┆◦]/gu, 'faint'],
];

/** A text picture in colour; its legend has the same signs, and so the same colours. */
export function colourText(text: string, style: Style): string {
  return SIGNS.reduce(
    (coloured, [sign, meaning]) => coloured.replace(sign, (found) => style[meaning](found)),
    text,
  );
}
