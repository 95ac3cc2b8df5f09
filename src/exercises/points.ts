/** Without the last binary digits, which would make 0.30000000000000004 of 0.1 and 0.2. */
export function sumOf(points: readonly number[]): number {
  return Number(points.reduce((sum, it) => sum + it, 0).toPrecision(12));
}

/** A share of some points, in hundredths. */
export function shareOf(points: number, share: number): number {
  return share === 1 ? points : Math.min(points, Math.round(points * share * 100) / 100);
}

/** Points as a person writes them, with a point or a comma; undefined if this is no number. */
export function pointsIn(text: string): number | undefined {
  return /^\s*\d{1,9}(?:[.,]\d+)?\s*$/.test(text) ? Number(text.replace(',', '.')) : undefined;
}
