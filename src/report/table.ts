import stringWidth from 'fast-string-width';
import { type Meaning, PLAIN, type Style } from './style.js';

/** The text of a cell, optionally with a meaning for the style to mark. */
export type Cell = string | { readonly words: string; readonly meaning: Meaning };

/** Formats rows as aligned columns, indented by two spaces. */
export function columns(rows: readonly (readonly Cell[])[], style: Style = PLAIN): string {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => widthOf(row[i]))));
  const line = (row: readonly Cell[]): string =>
    row.map((cell, i) => marked(cell, style) + padding(cell, widths[i])).join('  ');
  return rows.map((row) => `${`  ${line(row)}`.trimEnd()}\n`).join('');
}

function marked(cell: Cell, style: Style): string {
  return typeof cell === 'string' ? cell : style[cell.meaning](cell.words);
}

function padding(cell: Cell, width = 0): string {
  return ' '.repeat(width - widthOf(cell));
}

function widthOf(cell: Cell = ''): number {
  const words = typeof cell === 'string' ? cell : cell.words;
  // The library counts the zero-width joiners as one column each.
  return stringWidth(words.replace(/\u200c|\u200d/g, ''));
}
