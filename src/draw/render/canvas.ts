import stringWidth from 'fast-string-width';
import { BoundedCache } from '../../support/collections/bounded-cache.js';

/**
 * Box-drawing characters (Unicode block 2500), indexed by the lines that leave the cell up, right,
 * down and left. Each direction is a base-3 digit: 0 none, 1 light, 2 heavy.
 */
const BOX = ' ╴╸╷┐┑╻┒┓╶─╾┌┬┭┎┰┱╺╼━┍┮┯┏┲┳╵┘┙│┤┥╽┧┪└┴┵├┼┽┟╁╅┕┶┷┝┾┿┢╆╈╹┚┛╿┦┩┃┨┫┖┸┹┞╀╃┠╂╉┗┺┻┡╄╇┣╊╋';

const [UP, RIGHT, DOWN, LEFT] = [27, 9, 3, 1] as const;

/**
 * A character grid on which lines join where they meet. Columns and rows count from 0. Text
 * overwrites lines and earlier text.
 */
export class Canvas {
  readonly #strokes: (number | undefined)[][] = [];
  readonly #texts: (string | undefined)[][] = [];

  /** A line along row `y` from cell to cell, in either direction. */
  horizontal(y: number, from: number, to: number, heavy: boolean): void {
    const weight = heavy ? 2 : 1;
    for (let x = Math.min(from, to); x < Math.max(from, to); x++) {
      this.#stroke(x, y, RIGHT, weight);
      this.#stroke(x + 1, y, LEFT, weight);
    }
  }

  /** Like `horizontal`, but the line fills its first and last cells. */
  line(y: number, from: number, to: number, heavy: boolean): void {
    this.horizontal(y, from, to, heavy);
    const weight = heavy ? 2 : 1;
    this.#stroke(from, y, LEFT, weight);
    this.#stroke(to, y, RIGHT, weight);
  }

  /** A line along column `x` from cell to cell, in either direction. */
  vertical(x: number, from: number, to: number, heavy: boolean): void {
    const weight = heavy ? 2 : 1;
    for (let y = Math.min(from, to); y < Math.max(from, to); y++) {
      this.#stroke(x, y, DOWN, weight);
      this.#stroke(x, y + 1, UP, weight);
    }
  }

  /** Text that begins at (x, y). Some characters are two cells wide. */
  put(x: number, y: number, text: string): void {
    const row = rowAt(this.#texts, y);
    let at = x;
    for (const grapheme of graphemes(text)) {
      row[at] = grapheme;
      const width = widthOf(grapheme);
      for (let i = 1; i < width; i++) row[at + i] = '';
      at += width;
    }
  }

  /** Like `put`, but skips the text if its first cell is occupied. */
  putIfEmpty(x: number, y: number, text: string): void {
    if (this.#texts[y]?.[x] === undefined && this.#strokes[y]?.[x] === undefined)
      this.put(x, y, text);
  }

  /** The columns `from` up to, but not including, `to`. */
  slice(from: number, to: number): Canvas {
    const part = new Canvas();
    for (const y of this.#strokes.keys())
      part.#strokes[y] = rowAt(this.#strokes, y).slice(from, to);
    for (const y of this.#texts.keys()) part.#texts[y] = rowAt(this.#texts, y).slice(from, to);
    return part;
  }

  /** Draws another canvas with its upper left corner at (x, y). */
  place(x: number, y: number, other: Canvas): void {
    overlay(this.#strokes, other.#strokes, x, y);
    overlay(this.#texts, other.#texts, x, y);
  }

  /** The lines, without trailing spaces. */
  lines(): readonly string[] {
    const height = Math.max(this.#strokes.length, this.#texts.length);
    return Array.from({ length: height }, (_, y) => this.#line(y).trimEnd());
  }

  #line(y: number): string {
    const [strokes, texts] = [rowAt(this.#strokes, y), rowAt(this.#texts, y)];
    const width = Math.max(strokes.length, texts.length);
    return Array.from({ length: width }, (_, x) => texts[x] ?? BOX[strokes[x] ?? 0]).join('');
  }

  /** Adds a line to a cell, unless the cell already has a heavier line in this direction. */
  #stroke(x: number, y: number, direction: number, weight: number): void {
    const row = rowAt(this.#strokes, y);
    const cell = row[x] ?? 0;
    const before = Math.floor(cell / direction) % 3;
    row[x] = cell + Math.max(0, weight - before) * direction;
  }
}

/** A row of the grid, created on demand. */
function rowAt<T>(grid: T[][], y: number): T[] {
  grid[y] ??= [];
  return grid[y];
}

const WIDTHS = new BoundedCache<string, number>();

function widthOf(grapheme: string): number {
  return WIDTHS.get(grapheme) ?? WIDTHS.set(grapheme, Math.max(1, stringWidth(grapheme)));
}

function overlay<T>(cells: (T | undefined)[][], others: (T | undefined)[][], x: number, y: number) {
  for (const dy of others.keys()) {
    const row = rowAt(cells, y + dy);
    for (const [dx, cell] of rowAt(others, dy).entries())
      if (cell !== undefined) row[x + dx] = cell;
  }
}

/**
 * Latin letters, punctuation, arrows, mathematical symbols and box drawing. None of these combines
 * with a neighbouring character.
 */
const NON_COMBINING = /^[ -~\u00a0-\u02ff\u2010-\u2027\u2070-\u20cf\u2100-\u2bff]*$/;

let segmenter: Intl.Segmenter | undefined;

/** Splits text into user-perceived characters, so that an accent stays with its letter. */
export function graphemes(text: string): readonly string[] {
  if (text.length === 1 || NON_COMBINING.test(text)) return [...text];
  // Created lazily, because Node takes over ten milliseconds to build one and few texts need it.
  segmenter ??= new Intl.Segmenter();
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}
