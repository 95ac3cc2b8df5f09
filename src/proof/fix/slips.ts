import type { FixEdit } from '../../support/input/diagnostic.js';
import { bodyLines, codeIn, type FixCandidate, replacing } from './draft.js';

const INDEX = String.raw`\{[^{}]*\}|\w`;
export const BOTH_INDICES = new RegExp(String.raw`([_^])(${INDEX})(?!\1)([_^])(${INDEX})`, 'g');

export function swapped([, first, one, second, other]: RegExpExecArray): string {
  return `${first}${other}${second}${one}`;
}

/** The letter of a name, which is Greek or a capital. */
const LETTER = /(?<![\p{L}\\])[\p{Lu}\p{sc=Greek}](?![a-z])/gu;

/** The letters of the names in a text. */
export function nameLetters(lines: readonly string[]): readonly string[] {
  const used = bodyLines(lines).flatMap((it) => codeIn(lines[it - 1]).match(LETTER) ?? []);
  return [...new Set(used.flatMap((it) => ('αβ'.includes(it) ? ['α', 'β'] : it)))];
}

const VARIABLE = /(?<=[_^{,+-])[a-moq-z](?![a-z])/g;

/** Inputs such as `1^k 0^{n-k}`. */
const TWO_RUNS = new RegExp(String.raw`(\d\^(?:${INDEX}))( ?)(\d\^(?:${INDEX}))`, 'g');

type Replacements = (
  match: RegExpExecArray,
  names: readonly string[],
  variables: readonly string[],
) => readonly string[];

/** What may have slipped, and what may have been meant instead. The smallest edits come first. */
export type SlipTable = readonly (readonly [RegExp, Replacements])[];

const nextTo = (value: number): readonly string[] =>
  [value - 1, value + 1].filter((it) => it >= 0).map(String);

/** The slips in a chain, whose names are single letters. */
const SLIPS: SlipTable = [
  // A false equation could also be made true by repeating an execution, so its sign comes first.
  [/(?<= )=(?= )/g, () => ['~']],
  // An index, a round or a process. The digits of the inputs are separate numbers.
  [/(?<=[p@!?/_^{,+-])\d+|\d/g, ([digits]) => nextTo(Number(digits))],
  [LETTER, (_, letters) => letters],
  [/alpha|beta|\b[ab](?=[_^])/g, ([name]) => (name.length > 1 ? ['alpha', 'beta'] : ['a', 'b'])],
  [/~(?= )/g, () => ['≈']],
  [/(?<=[a-z]) ?[+−-] ?1(?!\d)/g, () => ['', '+1', '-1']],
  [/(?<=[{,=<≤≥>+-] ?)[a-oq-z](?= ?[},]|$)/g, ([it]) => [`${it}+1`, `${it}-1`]],
  [/(?<=[_^@])[a-oq-z](?![a-z])/g, ([it]) => [`{${it}+1}`, `{${it}-1}`]],
  [/(?<=@\d+)[:-]/g, () => [':', '-']],
  [VARIABLE, (_match, _letters, variables) => variables],
  [TWO_RUNS, ([, one, space, other]) => [`${other}${space}${one}`]],
  [BOTH_INDICES, (match) => [swapped(match)]],
];

/** Every single slip on a line, undone. A long line has far more than a search can try. */
export function* slipsOn(
  line: number,
  lines: readonly string[],
  names: readonly string[],
  table = SLIPS,
): Generator<FixCandidate> {
  const code = codeIn(lines[line - 1]);
  const variables = [...new Set(code.match(VARIABLE))];
  for (const [pattern, others] of table)
    for (const match of code.matchAll(pattern))
      for (const text of others(match, names, variables)) {
        if (text === match[0] || addsZero(match, text)) continue;
        const edit = replacing(line, match, text);
        yield {
          edits: [edit],
          get question() {
            return questionAbout(edit, code);
          },
        };
      }
}

/** `j+0` is better written as `j`, which is another candidate. */
function addsZero({ input, index }: RegExpExecArray, text: string): boolean {
  return text === '0' && /[+−-] ?$/.test(input.slice(Math.max(0, index - 2), index));
}

/** Quotes the word that an edit changes. */
function questionAbout({ line, column, length, text }: FixEdit, code: string): string {
  const start = code
    .slice(0, column - 1)
    .split(' ')
    .at(-1)!;
  const [end] = code.slice(column - 1 + length).split(' ');
  const old = code.slice(column - 1, column - 1 + length);
  return `did you mean ${start}${text}${end} instead of ${start}${old}${end} on line ${line}?`;
}
