import type { Position } from './diagnostic.js';

/** What was read as something else than what is written there. */
export interface ReadingNote {
  readonly at: Position;
  readonly message: string;
}

/**
 * How a text is read: as its writer meant it, whatever an editor, a mail program or a word
 * processor has made of it; or to the letter.
 */
export class Reading {
  readonly #notes = new Map<string, ReadingNote>();

  /** @param first the number of the first process, until the text itself says it */
  constructor(
    readonly isStrict = false,
    public first = 0,
  ) {}

  /** The first of each kind, in the order in which they were met. */
  get notes(): readonly ReadingNote[] {
    return [...this.#notes.values()];
  }

  /** Notes what was read as what. Notes with the same message are of one kind. */
  note(at: Position, message: string): void {
    if (!this.#notes.has(message)) this.#notes.set(message, { at, message });
  }
}
