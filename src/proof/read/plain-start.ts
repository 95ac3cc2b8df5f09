import { readableText } from '../../support/input/bytes.js';

// The repetitions are bounded, so that no text can exhaust the stack of a regular expression.
const EXECUTION = String.raw`\d+(?: p\d+[@!?/]\d+(?:[:-]p\d+(?:,p\d+){0,999})?){0,999}`;
const LINE_END = String.raw` *(?:#.*)?\n(?: *(?:#.*)?\n){0,999}`;
const OPENING = new RegExp(
  String.raw`^sameview/chain \d${LINE_END}n=\d+ f=\d[\w=, -]*\n` +
    `(?:${LINE_END})?${EXECUTION}${LINE_END}`,
);
const LINK = new RegExp(String.raw`~(?:p\d+)? ${EXECUTION}${LINE_END}`, 'y');

/**
 * Recognises a text that starts as `generate` writes it: a header, an execution, and then only
 * links without names. Such a start has no statements. Matching it is much faster than parsing it,
 * which would also make V8 compile the reader twice.
 */
export class PlainStart {
  /** The number of links so far. */
  links = 0;
  #hasOpening = false;
  /** The text that has not been matched yet. */
  #rest = '';

  /** Returns whether all complete lines so far are plain. */
  add(chunk: Uint8Array): boolean {
    const text = this.#rest + readableText(chunk);
    const start = (this.#hasOpening ? COMMENTS : OPENING).exec(text);
    if (start === null) return false;
    this.#hasOpening = true;
    let end = start[0].length;
    for (LINK.lastIndex = end; LINK.test(text); end = LINK.lastIndex) this.links++;
    this.#rest = text.slice(end);
    return !this.#rest.includes('\n') && this.#rest.length <= MAX_LINE_LENGTH;
  }
}

const COMMENTS = new RegExp(`^(?:${LINE_END})?`);

/** Each chunk matches an unfinished line again, so a longer one is left to the parser. */
const MAX_LINE_LENGTH = 10_000;
