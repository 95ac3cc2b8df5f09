import type { Model } from '../../kernel/model/model.js';
import { explainShortfall, type LastingShortfall } from '../../proof/verdict/explain-shortfall.js';
import type { Shortfall } from '../../proof/verdict/judge.js';
import { whyNoProof } from '../../similarity/generate/provable.js';

/**
 * Says how to remove a shortfall, without naming an option. If no chain has the required rounds,
 * it says why, so that nobody is told to write one.
 * @param model the model of the proof, if that is a chain
 */
export function shortfallHint(
  shortfall: LastingShortfall,
  model: Model | undefined,
): string | undefined {
  // Infinitely many rounds need a proof with windows, which the usual hint says.
  const obstacle =
    model && shortfall.kind === 'rounds' && shortfall.required < Infinity
      ? whyNoProof({ ...model, rounds: shortfall.required })
      : undefined;
  return obstacle ?? explainShortfall(shortfall).hint;
}

/** Whether a caveat is about something that the verdict would seem to cover. */
export function isWarning({ kind }: Shortfall): boolean {
  return kind === 'deadline' || kind === 'second-proof';
}
