import { FAILURE_SIGN } from '../../../model/failures/omissions.js';
import { INDEX_TERM } from '../../../model/notation/index-expression.js';
import { NAME_LETTER, plainLetter } from '../../../model/notation/letters.js';
import { SCRIPT_LETTERS } from '../../../model/notation/math-alphabets.js';
import { clauseSign, type Sign, SPELLINGS, spellingsOf } from '../../../model/notation/signs.js';

/* The rules that rewrite LaTeX, Typst, Markdown and the layout of a paper as plain notation. */

export const PROCESS = String.raw`p\d+|p_[a-z]|p_\{[\w +\-]+\}`;
export const SIMILAR = `(?:[~≈]|${spellingsOf('~', '≈')})`;

type Rule = readonly [pattern: RegExp, write: (group: string, found: string) => string];

const rule = (source: string, write: Rule[1]): Rule => [new RegExp(source, 'gu'), write];

const blank = (_: string, found: string): string => ' '.repeat(found.length);
const content = (group: string): string => group;
const link = (process: string): string => `~${process.replaceAll(' ', '')} `;

const SIGNS = Object.keys(SPELLINGS) as readonly Sign[];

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
    .replace(/^\s*\|\s*[1-9]\d*[.)]?\s*(?=\|\s*(?:p\d+|-)\s*\|)/, (it) => blank('', it))
    .replace(/^[\s|]*\|\s*-\s*(?=\|)/, (it) => blank('', it))
    .replace(/(?<=^[\s|]*)[\s|](?=p\d+\s*\|)/, '~')
    .replaceAll('|', ' ');
}

const ACCENTS = { hat: '\u0302', tilde: '\u0303', bar: '\u0304', overline: '\u0304' } as const;

/** An accent may cover the indices too, as in `\hat{C_k}`. */
function accents(): readonly Rule[] {
  const argument = String.raw`\s*(?:\{\s*${NAME_LETTER}(?:[^\{\}]|\{[^\{\}]*\})*\}|${NAME_LETTER})`;
  const letter = new RegExp(NAME_LETTER, 'u');
  return Object.entries(ACCENTS).map(([command, accent]) =>
    rule(String.raw`\\(?:wide)?${command}(${argument})`, (found) =>
      found
        .trim()
        .replace(/^\{\s*(.*)\}$/, '$1')
        .replace(letter, (it) => plainLetter(it) + accent),
    ),
  );
}

const SHAPE = 'tt|rm|bf|it|sf';
const FONT_NAME = `text(?:${SHAPE})?|math(?:${SHAPE}|bb|frak|cal|rel)|mbox|boldsymbol|bm`;
const FONT = String.raw`\\(?:${FONT_NAME})`;
const WITHOUT_FONT = rule(String.raw`${FONT}\{([^\{\}]*)\}`, content);
const DEF = String.raw`(?:\\[a-z]+ )?def\.?|\\triangle|\\Delta`;
const KIND = 'Lemma|Claim|Theorem|Proposition|Corollary|Definition|Observation|Fact';

/** The title at the start of a line, such as `Lemma 1:`. */
const TITLE = new RegExp(String.raw`^\s*(?:${KIND})\b[\s\d.]*(?:\([^()]*\)\s*)?[:.](?!=)`, 'gi');

const FOR = clauseSign('for');
const SUM = String.raw`${INDEX_TERM}(?:\s*[+\-]\s*${INDEX_TERM})*`;
const COMPARISON = `(?:${(['≤', '≥', '≠', '<', '>'] as const).map(clauseSign).join('|')})`;

/** How a clause goes on after its "for": with a comparison, or with the values of a variable. */
const RELATION = String.raw`${SUM}\s*${COMPARISON}|[a-oq-z]\s*${clauseSign('=')}`;
const CONDITION = String.raw`(?:[a-z]\s*,\s*)*(?:${RELATION})`;

/** The number of a list item. A long number that starts with 0 is more likely to be inputs. */
const ITEM = String.raw`(?:\d{1,3}|[1-9]\d+)`;

export const TITLE_NOTE = 'the title of a statement was skipped';
const TABLE_NOTE = 'a Markdown table was read row by row';

/** The rules apply in this order, because a list item or a table cell may contain LaTeX. */
export const MARKUP: readonly { readonly message: string; readonly rules: readonly Rule[] }[] = [
  {
    message: 'read P as p',
    // A calligraphic P is a name, and not a process.
    rules: [[/P(?=_)(?<!\\math(?:cal|scr)\s*P)/g, () => 'p']],
  },
  {
    message: 'LaTeX was read as plain notation',
    rules: [
      [/p_[{(](\d+)[})]/g, (process) => `p${process}`],
      [/p_(\d+)/g, (process) => `p${process}`],
      [/\\(?:begin|end)\{[a-z]+\*?\}(?:\{[lcr| ]+\})?/g, blank],
      rule(
        String.raw`\\math(?:cal|scr)\s*(\{[A-Z]\}|[A-Z](?![a-z]))`,
        (letter) => SCRIPT_LETTERS[letter.replace('{', '').charCodeAt(0) - 'A'.charCodeAt(0)]!,
      ),
      WITHOUT_FONT,
      rule(String.raw`${FONT}(?![a-z])\s*(${NAME_LETTER})`, content),
      ...accents(),
      // A font may enclose an accent, as well as the other way round.
      WITHOUT_FONT,
      [/\\(?:left|right|[bB]igg?[lr]?)(?![a-z])/g, () => ''],
      rule(String.raw`\\(?:stackrel|overset)\{\s*(?:${DEF})\s*\}\s*(?:\{=\}|=)`, () => ':='),
      rule(String.raw`(?<![\w^\}])\{(${NAME_LETTER})\}`, content),
      [/\\\\\*?\[-?[\d.]+ ?[a-z]{2}\]|\\[\\ ,;:!()[\]]|\\$/g, blank],
      [/\\(?:q?quad|item|hline)(?![a-z])|(?<!\d)&|&(?!p)/g, blank],
      [/\\(?:label|tag)\{[^{}]*\}|\\(?:nonumber|notag)(?![a-z])|(?<==\s?)\{\}/g, blank],
      [/\$/g, () => ''],
      rule(`~+(?=${COMMAND}|:?=)|(?<=${COMMAND}|=)~+`, blank),
      // The sign is replaced first, so that a witness p_i is not traced back to the i of `\sim`.
      rule(
        String.raw`\{${SIMILAR}\}(?<=\\(?:overset|stackrel)\{(?:${PROCESS})\}\{[^\{]*)`,
        () => '{~}',
      ),
      rule(String.raw`\\(?:overset|stackrel)\{(${PROCESS})\}\{~\}`, link),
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
    message: 'ignored the space before a witness',
    // A process that fails is no witness, but the start of an execution that lacks its inputs.
    rules: [rule(String.raw`(?<=[~≈])\s+(?=(?:${PROCESS})(?!\w|\s*${FAILURE_SIGN}))`, () => '')],
  },
  {
    message: 'a list marker was skipped',
    rules: [
      rule(
        String.raw`^\s*(?:[\-*+•◦‣·]|\(?(?:${ITEM}|[a-z])\)|${ITEM}[.:])(?:\s+|(?=[~≈]))`,
        blank,
      ),
    ],
  },
  {
    message: TITLE_NOTE,
    rules: [[TITLE, blank]],
  },
  {
    message: 'an equation number was skipped',
    rules: [
      // After a sign, a number in parentheses may be meant as the inputs.
      rule(
        String.raw`\((?:[1-9]\d*(?:\.\d+)?[a-z]?|\*+)\)\s*$` +
          String.raw`(?<=[^\s_^@:\-]\s+\(.*)(?<!(?:[~≈](?:${PROCESS})?|=)\s*\([^\(]*)`,
        blank,
      ),
    ],
  },
  {
    message: 'a condition was read as a for clause',
    rules: [
      [/^\s*For(?= )/g, (_, found) => found.toLowerCase()],
      rule(String.raw`\(\s*(${FOR}.*)\)(?=[\s.,]*$)`, content),
      rule(
        String.raw`(?=[\s,;]+(\(\s*${CONDITION}.*\)(?=[\s.,]*$)|` +
          String.raw`(?:(?:where|with|if)\s+)?${CONDITION}.*))` +
          String.raw`(?<=[~≈=].*[\w\}'])(?<!${FOR}.*)[\s,;]+\1`,
        (clause) => ` for ${clause.replace(/^\((.*)\)$|^(?:where|with|if)/, '$1')}`,
      ),
    ],
  },
  {
    message: 'the punctuation after a name was ignored',
    rules: [rule(String.raw`[.,]\s*$(?<=(?:${NAME_LETTER}|\^)[^~≈=]*[\w\}']\s*[.,]\s*)`, blank)],
  },
];
