import { Option } from '@commander-js/extra-typings';
import { parseWholeNumber } from './number.js';

export function seedOption(description = 'seed for reproducible results (default: random)') {
  return new Option('--seed <number>', description).argParser(parseWholeNumber);
}

/** A random seed, for when `--seed` is not given. */
export function randomSeed(): number {
  return Math.floor(Math.random() * 1_000_000);
}
