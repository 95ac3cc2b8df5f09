import { usageError } from '../framework/command-error.js';
import { InvalidValue } from '../framework/declare/option-spec.js';

/** A whole number, 0 or more. */
export function parseWholeNumber(text: string): number {
  assertWhole(text, 15);
  return Number(text);
}

function assertWhole(text: string, digits: number): void {
  if (/^-\d+$/.test(text)) throw new InvalidValue('It must be at least 0.');
  if (!/^\d+$/.test(text)) throw new InvalidValue('It must be a whole number.');
  if (text.length > digits) throw new InvalidValue(`It must have at most ${digits} digits.`);
}

/** Parses the number of processes. Zero is allowed here, because model validation reports it. */
export function processCount(text: string, example = 'a number such as -n 4'): number {
  if (text === 'any') {
    throw usageError('only draw takes -n any', `use ${example}`);
  }
  if (/^-\d+$/.test(text)) throw new InvalidValue('It must be at least 1.');
  return parseWholeNumber(text);
}

/** A whole number, 1 or more. */
export function positiveCount(text: string): number {
  if (/^(?:-\d+|0+)$/.test(text)) throw new InvalidValue('It must be at least 1.');
  return parseWholeNumber(text);
}

/** A process number, with or without the "p". */
export function processNumber(text: string): number {
  const [, number] = /^p?(\d{1,4})$/.exec(text) ?? [];
  if (number === undefined) throw new InvalidValue('It must be a process, such as p2.');
  return Number(number);
}

/** Returns a parser for whole numbers in an inclusive range. */
export function numberBetween(min: number, max: number): (text: string) => number {
  return (text) => {
    const number = parseWholeNumber(text);
    if (number >= min && number <= max) return number;
    throw new InvalidValue(`It must be from ${min} to ${max}.`);
  };
}

/** A whole number of any size. */
export function parseBigInt(text: string): bigint {
  assertWhole(text, 10_000);
  return BigInt(text);
}

/** A size or a scale factor. */
export function positiveNumber(text: string): number {
  const value = Number(text);
  if (!/^\d+(\.\d+)?$/.test(text) || value < 0.01 || value > 1e6)
    throw new InvalidValue('It must be a positive number.');
  return value;
}
