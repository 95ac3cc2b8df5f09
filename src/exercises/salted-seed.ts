import { createHash } from 'node:crypto';

/**
 * The seed from which a sheet is drawn, where a salt belongs to it: the number on the sheet is not
 * enough to draw the sheet again, and so to print its solution.
 */
export function saltedSeed(seed: number, salt: string | undefined): number {
  if (salt === undefined) return seed;
  return createHash('sha256').update(`${seed} ${salt}`).digest().readInt32LE();
}

/** Some digits that tell a text from most others; at most 9. */
export function checkDigits(text: string, length: number): string {
  return String((saltedSeed(0, text) >>> 0) % 10 ** length).padStart(length, '0');
}
