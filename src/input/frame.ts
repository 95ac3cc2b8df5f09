import type { Position } from './diagnostic.js';
import type { Reading } from './reading.js';

/** What may stand around each line of a text that has no notation of ours, such as a log. */
const FRAMES: readonly (readonly [
  note: string,
  isThere: (text: string) => boolean,
  pattern: RegExp,
])[] = [
  ['> was left out', (text) => text.startsWith('>') && !/^[^>\n]/m.test(text), /^> ?/gm],
  ['``` was left out', (text) => /^\s*```/.test(text), /^[ \t]*```\w*[ \t]*$/gm],
];

const START: Position = { line: 1, column: 1 };

/** A text without its frame. Its lines keep their numbers. */
export function withoutFrame(whole: string, reading: Reading): string {
  if (reading.isStrict) return whole;
  let text = withoutColours(whole, START, reading);
  for (const [note, isThere, pattern] of FRAMES) {
    if (!isThere(text)) continue;
    reading.note(START, note);
    text = text.replaceAll(pattern, '');
  }
  return withoutMargin(text);
}

/** A text as a terminal shows it, without the codes for colours. */
export function withoutColours(text: string, at: Position, reading: Reading): string {
  if (reading.isStrict || !text.includes('\x1b[')) return text;
  reading.note(at, 'colours of a terminal were left out');
  return text.replaceAll(/\x1b\[[\d;]*[A-Za-z]/g, '');
}

/** Moves a text to the left, if all of its lines are indented. */
function withoutMargin(text: string): string {
  if (!/^[ \t]/.test(text) || /^\S/m.test(text)) return text;
  const margins = Array.from(text.matchAll(/^[ \t]+(?=\S)/gm), ([blanks]) => blanks.length);
  const least = margins.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  return Number.isFinite(least)
    ? text.replaceAll(new RegExp(`^[ \\t]{1,${least}}`, 'gm'), '')
    : text;
}
