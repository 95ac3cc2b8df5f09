/*
 * A figure in a LaTeX document inherits the current font, the active characters, and every TikZ
 * option and style that the document has set. These are the commands that undo them. Only the
 * typeface stays the document's.
 */

/** The character codes of the punctuation that `babel` makes active in some languages. */
const PUNCTUATION = [..."!',-.:;<=>?"].map((character) => character.charCodeAt(0));

const CURRENT_CATCODES = PUNCTUATION.map((code) => `\\catcode${code} \\the\\catcode${code}\\relax`);

/**
 * Makes TeX read punctuation as ordinary characters, until `RESTORE_PUNCTUATION`. It opens no
 * group, because a paragraph or an item may start in between. A nested use needs its own group.
 */
export const PLAIN_PUNCTUATION =
  `\\edef\\sameviewpunctuation{${CURRENT_CATCODES.join('')}}%\n` +
  `${PUNCTUATION.map((code) => `\\catcode${code} 12`).join('')}\\relax%`;

export const RESTORE_PUNCTUATION = '\\sameviewpunctuation%';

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
