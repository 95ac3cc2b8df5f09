import { SUBSCRIPTS, SUPERSCRIPTS } from '../../model/notation/math-alphabets.js';
import { withoutLookalikes } from '../../support/text/lookalike.js';
import { codePoint } from '../model/label.js';
import { type LabelPart, labelParts } from '../model/label-parts.js';
import { ACCENTS, MATH } from '../model/math-characters.js';

/** Converts a label to TeX. Symbols are set in math mode, and everything else is escaped text. */
export function tex(label: string): string {
  return labelParts(label).map(texPart).join('');
}

/** The characters that `tex` could only write as code points, in the TeX source that it wrote. */
export function missingCharacters(source: string): readonly string[] {
  return charactersIn(source, /\\texttt\{U\+([0-9A-F]+)\}/g);
}

/** The characters that `tex` wrote without one of their accents, in the source that it wrote. */
export function missingAccents(source: string): readonly string[] {
  return charactersIn(source, /\\iffalse accent of ([0-9A-F]+)\\fi/g);
}

function charactersIn(source: string, pattern: RegExp): readonly string[] {
  const codes = [...source.matchAll(pattern)].map(([, code]) => code!);
  return [...new Set(codes)].map((code) => String.fromCodePoint(Number.parseInt(code, 16)));
}

function texPart(part: LabelPart): string {
  if (part.kind === 'plain') return proseTex(part.text);
  const { base, below, above } = part;
  const index = /^p\d+$/u.test(below) ? `p_{${below.slice(1)}}` : below;
  const [letter = '', mark = ''] = base;
  const accented = ACCENTS[mark] ? `${ACCENTS[mark]}{${math(letter)}}` : math(letter);
  // TeX accepts primes together with a superscript only if they come directly before it.
  const primes = base.replace(/[^′]/g, '').replaceAll('′', "'");
  return `$${accented}${below && `_{${math(index)}}`}${primes}${above && `^{${math(above)}}`}$`;
}

const VARIABLE = '[fijklmnqr]';
const TERM = String.raw`(?:\d*${VARIABLE}|\d+)`;

/**
 * A formula such as `n ≥ f+2`, or the variable in "the first i inputs". Any other single letter
 * stays text, because it may be a word in the user's language.
 */
const FORMULA_IN_PROSE = new RegExp(
  `(?<=^|[ (])(${VARIABLE}(?: ?[=+−≥≤] ?${TERM})+|` +
    String.raw`(?<=\b(?:first|last|any|every|each|if) )${VARIABLE}|^j(?= other ))` +
    String.raw`(?=$|[ ),:;…]|\.(?!\w))`,
);

function proseTex(text: string): string {
  return text
    .split(FORMULA_IN_PROSE)
    .map((fragment, i) => (i % 2 === 0 ? escapeTex(fragment) : `$${math(fragment)}$`))
    .join('');
}

/** A space ends a command that a letter would otherwise continue. */
function math(text: string): string {
  return text.replace(/[^ -~]/gu, (it, at: number) => {
    return MATH[it] + (it !== '−' && at + it.length < text.length ? ' ' : '');
  });
}

const SPECIAL: Readonly<Record<string, string>> = {
  '\\': '\\textbackslash{}',
  '{': '\\{',
  '}': '\\}',
  $: '$\\mathdollar$',
  '&': '\\&',
  '#': '\\#',
  _: '\\_',
  '%': '\\%',
  '^': '\\textasciicircum{}',
  '~': '\\textasciitilde{}',
  '"': "''",
  "'": "'",
  '`': '\\`{}',
  '<': '\\textless{}',
  '>': '\\textgreater{}',
  '|': '\\textbar{}',
  '-': '{-}',
  '…': '\\dots{}',
  '–': '--',
  '—': '---',
  '„': ',,',
  '‚': ',',
  '«': '$\\ll$',
  '»': '$\\gg$',
  Þ: 'Th',
  þ: 'th',
  '‹': '$\\langle$',
  '›': '$\\rangle$',
  '‛': '‘',
  '‟': '“',
  '°': '$^\\circ$',
};

/** Other characters are kept, replaced by the closest portable one, or written as code points. */
function escapeTex(text: string): string {
  return text.normalize('NFC').replace(/[^A-Za-z0-9 .,:;!?()[\]*+/=@]/gu, (character) => {
    if (SPECIAL[character] !== undefined) return SPECIAL[character];
    if (MATH[character] !== undefined) return `$${MATH[character]}$`;
    return SUPPORTED.test(character) ? character : substitute(character);
  });
}

/**
 * The characters that LaTeX has read as UTF-8 since 2018 and has in its default font: quotation
 * marks, and the Latin-1 and Latin Extended-A letters except those with an ogonek and a few others.
 */
const SUPPORTED = /[À-ÏÑ-ÖØ-Ýß-ïñ-öø-ýÿ-ăĆ-ďĒ-ėĚ-ĥĨ-ĭİ-ķĹ-ľŁ-ňŌ-ťŨ-űŴ-žȘ-țẞ¡¿‘’“”]/u;

const SUPERSCRIPT = new RegExp(`[${SUPERSCRIPTS}ᵖ⁼⁽⁾]`, 'u');
const SUBSCRIPT = new RegExp(`[${SUBSCRIPTS}₌₍₎]`, 'u');

/** The combining slash of a sign such as ⊈. Dropping it would reverse the meaning. */
const NEGATION = '\u0338';

/** Writes a character in terms of simpler ones, or else as its code point. */
function substitute(character: string): string {
  const plain = character.normalize('NFKC');
  if (SUPERSCRIPT.test(character)) return `\${}^{${math(plain)}}$`;
  if (SUBSCRIPT.test(character)) return `\${}_{${math(plain)}}$`;
  const [, numerator, denominator] = /^(\d+)⁄(\d+)$/.exec(plain) ?? [];
  if (denominator) return `$\\frac{${numerator}}{${denominator}}$`;
  const [base = '', ...marks] = character.normalize('NFD');
  if (marks.includes(NEGATION) && (MATH[base] || /[<>]/.test(base))) return `$\\not${math(base)}$`;
  if (/\p{M}/u.test(character) && character !== NEGATION) return lostAccent(character);
  if (STROKED[character]) return STROKED[character] + lostAccent(character);
  if (MATH[base] !== undefined) return accentedMath(character, MATH[base], marks);
  if (/[A-Za-z]/.test(base))
    return withOneAccent(base, marks) + (marks.length > 0 ? lostAccent(character) : '');
  const simpler = simplified(character);
  return simpler === character ? `\\texttt{${codePoint(character)}}` : escapeTex(simpler);
}

const STROKED: Readonly<Record<string, string>> = { Đ: 'D', đ: 'd', Ð: 'D', ð: 'd' };

/** LaTeX has Greek letters only in math mode, which has its own commands for their accents. */
const MATH_ACCENTS: Readonly<Record<string, string>> = {
  ...ACCENTS,
  '\u0300': '\\grave',
  '\u0301': '\\acute',
  '\u0308': '\\ddot',
};

function accentedMath(character: string, base: string, marks: readonly string[]): string {
  const commands = marks.flatMap((mark) => MATH_ACCENTS[mark] ?? []);
  const accented = commands.reduce((inner, command) => `${command}{${inner}}`, base);
  return `$${accented}$${commands.length < marks.length ? lostAccent(character) : ''}`;
}

/** A remark that TeX skips, and that `missingAccents` finds. */
function lostAccent(character: string): string {
  return `{\\iffalse accent of ${codePoint(character).slice(2)}\\fi}`;
}

/** The usual form of a variant, such as that of an italic letter or a thin space. */
function simplified(character: string): string {
  // A raised letter would lose its position, and a Cyrillic one only looks like a Latin one.
  if (/\p{Lm}|\p{Script=Cyrillic}/u.test(character)) return character;
  const plain = character.normalize('NFKC');
  // An accent on its own, such as ´, would become a space with a mark, and then only a space.
  return plain === character || /^ \p{M}/u.test(plain) ? withoutLookalikes(character) : plain;
}

function withOneAccent(letter: string, marks: readonly string[]): string {
  const accented = marks.map((mark) => (letter + mark).normalize('NFC'));
  return accented.find((it) => SUPPORTED.test(it)) ?? letter;
}
