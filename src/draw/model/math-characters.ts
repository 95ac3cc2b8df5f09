import { SCRIPT_LETTERS } from '../../model/notation/math-alphabets.js';

/* The closed list of TeX commands that labels may contain. Each stands for one character. */

const LOWER =
  'alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi o pi rho varsigma ' +
  'sigma tau upsilon phi chi psi omega';
const UPPER =
  'A B Gamma Delta E Z H Theta I K Lambda M N Xi O Pi P S Sigma T Upsilon Phi X Psi Omega';

/** Relations and other signs, in math mode. LaTeX has all of them without a package. */
export const SIGNS: Readonly<Record<string, string>> = {
  '≁': '\\not\\sim',
  '∼': '\\sim',
  '≈': '\\approx',
  '≤': '\\le',
  '≥': '\\ge',
  '≠': '\\ne',
  '∈': '\\in',
  '→': '\\to',
  '⊥': '\\bot',
  '∅': '\\emptyset',
  '·': '\\cdot',
  '×': '\\times',
  '±': '\\pm',
  '…': '\\dots',
  '⋯': '\\cdots',
  '⟨': '\\langle',
  '⟩': '\\rangle',
  '⌊': '\\lfloor',
  '⌋': '\\rfloor',
  '⌈': '\\lceil',
  '⌉': '\\rceil',
  '⋮': '\\vdots',
  // Logic
  '∀': '\\forall',
  '∃': '\\exists',
  '∄': '\\not\\exists',
  '¬': '\\neg',
  '∧': '\\wedge',
  '∨': '\\vee',
  '⊤': '\\top',
  '⊢': '\\vdash',
  '⊨': '\\models',
  // Arrows
  '←': '\\leftarrow',
  '↔': '\\leftrightarrow',
  '↦': '\\mapsto',
  '↑': '\\uparrow',
  '↓': '\\downarrow',
  '⇒': '\\Rightarrow',
  '⇐': '\\Leftarrow',
  '⇔': '\\Leftrightarrow',
  '⟶': '\\longrightarrow',
  '⟹': '\\Longrightarrow',
  '⟸': '\\Longleftarrow',
  '⟺': '\\Longleftrightarrow',
  // Sets
  '∉': '\\notin',
  '∋': '\\ni',
  '⊂': '\\subset',
  '⊆': '\\subseteq',
  '⊃': '\\supset',
  '⊇': '\\supseteq',
  '∪': '\\cup',
  '∩': '\\cap',
  '∖': '\\setminus',
  // Other relations
  '≉': '\\not\\approx',
  '≡': '\\equiv',
  '≢': '\\not\\equiv',
  '≃': '\\simeq',
  '≅': '\\cong',
  '≺': '\\prec',
  '≻': '\\succ',
  '⪯': '\\preceq',
  '⪰': '\\succeq',
  '≪': '\\ll',
  '≫': '\\gg',
  '∣': '\\mid',
  '∥': '\\parallel',
  // Operators and constants
  '∑': '\\sum',
  '∏': '\\prod',
  '√': '\\surd',
  '÷': '\\div',
  '∘': '\\circ',
  '∗': '\\ast',
  '•': '\\bullet',
  '⊕': '\\oplus',
  '⊗': '\\otimes',
  '◇': '\\diamondsuit',
  '∂': '\\partial',
  '∇': '\\nabla',
  '∞': '\\infty',
  ℓ: '\\ell',
};

/** Combining accents. */
export const ACCENTS: Readonly<Record<string, string>> = {
  '\u0302': '\\hat',
  '\u0303': '\\tilde',
  '\u0304': '\\bar',
};

/** The characters that have a subscript form, which a script within a script needs. */
export const LOWERED: Readonly<Record<string, string>> = Object.fromEntries(
  [...'0123456789aehijklmnoprstuvx'].map((it, i) => [it, '₀₁₂₃₄₅₆₇₈₉ₐₑₕᵢⱼₖₗₘₙₒₚᵣₛₜᵤᵥₓ'[i]!]),
);

/** Further characters, which either share a command with one of `SIGNS`, or need several. */
const VARIANTS: Readonly<Record<string, string>> = {
  '⩽': '\\le',
  '⩾': '\\ge',
  '⋅': '\\cdot',
  '◦': '\\circ',
  '‣': '\\triangleright',
  '◊': '\\diamondsuit',
  '≔': '\\mathrel{:=}',
  '≜': '\\stackrel{\\triangle}{=}',
  '≝': '\\stackrel{\\mathrm{def}}{=}',
  ℕ: '\\mathbf{N}',
  ℤ: '\\mathbf{Z}',
  ℚ: '\\mathbf{Q}',
  ℝ: '\\mathbf{R}',
  '′': '{}^{\\prime}',
  '✓': '\\surd',
};

/** How math mode spells a character. */
export const MATH: Readonly<Record<string, string>> = {
  ...VARIANTS,
  ...SIGNS,
  ...alphabet(0x3b1, LOWER),
  ...alphabet(0x391, UPPER),
  ...Object.fromEntries(Object.entries(LOWERED).map(([it, lowered]) => [lowered, `{}_${it}`])),
  ...Object.fromEntries(
    SCRIPT_LETTERS.map((it, i) => [it, `\\mathcal{${String.fromCharCode(65 + i)}}`]),
  ),
  '−': '-',
};

/** Greek letters that look like Latin letters have no command. */
function alphabet(first: number, names: string): Readonly<Record<string, string>> {
  const spelled = names.split(' ').map((name) => (name.length === 1 ? name : `\\${name}`));
  return Object.fromEntries(spelled.map((it, i) => [String.fromCodePoint(first + i), it]));
}

const CHARACTERS: ReadonlyMap<string, string> = new Map([
  ...Object.entries({ ...MATH, ...ACCENTS }).map(([it, command]) => [command, it] as const),
  ['\\varepsilon', 'ε'],
  ['\\varnothing', '∅'],
  ['\\varphi', 'φ'],
  ['\\leq', '≤'],
  ['\\geq', '≥'],
  ['\\neq', '≠'],
  ['\\nsim', '≁'],
  ['\\ldots', '…'],
  ['\\rightarrow', '→'],
  ['\\leqslant', '≤'],
  ['\\geqslant', '≥'],
  ['\\lnot', '¬'],
  ['\\land', '∧'],
  ['\\lor', '∨'],
  ['\\nexists', '∄'],
  ['\\gets', '←'],
  ['\\implies', '⟹'],
  ['\\iff', '⟺'],
]);

/** Replaces the listed commands with their characters, and leaves all others as they are. */
export function withoutCommands(source: string): string {
  return source
    .replace(/\^\\prime\b|\^\{\\prime\}/g, "'")
    .replace(/(?:\\not)?\\[A-Za-z]+/g, (command) => CHARACTERS.get(command) ?? command)
    .replace(/(\p{M})(?:\{(\p{L})\}| ?(\p{L}))/gu, '$2$3$1');
}
