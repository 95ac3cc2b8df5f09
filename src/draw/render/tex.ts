import { codePoint, type LabelPart, labelParts } from '../model/label.js';

/** Converts a label to TeX. Symbols are set in math mode, and everything else is escaped text. */
export function tex(label: string): string {
  return labelParts(label).map(texPart).join('');
}

function texPart(part: LabelPart): string {
  if (part.kind === 'plain') return escapeTex(part.text);
  const { base, below, above } = part;
  const index = /^p\d+$/u.test(below) ? `p_{${below.slice(1)}}` : below;
  const scripts = `${below && `_{${index}}`}${above && `^{${above}}`}`;
  return `$${MATH[base] ?? base}${scripts.replaceAll('−', '-')}$`;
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
  '→': '$\\to$',
  '∼': '$\\sim$',
  '≁': '$\\not\\sim$',
  '≈': '$\\approx$',
  '·': '$\\cdot$',
  '×': '$\\times$',
  '…': '\\dots{}',
  '⋯': '$\\cdots$',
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
  '±': '$\\pm$',
  '≤': '$\\le$',
  '≥': '$\\ge$',
  '≠': '$\\ne$',
  '⟨': '$\\langle$',
  '⟩': '$\\rangle$',
  ...Object.fromEntries([...'₀₁₂₃₄₅₆₇₈₉'].map((it, digit) => [it, `$_${digit}$`])),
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

const LOWER = (
  'alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi o pi rho varsigma ' +
  'sigma tau upsilon phi chi psi omega'
).split(' ');
const UPPER =
  'A B Gamma Delta E Z H Theta I K Lambda M N Xi O Pi P S Sigma T Upsilon Phi X Psi Omega'.split(
    ' ',
  );

/** Greek letters in math mode. Those that look like Latin letters have no command. */
const MATH: Readonly<Record<string, string>> = Object.fromEntries([
  ['∼', '\\sim'],
  ['≁', '\\not\\sim'],
  ...[...LOWER.entries()].map(([i, name]) => [String.fromCodePoint(0x3b1 + i), command(name)]),
  ...[...UPPER.entries()].map(([i, name]) => [String.fromCodePoint(0x391 + i), command(name)]),
]);

function command(name: string): string {
  return name.length === 1 ? name : `\\${name}`;
}
