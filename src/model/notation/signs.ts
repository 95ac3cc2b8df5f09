/**
 * The signs of a chain, each with its other spellings: in LaTeX, in Typst, and as a PDF or a
 * keyboard gives them. Characters that only look like `~` are in `support/text/lookalike.ts`.
 */
export const SPELLINGS = {
  '~': ['\\sim', '\\textasciitilde', 'tilde.op', 'tilde'],
  '≈': ['\\approx', 'approx', '~~'],
  ':=': [
    ...['\\coloneqq', '\\coloneq', '\\triangleq', '\\defeq', '\\eqdef'],
    ...['colon.eq', 'eq.def', '≔', '≜', '≝'],
  ],
  '…': [
    ...['\\dots', '\\ldots', '\\cdots', '\\vdots', '\\dotsb', '\\dotsc', '\\dotso'],
    ...['dots.h.c', 'dots.h', 'dots.c', 'dots.v', 'dots'],
    ...['...', '⋯', '⋮', '. . .', '· · ·', '···', '⋅ ⋅ ⋅', '⋅⋅⋅'],
  ],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type Sign = keyof typeof SPELLINGS;

/** A regular expression for the other spellings of some signs. A word matches only as a whole. */
export function spellingsOf(...signs: readonly Sign[]): string {
  return anyOf(signs.flatMap((sign) => SPELLINGS[sign]));
}

function anyOf(spellings: readonly string[]): string {
  const patterns = spellings.map((spelling) => {
    const before = /^[a-z]/.test(spelling) ? String.raw`(?<![a-zA-Z\\])` : '';
    const after = /[a-z]$/.test(spelling) ? '(?![a-z])' : '';
    return before + spelling.replace(/[\\.]/g, '\\$&') + after;
  });
  return `(?:${patterns.join('|')})`;
}

/** A regular expression for an ellipsis in any spelling. */
export const ELLIPSIS = `(?:…|${spellingsOf('…')})`;

/** The signs of a `for` clause. They mean nothing elsewhere, so only its parser reads them. */
export const CLAUSE_SPELLINGS = {
  for: ['\\forall', '∀', 'forall'],
  '≤': ['<=', '\\leqslant', '\\leq', '\\le', '⩽', 'lt.eq'],
  '≥': ['>=', '\\geqslant', '\\geq', '\\ge', '⩾', 'gt.eq'],
  '≠': ['!=', '\\neq', '\\ne', '\\not=', 'eq.not'],
  '<': ['\\lt'],
  '>': ['\\gt'],
  '=': ['\\in', '∈', 'in'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type ClauseSign = keyof typeof CLAUSE_SPELLINGS;

/** A regular expression for a sign of a clause in any spelling. */
export function clauseSign(sign: ClauseSign): string {
  return anyOf([...CLAUSE_SPELLINGS[sign], sign]);
}

/** Writes each sign of a clause as one character. The words "for" and "in" stay words. */
export function withClauseSigns(clause: string): string {
  const compared = (['≤', '≥', '≠', '<', '>'] as const).reduce(
    (text, sign) => text.replace(new RegExp(clauseSign(sign), 'g'), sign),
    clause,
  );
  return compared
    .replace(new RegExp(ELLIPSIS, 'g'), '…')
    .replace(new RegExp(anyOf(CLAUSE_SPELLINGS.for), 'g'), '∀')
    .replace(/\\in(?![a-z])/g, '∈')
    .replace(/\\(?=[{}])/g, '');
}
