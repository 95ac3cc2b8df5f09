type Meaning = 'warning' | 'hint' | 'bad' | 'faint';

/** Gives a text the colour that stands for a meaning. */
type Colours = Readonly<Record<Meaning, (text: string) => string>>;

/** The symbols that carry meaning in a text diagram, each with its colour. */
const SYMBOLS: readonly (readonly [RegExp, Meaning])[] = [
  [/[*†+](?= |[─━◦│╞]|$)/gmu, 'warning'],
  [/[═╞╡━┃┏┓┗┛┣┫┳┻╋╂┿╀╁╃╄╅╆╇╈╉╊]+/gu, 'hint'],
  [/(?<![\p{L}\p{N}])ø(?![\p{L}\p{N}])|(?<=[─━●])X|\bX(?= crash\b)/gu, 'bad'],
  [/[¦◦]/gu, 'faint'],
];

/** Colours a text diagram. The legend uses the same symbols, so it gets the same colours. */
export function colourText(text: string, colours: Colours): string {
  return SYMBOLS.reduce(
    (coloured, [symbol, meaning]) => coloured.replace(symbol, (found) => colours[meaning](found)),
    text,
  );
}
