/*
 * A figure in a LaTeX document inherits the current font, and every TikZ option and style that the
 * document has set. These are the commands that undo them. Only the typeface stays the document's.
 */

/** Selects the document's upright text font, and plain mathematics. */
export const PLAIN_FONT = '\\normalfont\\unboldmath\\everymath{}';

/** The styles that TikZ applies by itself to what a figure draws. */
const AUTOMATIC_STYLES = [
  'picture',
  'scope',
  'path',
  'circle',
  'node',
  'rectangle node',
  'text node part',
];

/** Empties those styles. It must precede the picture, within a group that ends after it. */
export const NO_AUTOMATIC_STYLES = `\\tikzset{${AUTOMATIC_STYLES.map(
  (name) => `every ${name}/.style=`,
).join(',')}}`;

/** Restores the options that stay in force if a document sets them outside any picture. */
export const PLAIN_OPTIONS = [
  'shape=rectangle,minimum size=0pt,inner sep=0pt,outer sep=0pt,sharp corners,arrows=-',
  'text width=,text height=,text depth=,text opacity=,align=none,node font=',
  'shorten <=0pt,shorten >=0pt',
];
