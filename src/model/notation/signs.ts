/**
 * The signs of a chain, each with its other spellings: in LaTeX, in Typst, and as a PDF or a
 * keyboard gives them. Characters that only look like `~` are in `text/lookalike.ts`.
 */
export const SPELLINGS = {
  '~': ['\\sim', '\\textasciitilde', 'tilde.op', 'tilde'],
  '≈': ['\\approx', 'approx'],
  '…': [
    ...['\\dots', '\\ldots', '\\cdots', '\\vdots', '\\dotsb', '\\dotsc', '\\dotso'],
    ...['dots.h.c', 'dots.h', 'dots.c', 'dots.v', 'dots'],
    ...['...', '⋯', '⋮', '. . .', '· · ·', '···', '⋅ ⋅ ⋅', '⋅⋅⋅'],
  ],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type Sign = keyof typeof SPELLINGS;

/** A regular expression for the other spellings of some signs. A word matches only as a whole. */
export function spellingsOf(...signs: readonly Sign[]): string {
  const patterns = signs
    .flatMap((sign) => SPELLINGS[sign])
    .map((spelling) => {
      const before = /^[a-z]/.test(spelling) ? String.raw`(?<![a-zA-Z\\])` : '';
      const after = /[a-z]$/.test(spelling) ? '(?![a-z])' : '';
      return before + spelling.replace(/[\\.]/g, '\\$&') + after;
    });
  return `(?:${patterns.join('|')})`;
}

/** A regular expression for an ellipsis in any spelling. */
export const ELLIPSIS = `(?:…|${spellingsOf('…')})`;
