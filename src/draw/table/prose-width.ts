import { BoundedCache } from '../../support/collections/bounded-cache.js';
import { packed, partWidth } from '../model/label.js';
import { labelParts, splitLabel } from '../model/label-parts.js';
import { arialWidth } from '../render/arial.js';

/** Any space, except before the number of a round, step or level, or next to ≥. */
const BREAK = /(?<!≥)(?:(?<!round|steps?|level) | (?!\d))(?!≥)/;

export function proseLines(words: string, width: number, size: number): readonly string[] {
  return packed(splitLabel(words, BREAK), width, size, proseWidth);
}

/**
 * The width of a sentence in Arial, which an SVG uses, or in TeX's default font if that is wider.
 * The bound that `measure` gives for any font would leave a quarter of each line empty.
 */
export function proseWidth(words: string, size: number): number {
  return size * (WIDTHS.get(words) ?? WIDTHS.set(words, unitWidth(words)));
}

/** A layout tries several sizes, and a class's worksheets repeat their sentences. */
const WIDTHS = new BoundedCache<string, number>();

/** The width at font size 1. */
function unitWidth(words: string): number {
  const parts = labelParts(words);
  const inFont = (widthOf: (plain: string) => number): number =>
    parts.reduce((sum, it) => sum + (it.kind === 'plain' ? widthOf(it.text) : partWidth(it)), 0);
  return Math.max(inFont(arialWidth), inFont(texWidth));
}

/** The glyphs of Computer Modern by their width, in hundredths of the font size. */
const TEX_GLYPHS = Object.entries({
  28: "il.,:;!'’[]",
  34: ' fj-',
  40: 'rstI()',
  45: 'cez',
  50: 'ago0123456789–',
  56: 'bdhknpquvxyS',
  84: 'm',
  103: 'MW…→—',
  // These include the space around them in a formula, and the wider italic letter before them.
  150: '=+',
});

const TEX_WIDTHS = new Map(
  TEX_GLYPHS.flatMap(([width, glyphs]) => [...glyphs].map((it) => [it, Number(width) / 100])),
);

/** Capitals and the other mathematical signs are at most 0.78 wide. */
function texWidth(plain: string): number {
  return [...plain].reduce((sum, it) => sum + (TEX_WIDTHS.get(it) ?? 0.78), 0);
}
