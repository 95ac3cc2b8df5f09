import { createHash } from 'node:crypto';

/**
 * Derives the effective seed from the printed seed and the salt, so that the printed seed alone is
 * not enough to generate the solution.
 */
export function saltedSeed(seed: number, salt: string | undefined): number {
  if (salt === undefined) return seed;
  return createHash('sha256').update(`${seed} ${salt}`).digest().readInt32LE();
}

/** A short decimal hash of a text, with at most 9 digits. */
export function checkDigits(text: string, length: number): string {
  return String((saltedSeed(0, text) >>> 0) % 10 ** length).padStart(length, '0');
}
