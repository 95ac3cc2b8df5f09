import { visibleLines } from '../../../support/text/escape.js';

/** Longer lines are split. */
const MAX_LINE_LENGTH = 1 << 16;

/**
 * Forwards the output of user code, escaping terminal and CI commands. It works on whole lines,
 * because a command split across two chunks would go unnoticed.
 */
export class UserOutputSanitizer {
  #partialLine = '';

  constructor(readonly write: (text: string) => void) {}

  add(text: string): void {
    const all = this.#partialLine + text;
    const end = all.lastIndexOf('\n') + 1;
    if (end > 0) this.write(visibleLines(all.slice(0, end)));
    this.#partialLine = all.slice(end);
    if (this.#partialLine.length > MAX_LINE_LENGTH) this.end();
  }

  end(): void {
    if (this.#partialLine !== '') this.write(`${visibleLines(this.#partialLine)}\n`);
    this.#partialLine = '';
  }
}
