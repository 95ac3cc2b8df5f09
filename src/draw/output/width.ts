/**
 * The maximum width of a diagram. A bare number means columns for text, and otherwise pixels at 96
 * dpi. A `tex` width, such as `0.8\textwidth`, is resolved by TeX.
 */
export type PictureWidth =
  | { readonly kind: 'plain'; readonly value: number }
  | { readonly kind: 'length'; readonly points: number }
  | { readonly kind: 'tex'; readonly length: string };

/** TeX has 72.27 points in an inch. */
const INCH = 72.27;

const POINTS: Readonly<Record<string, number>> = {
  px: INCH / 96,
  pt: 1,
  mm: INCH / 25.4,
  cm: INCH / 2.54,
  in: INCH,
};

/** Parses a width such as `560`, `12cm`, `307pt` or `\textwidth`. */
export function parseWidth(text: string): PictureWidth | undefined {
  if (/^(\d?(\.\d{1,4})?)?\\(text|line|column)width$/.test(text))
    return { kind: 'tex', length: text };
  const [, number, unit] = /^(\d{1,6}(?:\.\d{1,6})?)(px|pt|mm|cm|in)?$/.exec(text) ?? [];
  const value = Number(number);
  if (number === undefined || value < 0.01) return undefined;
  return unit === undefined
    ? { kind: 'plain', value }
    : { kind: 'length', points: value * POINTS[unit]! };
}

/** The factor of a length such as `0.8\textwidth`. */
export function shareOf(length: string): number {
  return Number.parseFloat(length) || 1;
}

/** TeX points as pixels at 96 dpi. */
export function pixels(points: number): number {
  return (points / INCH) * 96;
}

/** The text area of LaTeX's `article` class, in points. The height is for letter paper. */
export const [TEXT_COLUMN, TEXT_HEIGHT] = [345, 550];

export const A4_TEXT_HEIGHT = 598;
