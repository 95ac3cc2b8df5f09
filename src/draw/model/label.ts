import stringWidth from 'fast-string-width';
import { unspacedLines } from '../../support/text/unspaced.js';
import { FORMULAS, type LabelPart, labelParts, splitLabel } from './label-parts.js';

export { labelParts };

/**
 * An upper bound on a label's width, in the units of `size`. The reader's fonts are unknown, so
 * this assumes a wide font (DejaVu) to avoid overlaps in the others.
 */
export function measure(label: string, size: number): number {
  return size * labelParts(label).reduce((sum, part) => sum + partWidth(part), 0);
}

/** The same bound for one part of a label, at font size 1. */
export function partWidth(part: LabelPart): number {
  if (part.kind === 'plain') return plainWidth(part.text);
  const { base, below, above } = part;
  return plainWidth(base) + Math.max(scriptWidth(below), scriptWidth(above)) + 0.05;
}

/** The width of a subscript or superscript at font size 1. */
export function scriptWidth(text: string): number {
  return 0.75 * plainWidth(text);
}

function plainWidth(text: string): number {
  let width = 0;
  for (const character of text) width += characterWidth(character);
  return width;
}

function characterWidth(character: string): number {
  if (character >= '0' && character <= '9') return 0.64;
  if (NARROW.has(character)) return 0.36;
  if (LONG_ARROWS.has(character)) return 1.7;
  if (WIDEST.has(character)) return 0.98;
  if (WIDE.test(character)) return 0.8;
  return character < '\u007f' ? 0.64 : 0.64 * stringWidth(character);
}

const NARROW = new Set(" .,:;'|!iIjl′");
const WIDEST = new Set('mwMW@%—…→←↔↦⇒⇐⇔∞∑∏≪≫≔');
const LONG_ARROWS = new Set('⟶⟹⟸⟺');
const WIDE = /[A-Z~≈=+−<>#]/u;

/** Wraps a label at spaces into lines of at most `width`. A wider word gets a line of its own. */
export function lines(label: string, width: number, size: number): readonly string[] {
  return packed(splitLabel(label), width, size);
}

/** Joins words or phrases with spaces, as many to a line as fit in `width`. */
export function packed(
  words: readonly string[],
  width: number,
  size: number,
  widthOf = measure,
): readonly string[] {
  const fits = (line: string): boolean => widthOf(line, size) <= width;
  return joinedWhile(words, fits, (word) => unspacedLines(word, fits, FORMULAS));
}

/**
 * Joins words with spaces for as long as they fit on a line.
 * @param split may break up a word that starts a line
 */
export function joinedWhile(
  words: readonly string[],
  fits: (line: string) => boolean,
  split = (word: string): readonly string[] => [word],
): readonly string[] {
  const broken: string[] = [];
  for (const word of words) {
    const longer = `${broken.at(-1)} ${word}`;
    if (broken.length > 0 && fits(longer)) broken[broken.length - 1] = longer;
    else broken.push(...split(word));
  }
  return broken;
}

/** A character's code point, such as `U+00E9`. */
export function codePoint(character: string): string {
  const code = character.codePointAt(0)!.toString(16).toUpperCase();
  return `U+${code.padStart(4, '0')}`;
}

/** Counts from 0 with letters: A to Z, and then AA, AB and so on. */
export function lettersAt(index: number): string {
  const before = index < 26 ? '' : lettersAt(Math.floor(index / 26) - 1);
  return before + String.fromCharCode(65 + (index % 26));
}
