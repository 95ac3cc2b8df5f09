import { visibleLines } from '../../text/escape.js';

/** Longer lines are split. */
const LONGEST = 1 << 16;

/**
 * Forwards the output of user code, escaping terminal and CI commands. It works on whole lines,
 * because a command split across two chunks would go unnoticed.
 */
export class UserOutputSanitizer {
  #rest = '';

  constructor(readonly write: (text: string) => void) {}

  add(text: string): void {
    const all = this.#rest + text;
    const end = all.lastIndexOf('\n') + 1;
    if (end > 0) this.write(visibleLines(all.slice(0, end)));
    this.#rest = all.slice(end);
    if (this.#rest.length > LONGEST) this.end();
  }

  end(): void {
    if (this.#rest !== '') this.write(`${visibleLines(this.#rest)}\n`);
    this.#rest = '';
  }
}
