/** Rounds away floating-point error, so that 0.1 + 0.2 is 0.3. */
export function sumOf(points: readonly number[]): number {
  return Number(points.reduce((sum, it) => sum + it, 0).toPrecision(12));
}

/** A share of some points, rounded to two decimal places, but never up to all of them. */
export function shareOf(points: number, share: number): number {
  if (share === 1 || points === 0) return points;
  const hundredths = Math.round(points * share * 100);
  return (hundredths / 100 < points ? hundredths : hundredths - 1) / 100;
}

/** Parses points with a decimal point or comma. Returns undefined if the text is not a number. */
export function pointsIn(text: string): number | undefined {
  return /^\s*\d{1,9}(?:[.,]\d+)?\s*$/.test(text) ? Number(text.replace(',', '.')) : undefined;
}

/** Divides points equally among some parts, in half points. The last part gets the remainder. */
export function pointsOfParts(points: number, parts: number): readonly number[] {
  const share = Math.floor((2 * points) / parts) / 2;
  const earlier = Array<number>(parts - 1).fill(share);
  return [...earlier, sumOf([points, -sumOf(earlier)])];
}
