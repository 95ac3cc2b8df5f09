import { option } from '../framework/declare/option.js';
import { parseWholeNumber } from './number.js';

export function seedOption(description = 'seed for reproducible results (default: random)') {
  return option('--seed <number>', description, { group: 'simulation' }).argParser(
    parseWholeNumber,
  );
}

/** A random seed, for when `--seed` is not given. */
export function randomSeed(): number {
  return Math.floor(Math.random() * 1_000_000);
}
