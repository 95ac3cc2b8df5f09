import { EditedText } from '../../input/edited-text.js';
import { type TextLine, textLine, typedPosition, typedSpan } from '../../input/lines.js';
import type { Reading } from '../../input/reading.js';
import { FAILURE_SIGN } from '../../model/failures/omissions.js';
import { NAME_LETTER, withPlainScripts } from '../../model/notation/letters.js';
import { type Sign, SPELLINGS, spellingsOf } from '../../model/notation/signs.js';
import { normalizeLine } from '../../text/lookalike.js';

/** Reports that text at an offset in the line was reinterpreted. */
type Note = (offset: number, message: string) => void;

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
    return { ...typedSpan(line, from), to: typedSpan(line, to - 1).to };
  };
  return plain && { ...plain, comment: line.comment, wraps: line.wraps, typedAt };
}

function withoutMarkup(text: string, note: Note): EditedText {
  let plain = withPlainScripts(new EditedText(text)).replace(
    PRIMED_OR_OTHER,
    ([found, primed], offset) =>
      primed ?? normalizeLine(found, (at, message) => note(offset + at, message)),
  );
  if (text.length > MAX_MARKUP_LENGTH || UNMARKED.test(plain.text)) return plain;
  for (const { message, rules } of MARKUP)
    for (const [pattern, write] of rules)
      plain = plain.replace(pattern, ([found, group = ''], offset) => {
        note(offset, message);
        return write(group, found);
      });
  return plain;
}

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

const PROCESS = String.raw`p\d+|p_[a-z]|p_\{[\w +\-]+\}`;
const FAILURE = new RegExp(String.raw`^(?:${PROCESS})${FAILURE_SIGN}[\da-z{]`);
const TRAILING_SIGN = new RegExp(`(?:[~≈](?:${PROCESS})?|=)$`);
const EXECUTION = new RegExp(String.raw`^(?:[\d…]|${NAME_LETTER})`, 'u');

/** A prime after a name is no quotation mark, unless it closes one. */
const PRIMED_OR_OTHER = new RegExp(
  String.raw`((?<!(?:^|[\s~≈=])['‘][^'‘’]{0,99})${NAME_LETTER}['′’]+)|P[\d₀-₉]|[^\w ]`,
  'gu',
);

/** The usual lines of a chain, which no rule would change. */
const UNMARKED = /^ *(?:~[\dp @:,!?/-]*\d)?$/;

/** Some patterns take quadratic time, so longer lines keep their markup. */
const MAX_MARKUP_LENGTH = 2000;

type Rule = readonly [pattern: RegExp, write: (group: string, found: string) => string];

const rule = (source: string, write: Rule[1]): Rule => [new RegExp(source, 'gu'), write];

const blank = (_: string, found: string): string => ' '.repeat(found.length);
const content = (group: string): string => group;
const link = (process: string): string => `~${process.replaceAll(' ', '')} `;

const SIGNS = Object.keys(SPELLINGS) as readonly Sign[];
const SIMILAR = `(?:[~≈]|${spellingsOf('~', '≈')})`;

/** A LaTeX command for ~ or ≈, with its witness. A `~` next to it is a non-breaking space. */
const COMMAND = String.raw`(?=\\)${SIMILAR}(?:[_^](?:\{(?:[^\{\}]|\{[^\{\}]*\})*\}|\w+))?`;

/** A witness may follow ~ and ≈ after a space, which LaTeX needs there. */
function spelling(sign: Sign, start: string): Rule {
  const space = sign === '~' || sign === '≈' ? String.raw`(?:\{\})?(?:\s+(?=p))?` : '';
  return rule(start + spellingsOf(sign) + space, () => sign);
}

/** A row number, then a witness with or without its `~`, or a dash in the first execution's row. */
function tableRow(_: string, row: string): string {
  return row
    .replace(/^\s*\|\s*\d\d?[.)]?\s*(?=\|[\s|-]*(?:[^\s|p-]|p\d+\s*\|))/, (it) => blank('', it))
    .replace(/^[\s|]*\|\s*-\s*(?=\|)/, (it) => blank('', it))
    .replace(/(?<=^[\s|]*)[\s|](?=p\d+\s*\|)/, '~')
    .replaceAll('|', ' ');
}

const TABLE_NOTE = 'a Markdown table was read row by row';

/** The rules apply in this order, because a list item or a table cell may contain LaTeX. */
const MARKUP: readonly { readonly message: string; readonly rules: readonly Rule[] }[] = [
  {
    message: 'LaTeX was read as plain notation',
    rules: [
      [/p_[{(](\d+)[})]/g, (process) => `p${process}`],
      [/p_(\d+)/g, (process) => `p${process}`],
      [/\\(?:begin|end)\{[a-z]+\*?\}(?:\{[lcr| ]+\})?/g, blank],
      [/\\(?:text(?:tt|rm|bf|it)?|math(?:tt|rm|bf|it|cal|rel)|mbox)\{([^{}]*)\}/g, content],
      rule(String.raw`(?<![\w^\}])\{(${NAME_LETTER})\}`, content),
      [/\\\\\*?\[-?[\d.]+ ?[a-z]{2}\]|\\[\\ ,;:!()[\]]|\\$/g, blank],
      [/\\(?:q?quad|item|hline)(?![a-z])|(?<!\d)&|&(?!p)/g, blank],
      [/\\(?:label|tag)\{[^{}]*\}|\\(?:nonumber|notag)(?![a-z])|(?<==\s?)\{\}/g, blank],
      [/\$/g, () => ''],
      rule(`~(?=${COMMAND}|:?=)|(?<=${COMMAND}|=)~`, blank),
      rule(String.raw`\\(?:overset|stackrel)\{(${PROCESS})\}\{${SIMILAR}\}`, link),
      rule(String.raw`${SIMILAR}\s*[_^][\{\(]?(${PROCESS})[\}\)]?`, link),
      rule(String.raw`(?:~|${spellingsOf('~')})[_^][\{\(]?(\d+)[\}\)]?`, (it) => link(`p${it}`)),
      ...SIGNS.map((sign) => spelling(sign, String.raw`(?=\\)`)),
    ],
  },
  {
    message: TABLE_NOTE,
    // A header row has no digits, names, ellipses or question mark placeholders. Its words, such as
    // "approx", are not signs.
    rules: [[/^\s*\|[\p{L}\s|:().-]*$/gu, blank]],
  },
  ...SIGNS.map((sign) => ({
    message: `another spelling of ${sign} was read as that sign`,
    rules: [spelling(sign, '')],
  })),
  { message: TABLE_NOTE, rules: [[/^\s*\|.*/gs, tableRow]] },
  {
    message: 'a list marker was skipped',
    rules: [[/^\s*(?:[-*+•◦‣·]|\(?(?:\d{1,3}|[a-z])\)|\d{1,3}[.:])(?:\s+|(?=[~≈]))/g, blank]],
  },
  {
    message: 'an equation number was skipped',
    rules: [
      // After a sign, a number in parentheses may be meant as the inputs.
      rule(
        String.raw`\((?:[1-9]\d?(?:\.\d\d?)?[a-z]?|\*+)\)\s*$` +
          String.raw`(?<=[^\s_^@:\-]\s+\(.*)(?<!(?:[~≈](?:${PROCESS})?|=)\s*\([^\(]*)`,
        blank,
      ),
    ],
  },
  {
    message: 'the punctuation after a name was ignored',
    rules: [rule(String.raw`[.,]\s*$(?<=(?:${NAME_LETTER}|\^)[^~≈=]*[\w\}']\s*[.,]\s*)`, blank)],
  },
];
