import { capitalize } from '../../support/text/capitalize.js';
import { codePoint } from '../model/label.js';
import { plainLabel } from '../model/label-parts.js';
import { ACCENTS, SIGNS } from '../model/math-characters.js';

/** The characters used in text diagrams. Each is one cell wide. */
export interface Glyphs {
  readonly send: string;
  readonly down: string;
  readonly up: string;
  readonly lost: string;
  readonly forged: string;
  readonly crash: string;
  readonly compute: string;
  readonly checkpoint: string;
  readonly unseen: string;
  readonly dashed: string;
  readonly changed: string;
  /** Markers for the crash that hides a change, and for the message that reveals it. */
  readonly hides: string;
  readonly tells: string;
  readonly heavy: string;
  /** The recovery line, and the arrow before the number of a rollback. */
  readonly cut: string;
  readonly back: string;
  /** Replaces unsupported characters in a string. */
  readonly text: (text: string) => string;
  /** Replaces unsupported characters in a finished line. */
  readonly line: (line: string) => string;
}

/** Apart from the heavy line, these are in WGL4, the character set of the Windows core fonts. */
export const UNICODE: Glyphs = {
  send: '●',
  down: '▼',
  up: '▲',
  lost: 'ø',
  forged: '◊',
  crash: 'X',
  compute: '•',
  checkpoint: '□',
  unseen: '◦',
  dashed: '¦',
  changed: '*',
  hides: '†',
  tells: '+',
  heavy: '━',
  cut: '║',
  back: '←',
  text: plainLabel,
  line: (line) => line,
};

export const ASCII: Glyphs = {
  send: 'o',
  down: 'v',
  up: '^',
  lost: '/',
  forged: '@',
  crash: 'X',
  compute: '.',
  checkpoint: '#',
  unseen: ',',
  dashed: ':',
  changed: '*',
  hides: '%',
  tells: '+',
  heavy: '=',
  cut: ']',
  back: '<',
  text: asciiText,
  line: (line) => line.replace(/[\u2500-\u257f]/gu, asciiBox),
};

function asciiBox(character: string): string {
  if (/[─╴╶]/u.test(character)) return '-';
  if (/[═━╸╺╼╾]/u.test(character)) return '=';
  return /[╞╡│┃╵╷╹╻╽╿]/u.test(character) ? '|' : '+';
}

const GREEK = (
  'alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi omicron pi rho sigma ' +
  'sigma tau upsilon phi chi psi omega'
).split(' ');

const SPELLED: Readonly<Record<string, string>> = {
  '→': '->',
  '·': '.',
  '⋯': '...',
  '…': '...',
  '≈': '~~',
  '’': "'",
  '“': '"',
  '”': '"',
  '∼': '~',
  '≁': '!~',
  '≤': '<=',
  '≥': '>=',
  '≠': '!=',
  '′': "'",
  '−': '-',
  '–': '-',
  '—': '--',
  '⟨': '<',
  '⟩': '>',
  ...Object.fromEntries([...'₀₁₂₃₄₅₆₇₈₉'].map((it, digit) => [it, String(digit)])),
};

/** Replaces Greek letters with their names, and other non-ASCII characters with code points. */
function asciiText(text: string): string {
  const accentAsWord = (whole: string, letter: string, mark: string): string =>
    ACCENTS[mark] ? `${ACCENTS[mark].slice(1)}(${letter})` : whole;
  return plainLabel(text)
    .replace(/(\p{L})(\p{M})/gu, accentAsWord)
    .replace(
      /[^ -~]/gu,
      (character) =>
        SPELLED[character] ??
        SIGNS[character] ??
        greekName(character) ??
        `<${codePoint(character)}>`,
    );
}

function greekName(character: string): string | undefined {
  const name = GREEK[(character.toLowerCase().codePointAt(0) ?? 0) - 0x3b1];
  return name === undefined || /\p{Lowercase}/u.test(character) ? name : capitalize(name);
}
