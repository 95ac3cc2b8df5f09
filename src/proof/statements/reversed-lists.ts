import type { ExecutionPattern, IndexRange } from '../../model/notation/pattern.js';
import type { Work } from '../../support/work.js';
import type { InstanceList } from './instances.js';
import { firstLineOf, guessAbout, withPatterns } from './statement.js';
import type { StatementTrials } from './trials.js';

function rangesIn({ failures }: ExecutionPattern): readonly IndexRange[] {
  return failures.flatMap(({ rounds, listed }) => [rounds, ...listed]);
}

/** A pattern in which some ranges have the other direction. */
export function withReversed(
  pattern: ExecutionPattern,
  ranges: readonly IndexRange[],
): ExecutionPattern {
  const turn = (it: IndexRange): IndexRange =>
    ranges.includes(it) ? { from: it.to!, to: it.from } : it;
  const failures = pattern.failures.map((it) => ({
    ...it,
    rounds: turn(it.rounds),
    listed: it.listed.map(turn),
  }));
  return { ...pattern, failures };
}

/** Whether a range was written as `p_1,…,p_0`, and read as both these processes. */
export function mayBeEmpty({ from, to, isReversed }: IndexRange): boolean {
  return isReversed === true && from.text === '0' && to!.text === '1';
}

/**
 * Reads `p_1,…,p_0` as the empty list if only that makes the statement hold, as it does here:
 *
 *     A_j := 0000 p3@1:p_1,…,p_j
 *     A_0 = 0000 p3@1:p_1,…,p_0
 */
export function* settleEmptyLists(list: InstanceList, trials: StatementTrials): Work<InstanceList> {
  const { statement } = list;
  const ranges = statement.patterns.flatMap((it) => (it ? rangesIn(it) : [])).filter(mayBeEmpty);
  if (ranges.length === 0 || (yield* trials.of(statement)).verdict !== 'false') return list;
  const other = yield* trials.of(withPatterns(statement, (it) => withReversed(it, ranges)));
  if (other.verdict !== 'holds') return list;
  const assumed =
    `the list from p_1 to p_0 on line ${firstLineOf(statement)} was read as empty, because the ` +
    'statement is otherwise false';
  trials.reading.guess(guessAbout(statement, assumed, 'write p_1..p_0 for the empty list'));
  return other.lists[0]!;
}
