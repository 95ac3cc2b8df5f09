import { amongRanges, conditionOn } from '../../../model/notation/clause.js';
import { Definitions } from '../../../model/notation/definitions.js';
import { modelValues, variablesOf } from '../../../model/notation/index-expression.js';
import type { ExecutionPattern, IndexRange } from '../../../model/notation/pattern.js';
import {
  ascending,
  intersection,
  isEmpty,
  plus,
  substituted,
} from '../../../model/notation/region.js';
import type { ReadingGuess } from '../../../support/input/reading.js';
import { hasSkippingList, stepsOfOne } from '../../read/skipping-lists.js';
import type { StatementText } from '../read-statements.js';
import { mayBeEmpty, withReversed } from '../reversed-lists.js';
import { type ChainStatement, firstLineOf, guessAbout, withPatterns } from '../statement.js';
import { StatementTrials } from '../trials.js';
import type { AlternativeReading } from './alternative.js';
import { throughDefinitions, touchingUsers } from './dependents.js';

/* Other readings of the direction and the step of a list. */

const SECOND_TERM = 'add the second term of the list, or write it from its lower end';

/** The values of `for j = k, …, 1` for k ≥ 3, where counting up gives none. */
export function clausesCountingDown(statement: ChainStatement): readonly AlternativeReading[] {
  const all = [...statement.conditions, ...statement.inherited];
  return all.flatMap((condition) =>
    condition.lists.map(({ subject, from, to }) => {
      const down = amongRanges(subject, [{ from: to, to: from }]);
      const endsEarly = conditionOn(
        variablesOf([from, to]),
        (values) => to.valueIn(values) + 2 <= from.valueIn(values),
      );
      const inherited = [...all.filter((it) => it !== condition), down, endsEarly];
      return {
        statement: { ...statement, conditions: [], inherited },
        assumed:
          `the list from ${from.text} to ${to.text} on line ${condition.line} was read as ` +
          'counting up',
        remedy: SECOND_TERM,
        mayBeFalse: true,
      };
    }),
  );
}

/** Reverses lists of processes or rounds such as `p_j..p_1`, also in a statement's definitions. */
export function failuresCountingDown({
  definitions,
  reading,
  connector,
}: StatementTrials): (statement: ChainStatement) => readonly AlternativeReading[] {
  const reversed = (pattern: ExecutionPattern): ExecutionPattern =>
    withReversed(pattern, doubtfulRanges(pattern, definitions));
  const others = new Definitions(definitions.model, definitions.first);
  for (const it of definitions.all) others.add({ ...it, body: reversed(it.body) });
  const trials = new StatementTrials(others, reading, connector);
  const doubtfulIn = throughDefinitions(definitions, (it) => doubtfulRanges(it, definitions)[0]);
  return (statement) => {
    const range = statement.patterns.map(doubtfulIn).find((it) => it);
    if (range === undefined) return [];
    const { from, to = from, isReversed } = range;
    const [start, end, direction] = isReversed ? [to, from, 'down'] : [from, to, 'up'];
    const inherited = [...statement.conditions, ...statement.inherited];
    return [
      {
        statement: { ...withPatterns(statement, reversed), conditions: [], inherited },
        trials,
        assumed:
          `for line ${firstLineOf(statement)}, the list from ${start.text} to ${end.text} was ` +
          `read as counting ${direction}`,
        remedy: SECOND_TERM,
        mayBeFalse: true,
        mayRescue: true,
      },
    ];
  };
}

/** The ranges that can end two or more before their start, with both ends in the model. */
function doubtfulRanges(
  { failures }: ExecutionPattern,
  { model, first }: Definitions,
): readonly IndexRange[] {
  const known = modelValues(model);
  const canEndEarly = (
    { from, to = from, hasOneTerm, isReversed }: IndexRange,
    least: number,
    size: number,
  ): boolean => {
    if (!hasOneTerm || isReversed) return false;
    const natural = variablesOf([from, to]).map((it) => ascending(0, { [it]: 1 }));
    const early = ascending(least + 2, plus(to.sum, 2), from.sum, least + size - 1);
    return !isEmpty(substituted(intersection([...natural, early], known), known));
  };
  return failures.flatMap(({ rounds, listed }) => [
    ...(canEndEarly(rounds, 1, model.rounds) ? [rounds] : []),
    ...listed.filter((it) => mayBeEmpty(it) || canEndEarly(it, first, model.n)),
  ]);
}

/** The guesses for lists such as `p1,p3,…,p_j`, which are read in steps of one. */
export function* stepGuesses(text: StatementText): Generator<ReadingGuess> {
  for (const statement of text.groups.flat()) {
    const pattern = statement.patterns.find(hasSkippingList);
    if (pattern === undefined) continue;
    const { assumed, remedy } = stepsOfOne(firstLineOf(statement));
    yield touchingUsers(guessAbout(statement, assumed, remedy), (it) => it === pattern, text);
  }
}
