import { Option } from '@commander-js/extra-typings';
import { wholeNumber } from './number.js';

export function seedOption(description = 'seed for reproducible results (default: random)') {
  return new Option('--seed <number>', description).argParser(wholeNumber);
}

/** A random seed, for when `--seed` is not given. */
export function anySeed(): number {
  return Math.floor(Math.random() * 1_000_000);
}
