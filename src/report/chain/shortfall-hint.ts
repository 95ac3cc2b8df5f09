import type { Model } from '../../kernel/model/model.js';
import type { ChainEvidence } from '../../proof/verdict/evidence.js';
import { explainShortfall, type LastingShortfall } from '../../proof/verdict/explain-shortfall.js';
import type { Goal } from '../../proof/verdict/goal.js';
import { judge, passes, type Shortfall } from '../../proof/verdict/judge.js';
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

/** The hint for a sketch with which no option would help. */
export const GAP_HINT = 'a finished proof has no gaps, so write out or state their links';

/** The options of `check` that ask for less, with what they change in its goal. */
const LESSER_GOALS: readonly { readonly hint: string; readonly changes: Goal }[] = [
  { hint: 'if a sketch is intended, add --allow-gaps', changes: { gaps: 'accept' } },
  { hint: 'to require only valid links, add --claim similar', changes: { asksFor: 'links' } },
  {
    hint: 'to require only that every step holds, add --claim similar --allow-gaps',
    changes: { asksFor: 'links', gaps: 'accept' },
  },
];

/** Names the fewest options with which the chain would pass, if there are any. */
export function hintToAskForLess(chain: ChainEvidence, goal: Goal): string | undefined {
  const relevant = LESSER_GOALS.filter(({ changes }) => chain.gaps || !changes.gaps);
  return goal.asksFor === 'finished-proof'
    ? undefined
    : relevant.find(({ changes }) => passes(judge(chain, { ...goal, ...changes }).word))?.hint;
}
