import type { StatementsSummary } from '../check/checked-chain.js';

/**
 * Says where statements break off, and then which statement to add if one is known to hold. Each is
 * a sentence without its full stop.
 */
export function breakOffAdvice(statements: StatementsSummary | undefined): readonly string[] {
  const text = statements?.breakOff();
  if (text === undefined) {
    return [];
  }
  const statement = statements?.missingStatement();
  return statement ? [text, `add "${statement}", which holds in every instance`] : [text];
}
