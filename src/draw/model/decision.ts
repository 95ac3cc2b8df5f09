import type { ForcedDecision } from '../../similarity/chain/forced-decision.js';

/**
 * Says which decision a chain forces in an execution, and whether that contradicts validity. The
 * result is a list of phrases that must not be split across lines.
 */
export function decisionPhrases(decision: ForcedDecision<string>): string[] {
  const { value, reason, required, because } = decision;
  const why = because === undefined ? [] : `(${because})`.split(/ (?=and )/);
  if (required !== undefined) {
    const demand = ['but validity', `requires ${required}`, ...why];
    return [`decides ${value},`, ...demand.with(-1, `${demand.at(-1)}:`), 'contradiction'];
  }
  return [`decides ${value}`, ...(reason === 'validity' ? ['by validity', ...why] : [])];
}

/** The same as one sentence, about the execution with this title. */
export function decisionSentence(
  decision: ForcedDecision<string>,
  title: string | undefined,
): string {
  const phrases = decisionPhrases(decision).join(' ');
  // A label that has several words may be a sentence, and not a name.
  return title === undefined || title.includes(' ') ? phrases : `${title} ${phrases}`;
}
