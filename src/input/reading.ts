import type { Position } from './diagnostic.js';

/** A correction that lenient parsing made to the input. */
export interface ReadingNote {
  readonly at: Position;
  readonly message: string;
}

/**
 * The parsing mode for one input. Lenient parsing undoes changes made by editors, email clients and
 * word processors, and records a note for each kind. Strict parsing does not.
 */
export class Reading {
  readonly #notes = new Map<string, ReadingNote>();

  /** Whether a missing header is worth a note. It is not in a command-line argument. */
  expectsHeader = true;

  /** Whether an ellipsis is a gap even if it runs over a family, as it was before version 1.6. */
  ellipsesAreGaps = false;

  /** @param first the number of the first process, unless the input declares it */
  constructor(
    readonly isStrict = false,
    public first = 0,
  ) {}

  /** The first note of each kind, in the order they were recorded. */
  get notes(): readonly ReadingNote[] {
    return [...this.#notes.values()];
  }

  /** Records a correction, unless a note with the same message already exists. */
  note(at: Position, message: string): void {
    if (!this.#notes.has(message)) this.#notes.set(message, { at, message });
  }
}
