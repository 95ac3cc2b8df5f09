import { visibleLines } from '../../text/escape.js';

/** A line that is longer is cut here. */
const LONGEST = 1 << 16;

/**
 * Passes on what user code prints, without commands to a terminal or a CI service. It does so in
 * whole lines, since a command in two pieces would not be noticed.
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
