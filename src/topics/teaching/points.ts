/** Rounds away floating-point error, so that 0.1 + 0.2 is 0.3. */
export function sumOf(points: readonly number[]): number {
  return Number(points.reduce((sum, it) => sum + it, 0).toPrecision(12));
}

/** A share of some points, rounded to two decimal places. */
export function shareOf(points: number, share: number): number {
  return share === 1 ? points : Math.min(points, Math.round(points * share * 100) / 100);
}

/** Parses points with a decimal point or comma. Returns undefined if the text is not a number. */
export function pointsIn(text: string): number | undefined {
  return /^\s*\d{1,9}(?:[.,]\d+)?\s*$/.test(text) ? Number(text.replace(',', '.')) : undefined;
}
