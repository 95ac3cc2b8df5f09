import { codePoint } from '../model/label.js';
import { type LabelPart, labelParts } from '../model/label-parts.js';
import { ACCENTS, MATH } from '../model/math-characters.js';

/** Converts a label to TeX. Symbols are set in math mode, and everything else is escaped text. */
export function tex(label: string): string {
  return labelParts(label).map(texPart).join('');
}

function texPart(part: LabelPart): string {
  if (part.kind === 'plain') return escapeTex(part.text);
  const { base, below, above } = part;
  const index = /^p\d+$/u.test(below) ? `p_{${below.slice(1)}}` : below;
  const [letter = '', mark = ''] = base;
  const accented = ACCENTS[mark] ? `${ACCENTS[mark]}{${math(letter)}}` : math(letter);
  // TeX accepts primes together with a superscript only if they come directly before it.
  const primes = base.replace(/[^′]/g, '').replaceAll('′', "'");
  return `$${accented}${below && `_{${math(index)}}`}${primes}${above && `^{${math(above)}}`}$`;
}

/** A space ends a command that a letter would otherwise continue. */
function math(text: string): string {
  return text.replace(/[^ -~]/g, (it, at: number) => {
    return MATH[it] + (it !== '−' && at + 1 < text.length ? ' ' : '');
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
  Đ: 'D',
  đ: 'd',
  Ð: 'D',
  ð: 'd',
  Þ: 'Th',
  þ: 'th',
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

/** Reduces a letter to at most one of its accents. Other characters become code points. */
function substitute(character: string): string {
  if (/\p{M}/u.test(character)) return '';
  const [letter = '', ...marks] = character.normalize('NFD');
  if (MATH[letter] !== undefined) return `$${MATH[letter]}$`;
  if (!/[A-Za-z]/.test(letter)) return `\\texttt{${codePoint(character)}}`;
  return (
    marks.map((mark) => (letter + mark).normalize('NFC')).find((it) => SUPPORTED.test(it)) ?? letter
  );
}
