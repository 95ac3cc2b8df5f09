import { FAILURE_SIGN } from '../../../model/failures/omissions.js';
import { NAME_LETTER, SUBSCRIPTS, SUPERSCRIPTS } from '../../../model/notation/textbook-name.js';
import { normalizeLine } from '../../../text/lookalike.js';

/** Reports that text at an offset in the line was reinterpreted. */
type Note = (offset: number, message: string) => void;

/**
 * Turns a chain line that is written in LaTeX, as a list item or as a table row into plain
 * notation. A line that holds only markup, such as a table rule, becomes blank.
 *
 * No rule drops a witness, an input or a failure: unknown markup stays and is a syntax error. Words
 * keep their columns, so diagnostics still point into the line as it was typed.
 */
export function plainNotation(text: string, note: Note = () => undefined): string {
  let plain = text.replace(
    NOTATION_OR_OTHER,
    (found, notation: string | undefined, start: number) =>
      notation ?? normalizeLine(found, (offset, message) => note(start + offset, message)),
  );
  if (plain.length > MAX_MARKUP_LENGTH || UNMARKED.test(plain)) return plain;
  for (const { message, rules } of MARKUP)
    for (const [pattern, write] of rules)
      plain = plain.replace(pattern, (found: string, ...rest: unknown[]) => {
        note(rest.at(-2) as number, message);
        return write(rest[0] as string, found).padEnd(found.length, GAP);
      });
  return plain.replace(/[^ \t]+/g, (word) => word.replaceAll(GAP, '').padEnd(word.length));
}

/**
 * Returns the separator that joins two lines of plain notation if `next` continues a wrapped
 * `line`. One of the two is never valid on its own, so joining cannot change a valid chain.
 */
export function wrapSeparator(line: string, next: string): string | undefined {
  const [end, start] = [line.trim(), next.trim()];
  if (FAILURE.test(start)) return ' ';
  if (/(?:[~≈](?:p\d+)?|=)$/.test(end)) return EXECUTION.test(start) ? ' ' : undefined;
  const isInList = /\d[,:-]$/.test(end) ? /^p\d/ : /^[,:-]p\d+(?:$|,|\s+p)/;
  return isInList.test(start) ? '' : undefined;
}

const FAILURE = new RegExp(String.raw`^p\d+${FAILURE_SIGN}\d`);

const EXECUTION = new RegExp(String.raw`^(?:\d|${NAME_LETTER})`);

/** A name, without a full stop or a comma after it. */
const NAME = String.raw`${NAME_LETTER}[\w^{}+\-${SUBSCRIPTS}${SUPERSCRIPTS}]{0,40}`;

/** The sign ≈ and the indices of a name mean something, although they resemble other characters. */
const NOTATION_OR_OTHER = new RegExp(
  String.raw`(≈|${NAME}|\b[ab][${SUBSCRIPTS}${SUPERSCRIPTS}]+)|P[\d₀-₉]|[^\w ]`,
  'gu',
);

/** The usual lines of a chain, which no rule would change. */
const UNMARKED = /^ *(?:~[^\\$&_^.,]*)?$/;

/** Some patterns take quadratic time, so longer lines keep their markup. */
const MAX_MARKUP_LENGTH = 2000;

/** A placeholder for a deleted character, kept until the end of its word. No line contains it. */
const GAP = '\n';

type Rule = readonly [pattern: RegExp, write: (group: string, found: string) => string];

const blank = (_: string, found: string): string => ' '.repeat(found.length);
const link = (process: string): string => `~${process.replaceAll(' ', '')} `;
const sign = (_: string, found: string): string => (found.includes('approx') ? '≈' : '~');

const SIMILAR = String.raw`(?:[~≈]|\\(?:sim|approx|textasciitilde)(?![a-z]))`;
const PROCESS = String.raw`(p\d+|p_[a-z]|p_\{[\w +-]+\})${GAP}*`;

/** A row number, then a witness with or without its `~`, or a dash in the first execution's row. */
function tableRow(_: string, row: string): string {
  return row
    .replace(/^\s*\|\s*\d\d?[.)]?\s*(?=\|[\s|-]*(?:[^\s|p-]|p\d+\s*\|))/, (it) => blank('', it))
    .replace(/^[\s|]*\|\s*-\s*(?=\|)/, (it) => blank('', it))
    .replace(/(?<=^[\s|]*)[\s|](?=p\d+\s*\|)/, '~')
    .replaceAll('|', ' ');
}

/** The rules apply in this order, because a list item or a table cell may contain LaTeX. */
const MARKUP: readonly { readonly message: string; readonly rules: readonly Rule[] }[] = [
  {
    message: 'LaTeX was read as plain notation',
    rules: [
      [/p_\{(\d+)\}/g, (process) => `p${process}`],
      [/p_(\d+)/g, (process) => `p${process}`],
      [/\\(?:begin|end)\{[a-z]+\*?\}(?:\{[lcr| ]+\})?/g, blank],
      [/\\(?:text(?:tt|rm|bf)?|math(?:tt|rm|bf))\{([^{}]*)\}/g, (content) => content],
      [/\\[\\ ,;:!()[\]]|\\(?:q?quad|item|hline)(?![a-z])|(?<!\d)&|&(?!p)/g, blank],
      [/\\(?:label|tag)\{[^{}]*\}|\\(?:nonumber|notag)(?![a-z])|(?<==\s?)\{\}/g, blank],
      [/\$/g, () => ''],
      [new RegExp(String.raw`\\(?:overset|stackrel)\{${PROCESS}\}\{${SIMILAR}\}`, 'g'), link],
      [new RegExp(String.raw`${SIMILAR}\s*[_^]\{?${PROCESS}\}?`, 'g'), link],
      [new RegExp(String.raw`(?=\\)${SIMILAR}(?:\{\})?\s*`, 'g'), sign],
    ],
  },
  {
    message: 'a Markdown table was read row by row',
    rules: [
      // A header row has no digits, names, ellipses or question mark placeholders.
      [/^(?!.*(?:[ⁿⁱ]|\.{3}))\s*\|[\p{L}\s|:().-]*$/gu, blank],
      [/^\s*\|.*/gs, tableRow],
    ],
  },
  {
    message: 'a list marker was skipped',
    rules: [[/^\s*(?:[-*+•◦‣·]|\(?(?:\d{1,3}|[a-z])\)|\d{1,3}[.:])(?:\s+|(?=[~≈]))/g, blank]],
  },
  {
    message: 'the punctuation after a name was ignored',
    rules: [[new RegExp(String.raw`[.,]\s*$(?<=${NAME}[\s\w+}^{-]*[.,]\s*)`, 'g'), blank]],
  },
];
