import type { Invalid } from '../../../../support/input/diagnostic.js';
import { runTooLarge } from '../limits.js';
import type { Clock, PositionalClock } from './clock.js';
import { positionIn } from './layout.js';

/** Maximum number of lines, each of which takes memory while container prefixes are removed. */
const MAX_LINES = 5_000_000;

/** A logged event keeps its text and its clock, so a log may have fewer events than other runs. */
const MAX_LOGGED_EVENTS = 1_000_000;

/** Maximum number of entries in all clocks together. */
const MAX_CLOCK_ENTRIES = 5_000_000;

/** Counts the events of a log and the entries of their clocks. */
export class LogSize {
  #events = 0;
  #clockEntries = 0;

  constructor(readonly logText: string) {}

  /** Counts the event at `offset`. Returns an error if the log is now too large. */
  add(clock: Clock | PositionalClock, offset: number): Invalid | undefined {
    this.#events++;
    this.#clockEntries += 'size' in clock ? clock.size : clock.length;

    if (this.#events > MAX_LOGGED_EVENTS) {
      return runTooLarge(positionIn(this.logText, offset), MAX_LOGGED_EVENTS, 'logged events');
    }
    if (this.#clockEntries > MAX_CLOCK_ENTRIES) {
      return runTooLarge(positionIn(this.logText, offset), MAX_CLOCK_ENTRIES, 'clock entries');
    }
    return undefined;
  }
}

/** Returns an error if a log has too many lines. */
export function tooManyLines(logText: string): Invalid | undefined {
  let start = 0;
  for (let line = 1; start < logText.length; line++) {
    if (line > MAX_LINES) {
      return runTooLarge({ line, column: 1 }, MAX_LINES, 'lines');
    }
    start = logText.indexOf('\n', start) + 1 || logText.length;
  }
  return undefined;
}
