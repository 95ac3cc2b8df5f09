import type { Position } from './diagnostic.js';

/** A choice between two plausible readings of a text, where the other would change the outcome. */
export interface ReadingGuess {
  readonly at: Position;
  /** What the reader has assumed, and why that matters. */
  readonly assumed: string;
  /** How to write the text so that it has only one reading. */
  readonly remedy: string;
  /** Whether an error on a line may be due to it. */
  readonly touches: (line: number) => boolean;
}

/** A correction that lenient parsing made to the input, or a guess. */
export interface ReadingNote {
  readonly at: Position;
  readonly message: string;
  /** For a guess: what was assumed, and how to write the text so that it has only one reading. */
  readonly guess?: { readonly assumed: string; readonly remedy: string };
}

/**
 * The parsing mode for one input. Lenient parsing undoes changes made by editors, email clients and
 * word processors, and records a note for each kind. Strict parsing does not.
 */
export class Reading {
  readonly #notes = new Map<string, ReadingNote>();
  readonly #guesses: ReadingGuess[] = [];

  /** The unread lines above the header and after a code fence, by their numbers. @internal */
  readonly skippedLines = new Map<number, string>();

  /** Whether a missing header is worth a note. It is not in a command-line argument. */
  expectsHeader = true;

  /** Whether an ellipsis is left as a gap, for a reader that has no use for its members. */
  ellipsesAreGaps = false;

  /** The input's line ending, which a fix uses for the lines that it adds. @internal */
  lineEnd = '\n';

  /** @param first the number of the first process, unless the input declares it */
  constructor(
    readonly isStrict = false,
    public first = 0,
  ) {}

  /** The same mode, for a trial whose notes are not shown. */
  withoutNotes(): Reading {
    const { isStrict, first, ellipsesAreGaps, lineEnd } = this;
    return Object.assign(new Reading(isStrict, first), { ellipsesAreGaps, lineEnd });
  }

  /** The first note of each kind, in the order they were recorded. */
  get notes(): readonly ReadingNote[] {
    return [...this.#notes.values()];
  }

  get guesses(): readonly ReadingGuess[] {
    return this.#guesses;
  }

  /** Records a guess as a note. A text that is read for several sizes keeps the first wording. */
  guess(guess: ReadingGuess): void {
    const { at, assumed, remedy } = guess;
    const key = `${at.line}:${at.column}: ${remedy}`;
    if (this.#notes.has(key)) return;
    this.#notes.set(key, { at, message: `${assumed}; ${remedy}`, guess: { assumed, remedy } });
    this.#guesses.push(guess);
  }

  /** Records a correction, unless a note with the same message already exists. */
  note(at: Position, message: string): void {
    if (!this.#notes.has(message)) this.#notes.set(message, { at, message });
  }
}
