import type { ForcedDecision } from '../../lower-bound/chain/forced-decision.js';

/** The text below an execution, as phrases that must not be split across lines. */
export function decisionPhrases({ value, reason, required }: ForcedDecision<string>): string[] {
  if (required !== undefined)
    return [`decides ${value},`, 'but validity', `requires ${required}:`, 'contradiction'];
  return reason === 'validity' ? [`decides ${value}`, 'by validity'] : [`decides ${value}`];
}
