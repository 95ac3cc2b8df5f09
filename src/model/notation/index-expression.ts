import { type LinearSum, plus } from './region.js';

/* The arithmetic in the indices of names, processes and rounds, as in α_{n-1}^{i+1}. */

/** The values of the letters that an index may use. */
export type IndexValues = Readonly<Record<string, number>>;

/** The letters whose values come from the model. Every other one but p is a variable. */
const MODEL_LETTERS: readonly string[] = ['n', 'f', 'r'];

/** The pattern of a number or a letter in an index. */
export const INDEX_TERM = String.raw`(?:\d{1,4}|[a-oq-z])`;

/** The pattern of an index: a sum or difference of numbers and letters. */
export const INDEX = `${INDEX_TERM}(?:[+-]${INDEX_TERM}){0,4}`;

/** An index that has been parsed, so that it is quick to evaluate. */
export class IndexSum {
  /** The letters other than those of the model. */
  readonly variables: readonly string[];
  readonly #constant: number = 0;
  readonly #letters: { readonly letter: string; readonly factor: number }[] = [];

  /**
   * @param text a match of `INDEX`
   * @param at its offset in its line
   */
  constructor(
    readonly text: string,
    readonly at = 0,
  ) {
    for (const [, sign, term] of text.matchAll(/([+-]?)(\w+)/g)) {
      const factor = sign === '-' ? -1 : 1;
      if (/\d/.test(term!)) this.#constant += factor * Number(term);
      else this.#letters.push({ letter: term!, factor });
    }
    this.variables = this.#letters
      .map(({ letter }) => letter)
      .filter((letter) => !MODEL_LETTERS.includes(letter));
  }

  get sum(): LinearSum {
    return this.#letters.reduce(
      (sum, { letter, factor }) => plus(sum, { [letter]: factor }),
      plus({}, this.#constant),
    );
  }

  /** The value is NaN if a letter has none. */
  valueIn(values: IndexValues): number {
    let sum = this.#constant;
    for (const { letter, factor } of this.#letters) sum += factor * values[letter]!;
    return sum;
  }
}

/** The variables of some indices, in the order in which they first occur. */
export function variablesOf(
  parts: readonly { readonly variables: readonly string[] }[],
): readonly string[] {
  return [...new Set(parts.flatMap((it) => it.variables))];
}

/** The values that a model gives to its letters, as far as it is known. */
export function modelValues(model: {
  readonly n: number;
  readonly f?: number | undefined;
  readonly rounds?: number | undefined;
}): IndexValues {
  const { n, f = Number.NaN, rounds: r = Number.NaN } = model;
  return { n, f, r };
}

/** A key for the values of some indices. Nearly all fit into a number, which is fast to look up. */
export function keyOf(indices: readonly number[]): number | string {
  let key = 0;
  for (const index of indices)
    key = index >= -1 && index < 1023 ? 1024 * key + index + 1 : Number.NaN;
  return Number.isSafeInteger(key) ? key : indices.join();
}
