import { type Diagnostic, diagnosticOf } from '../../support/input/diagnostic.js';
import { count } from '../../support/text/count.js';
import type { TextNoun } from './goal.js';
import type { Shortfall } from './judge.js';

/** A shortfall that no further link can remove. The description of a chain covers the others. */
export type LastingShortfall = Exclude<Shortfall, { readonly kind: 'gap' | 'ends' }>;

export function isLasting(shortfall: Shortfall): shortfall is LastingShortfall {
  return shortfall.kind !== 'gap' && shortfall.kind !== 'ends';
}

export const SKIPPED_PROOF = 'this looks like another proof, but it was skipped and not checked';

/** Puts a shortfall into words. The hint names no options, because pages and editors have none. */
export function explainShortfall(shortfall: LastingShortfall, noun: TextNoun = 'file'): Diagnostic {
  switch (shortfall.kind) {
    case 'second-proof': {
      const hint = 'put each proof in a file of its own, or start these lines with #';
      return diagnosticOf('claim.skipped', shortfall.at, SKIPPED_PROOF, hint);
    }
    case 'trivial':
      return diagnosticOf('claim.few-rounds', undefined, `this ${noun} ${predicateOf(shortfall)}`);
    case 'rounds': {
      const hint =
        shortfall.required === Infinity
          ? 'with n ≤ 3f, the whole bound for Byzantine failures needs a proof with windows'
          : `write the proof for rounds=${shortfall.required}`;
      const message = `this ${noun} ${predicateOf(shortfall)}`;
      return diagnosticOf('claim.few-rounds', undefined, message, hint);
    }
    case 'deadline': {
      const { n, rounds } = shortfall.model;
      const deadlines = `deadlines after the last round (round ${rounds})`;
      const message = `${deadlines} were not checked for n=${n}`;
      const hint = 'an algorithm with more rounds may meet them all';
      return diagnosticOf('claim.late-deadline', undefined, message, hint);
    }
  }
}

/** Says what a file lacks, in a clause without its subject, as in `is about 1 round, so …`. */
export function predicateOf(shortfall: LastingShortfall): string {
  if (shortfall.kind === 'second-proof') {
    return `has another proof on line ${shortfall.at.line}, which was not checked`;
  }

  const { n, f, rounds } = shortfall.model;
  if (shortfall.kind === 'deadline') {
    return `does not cover the deadlines after its last round (round ${rounds})`;
  }
  if (shortfall.kind === 'trivial') {
    return `rules out only 0 rounds, which is trivial for n=${n}, f=${f}`;
  }
  const consequence =
    shortfall.required === Infinity
      ? 'but no number of rounds is enough'
      : `so it does not rule out ${count(shortfall.required, 'round')}`;
  return `is about ${count(rounds, 'round')}, ${consequence} for n=${n}, f=${f}`;
}

/** Says in a predicate why a proof would be unfinished even with all its links, if it would. */
export function lastingReason(shortfalls: readonly Shortfall[]): string | undefined {
  const shortfall = shortfalls.find(isLasting);
  return shortfall && predicateOf(shortfall);
}
