import { Option } from '@commander-js/extra-typings';
import { wholeNumber } from './number.js';

export function seedOption(description = 'the same seed gives the same result (default: any)') {
  return new Option('--seed <number>', description).argParser(wholeNumber);
}

/** A seed for a command that was given none. */
export function anySeed(): number {
  return Math.floor(Math.random() * 1_000_000);
}
