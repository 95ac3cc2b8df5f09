import type { Meaning, Style } from '../style.js';

/** The symbols that carry meaning in a text diagram, each with its colour. */
const SYMBOLS: readonly (readonly [RegExp, Exclude<Meaning, 'strong'>])[] = [
  [/[*†+](?= |[─━◦│╞]|$)/gmu, 'warning'],
  [/[═╞╡━┃┏┓┗┛┣┫┳┻╋╂┿╀╁╃╄╅╆╇╈╉╊]+/gu, 'hint'],
  [/(?<![\p{L}\p{N}])ø(?![\p{L}\p{N}])|(?<=[─━●])X|\bX(?= crash\b)/gu, 'bad'],
  [/[¦◦]/gu, 'faint'],
];

/** Colours a text diagram. The legend uses the same symbols, so it gets the same colours. */
export function colourText(text: string, style: Style): string {
  return SYMBOLS.reduce(
    (coloured, [symbol, meaning]) => coloured.replace(symbol, (found) => style[meaning](found)),
    text,
  );
}
