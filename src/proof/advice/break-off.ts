import type { StatementsSummary } from '../check/checked-chain.js';
import { inserting } from '../fix/draft.js';
import type { FaultCause } from './cause.js';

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

/** The same advice for a rejected text, with the edit that appends the statement. */
export function breakOffCause(
  statements: StatementsSummary | undefined,
  lines: readonly string[],
): FaultCause | undefined {
  const advice = breakOffAdvice(statements);
  if (advice.length === 0) {
    return undefined;
  }
  const statement = statements?.missingStatement();
  const last = lines.findLastIndex((line) => line.trim() !== '');
  const end = lines[last]?.length;
  const edits = statement && end ? [inserting(last + 1, end, `\n${statement}`)] : undefined;
  return { hint: advice.join('; '), reason: advice[0], edits, isSecondChoice: true };
}
