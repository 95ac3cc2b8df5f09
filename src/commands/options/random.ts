import { parseWholeNumber } from './number.js';

export const SEED = {
  flags: '--seed <number>',
  description: 'seed for reproducible results (default: random)',
  group: 'simulation',
  parse: parseWholeNumber,
} as const;

/** A random seed, for when `--seed` is not given. */
export function randomSeed(): number {
  return Math.floor(Math.random() * 1_000_000);
}
