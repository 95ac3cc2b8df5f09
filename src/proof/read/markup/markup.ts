import { FAILURE_SIGN } from '../../../model/failures/omissions.js';
import { NAME_LETTER, withPlainScripts } from '../../../model/notation/letters.js';
import { SCRIPT_LETTERS } from '../../../model/notation/math-alphabets.js';
import { BoundedCache } from '../../../support/collections/bounded-cache.js';
import { EditedText } from '../../../support/input/edited-text.js';
import { type TextLine, textLine, typedPosition, typedSpan } from '../../../support/input/lines.js';
import type { Reading } from '../../../support/input/reading.js';
import { normalizeLine } from '../../../support/text/lookalike.js';
import { MARKUP, PROCESS, SIMILAR, TITLE_NOTE } from './markup-rules.js';
import { MAX_MARKUP_LENGTH, sectionsOf } from './markup-sections.js';

/** Reports that text at an offset in the line was reinterpreted. */
type Note = (offset: number, message: string, found?: string) => void;

/**
 * Turns a chain line that is written in LaTeX or Typst, as a list item or as a table row into plain
 * notation. A line that holds only markup, such as a table rule, becomes blank.
 *
 * No rule drops a witness, an input or a failure: unknown markup stays and is a syntax error.
 */
export function plainNotation(text: string): string {
  return withoutMarkup(text, () => undefined).text;
}

/** Like `plainNotation`, but keeps the positions. Returns undefined if only markup is there. */
export function plainLine(line: TextLine, reading: Reading): TextLine | undefined {
  const note: Note = (offset, message) => reading.note(typedPosition(line, offset), message);
  const { text, spanOf } = withoutMarkup(line.text, note);
  const plain = textLine(text, line.number);
  const typedAt: TextLine['typedAt'] = (offset) => {
    const { from, to } = spanOf(offset);
    const first = typedSpan(line, from);
    return to === from + 1 ? first : { ...first, to: typedSpan(line, to - 1).to };
  };
  return plain && { ...line, text: plain.text, indent: plain.indent, typedAt };
}

/** The title that was removed from a line, such as `Lemma 1` for `\textbf{Lemma 1:}`. */
export function titleOf(line: TextLine): string | undefined {
  if (line.typedAt === undefined) return undefined;
  const start = line.typedAt(line.indent);
  // A sign that has moved here from the line above does not bring its title along.
  if (start.line !== line.number) return undefined;
  let title: string | undefined;
  withoutMarkup(start.typed.slice(0, MAX_MARKUP_LENGTH), (_, message, found) => {
    if (message === TITLE_NOTE) title = found?.trim().slice(0, -1);
  });
  return title;
}

interface RewrittenLine {
  readonly plain: EditedText;
  readonly notes: readonly Parameters<Note>[];
}

/**
 * A line is rewritten to see whether it is wrapped, to parse it, and to try each fix. The cache
 * holds all lines of the longest text for which a fix is sought, and their edited versions.
 */
const REWRITTEN = new BoundedCache<string, RewrittenLine>(4096);

function withoutMarkup(text: string, note: Note): EditedText {
  if (UNMARKED.test(text)) return new EditedText(text);
  if (text.length > MAX_MARKUP_LENGTH) return rewritten(text, note);
  const notes: Parameters<Note>[] = [];
  const line =
    REWRITTEN.get(text) ??
    REWRITTEN.set(text, { plain: rewritten(text, (...args) => notes.push(args)), notes });
  for (const args of line.notes) note(...args);
  return line.plain;
}

function rewritten(text: string, note: Note): EditedText {
  const plain = withPlainScripts(new EditedText(text)).replace(
    NAME_OR_OTHER,
    ([found, name], offset) =>
      name ?? normalizeLine(found, (at, message) => note(offset + at, message)),
  );
  if (plain.text.length <= MAX_MARKUP_LENGTH) return withRules(plain, note);
  return EditedText.concat(
    sectionsOf(plain.text).map((span) => withRules(plain.slice(span), note)),
  );
}

function withRules(section: EditedText, note: Note): EditedText {
  if (section.text.length > MAX_MARKUP_LENGTH || UNMARKED.test(section.text)) return section;
  let plain = section;
  for (const { message, rules } of MARKUP)
    for (const [pattern, write] of rules)
      plain = plain.replace(pattern, ([found, group = ''], offset) => {
        note(offset, message, found);
        return write(group, found);
      });
  return plain;
}

/** Returns the offset of a step in a plain line that has kept its markup because it is too long. */
export function unreadMarkupIn(plain: string): number | undefined {
  if (plain.length <= MAX_MARKUP_LENGTH) return undefined;
  const hasMarkup = (text: string): boolean => plainNotation(text) !== text;
  return sectionsOf(plain).find(({ from, to }) => {
    const step = plain.slice(from, to);
    const ends = [step.slice(0, MAX_MARKUP_LENGTH), step.slice(-MAX_MARKUP_LENGTH)];
    return step.length > MAX_MARKUP_LENGTH && ends.some(hasMarkup);
  })?.from;
}

/** Whether a line ends with a sign in any spelling, and so lacks the sign's execution. */
export function endsWithSign(text: string): boolean {
  const lastWord = text.slice(text.lastIndexOf(' ') + 1);
  return !PLAIN_WORD.test(lastWord) && TRAILING_SIGN.test(plainNotation(text).trimEnd());
}

/** Inputs, a failure or a name. Most lines end like this, and do not need the slow markup rules. */
const PLAIN_WORD = /^(?:\d+|(?:p\d+[@!?/]|[A-Zαβ][_^])[\di-np_^{}:,+-]+)$/;

/**
 * Returns the separator that joins two lines of plain notation if `next` continues a wrapped
 * `line`. One of the two is never valid on its own, so joining cannot change a valid chain.
 */
export function wrapSeparator(line: string, next: string): string | undefined {
  const [end, start] = [line.trim(), next.trim()];
  if (FAILURE.test(start)) return ' ';
  if (TRAILING_SIGN.test(end)) return EXECUTION.test(start) ? ' ' : undefined;
  const isInList = /\d[,:-]$/.test(end) ? /^p\d/ : /^[,:-]p\d+(?:$|,|\s+p)/;
  return isInList.test(start) ? '' : undefined;
}

const FAILURE = new RegExp(String.raw`^(?:${PROCESS})${FAILURE_SIGN}[\da-z{]`);
const TRAILING_SIGN = new RegExp(`(?:[~≈](?:${PROCESS})?|=)$`);
const EXECUTION = new RegExp(String.raw`^(?:[\d…]|${NAME_LETTER})`, 'u');

/** A ρ only looks like a p if it fails, follows a failure, or is the witness of a sign. */
const RHO_INDEX = String.raw`_?(?:\{[^\{\}]*\}|[\w₀-₉]+)`;
const RHO_AS_NAME =
  `(?<!${FAILURE_SIGN}(?:(?!${SIMILAR})[^=∼]){0,99})ρ(?!${RHO_INDEX}${FAILURE_SIGN})` +
  String.raw`(?!(?<=(?:^|\s)[~≈∼]ρ)\d+\s*$)` +
  String.raw`(?!(?<=[~≈∼_\{\|]\s?ρ)${RHO_INDEX}[\s\|\}$]+` +
  String.raw`(?:\x60|\\(?:text|math)[a-z]*\{)?(?:\d|${NAME_LETTER}))`;

/** The first group is part of a name. A prime is no quotation mark, unless it closes one. */
const NAME_OR_OTHER = new RegExp(
  String.raw`((?<!(?:^|[\s~≈=])['‘][^'‘’]{0,99})${NAME_LETTER}['′’]+|(?=ρ)${RHO_AS_NAME}|` +
    String.raw`[${SCRIPT_LETTERS.join('')}])|P[\d₀-₉]|[^\w ]`,
  'gu',
);

/** The usual lines of a chain, which no rule would change. */
const UNMARKED = /^(?!.*~(?:~| +p)| *\d+:) *(?:[~\d][\dp @:,!?/~-]*)?$/;
