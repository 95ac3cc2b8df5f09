import type { Model } from '../../kernel/model/model.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';

/**
 * Expansion keeps one lemma open per round, each with up to n steps of up to n messages. This many
 * messages take 2 GB.
 */
const MAX_MESSAGES = 200_000_000;

/** Why a proof cannot be expanded for a model, or undefined if it can. */
export function tooLargeToExpand({ n, f, rounds }: Model): Diagnostic | undefined {
  if (rounds * n ** 2 <= MAX_MESSAGES) return undefined;
  return {
    code: 'proof.too-large',
    at: undefined,
    message: `the chain for n=${n}, f=${f}, rounds=${rounds} is too large to expand`,
    hint: 'use fewer processes or rounds, or run "sameview check", which needs no expansion',
  };
}
