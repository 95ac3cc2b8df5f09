import type { Definitions } from '../../../model/notation/definitions.js';
import type { ExecutionPattern } from '../../../model/notation/pattern.js';
import type { ReadingGuess } from '../../../support/input/reading.js';
import type { StatementText } from '../read-statements.js';
import { isOnLine } from '../statement.js';

/**
 * Extends a search in patterns to the definitions that they build on. Here, what is found in the
 * first line is also found for the second:
 *
 *     A_j := 0^n p0@1:p_j..p_1
 *     A_j ~ A_{j+1}
 */
export function throughDefinitions<Found>(
  definitions: Definitions,
  find: (pattern: ExecutionPattern) => Found | undefined,
): (pattern: ExecutionPattern | undefined) => Found | undefined {
  const byLetter = new Map<string, Found | undefined>();
  const search = (pattern: ExecutionPattern | undefined): Found | undefined =>
    pattern &&
    (find(pattern) ??
      (pattern.start.kind === 'name' ? byLetter.get(pattern.start.letter) : undefined));
  for (const { name, body } of definitions.all)
    byLetter.set(name.letter, byLetter.get(name.letter) ?? search(body));
  return search;
}

/** Adds the lines of the statements that depend on a pattern to those that a guess touches. */
export function touchingUsers(
  guess: ReadingGuess,
  doubtful: (pattern: ExecutionPattern) => boolean,
  { groups, definitions }: StatementText,
): ReadingGuess {
  const isUser = (line: number): boolean => {
    const uses = throughDefinitions(definitions, (it) => doubtful(it) || undefined);
    return groups.flat().some((it) => isOnLine(it, line) && it.patterns.some(uses));
  };
  return { ...guess, touches: (line) => guess.touches(line) || isUser(line) };
}
