import type { EditedText } from '../../support/input/edited-text.js';
import { SCRIPT_LETTERS, SUBSCRIPTS, SUPERSCRIPTS } from './math-alphabets.js';

/* The letters of names, and the Unicode subscripts and superscripts of their indices. */

/** In the order of Unicode, from α on. The final ς has no word. */
const GREEK_WORDS = (
  'alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi omicron pi rho - ' +
  'sigma tau upsilon phi chi psi omega'
).split(' ');

const GREEK: ReadonlyMap<string, string> = new Map(
  GREEK_WORDS.flatMap((word, i): [string, string][] =>
    word === '-'
      ? []
      : [
          [word, String.fromCodePoint(0x3b1 + i)],
          [word[0]!.toUpperCase() + word.slice(1), String.fromCodePoint(0x391 + i)],
        ],
  ),
);

/**
 * The pattern of a name's letter, for a regular expression with the flag `u`. P is a process, and
 * so is `pi`. Formula editors use the italic and bold letters from U+1D400 on.
 */
export const NAME_LETTER =
  String.raw`(?:(?![Pp]i)\\?(?:var)?(?:${[...GREEK.keys()].join('|')})|\\[Pp]i|O(?![\dO])|` +
  `[A-NQ-ZΑ-Ωα-ωϐϑϕϖϰϱϵ${SCRIPT_LETTERS.join('')}ÂÃĀĈÊĒẼĜḠĤÎĨĪĴÑÔÕŌŜÛŨŪṼŴŶỸȲẐ` +
  String.raw`\u{1D400}-\u{1D419}\u{1D434}-\u{1D44D}\u{1D6A8}-\u{1D755}])[\u0302-\u0304]?(?![a-z])`;

/** The letter that a match of `NAME_LETTER` stands for, followed by its accent if it has one. */
export function plainLetter(typed: string): string {
  const [, letter = '', accent = ''] = /^(.*?)(\p{M}?)$/u.exec(typed)!;
  const plain = SCRIPT_LETTERS.includes(letter) ? letter : letter.normalize('NFKD');
  return (GREEK.get(letter.replace(/^\\?(?:var)?/, '')) ?? plain) + accent;
}

const SCRIPT = new RegExp(`([${SUBSCRIPTS}]+(?:,[${SUBSCRIPTS}]+)*)|[${SUPERSCRIPTS}]+`, 'gu');

/** The text before an index of a name, and before the length of a run. */
const IN_NAME = new RegExp(
  String.raw`(?:${NAME_LETTER}|\b[ab])['′\w^{}+\-${SUBSCRIPTS}${SUPERSCRIPTS}]*$`,
  'u',
);
const IN_INPUTS = new RegExp(String.raw`(?:^|[\s$~≈=])[\d${SUPERSCRIPTS}]*\d$`, 'u');

/** No name is longer up to its last index. */
const MAX_NAME_LENGTH = 40;

/**
 * Writes Unicode indices with `_` and `^`, so that `αₙ₋₁⁰` becomes `α_{n-1}^{0}`. Small digits that
 * are no index, as in `p₁`, stay as they are.
 */
export function withPlainScripts(edited: EditedText): EditedText {
  return edited.replace(SCRIPT, ({ 0: found, 1: lowered, index }) => {
    const plain = found.normalize('NFKC').replaceAll('−', '-');
    const before = edited.text.slice(Math.max(0, index - MAX_NAME_LENGTH), index);
    const isLength = !lowered && /[2-9]/.test(plain) && IN_INPUTS.test(before);
    const isIndex = /[a-z]/.test(plain) || isLength || IN_NAME.test(before);
    return isIndex ? `${lowered ? '_' : '^'}{${plain}}` : found;
  });
}
