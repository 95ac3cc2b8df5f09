import { type ClauseCondition, conditionOn } from '../../model/notation/clause.js';
import { variablesOf } from '../../model/notation/index-expression.js';
import type { Invalid } from '../../support/input/diagnostic.js';
import type { ReadingGuess } from '../../support/input/reading.js';
import type { Work } from '../../support/work.js';
import { constraintsOf, type InstanceList } from './instances.js';
import type { ClauseLayout } from './layout.js';
import { applicable, type ChainStatement, firstLineOf, guessAbout } from './statement.js';
import {
  forValues,
  type HoldingStatement,
  type StatementTrial,
  type StatementTrials,
} from './trials.js';

/*
 * A neighbour's clause can rescue a statement, but never weakens a true one. Here, the clause also
 * covers the first line. But that line holds for every j, so a proof may use all its links:
 *
 *     α_{j-1}^i ~ α_j^i
 *     α_j^i ~ β_j^i for j = n-1
 */

export interface ScopedStatement {
  /** The reading that must hold. */
  readonly list: InstanceList | Invalid;
  /** If other readings hold too, those that have all their links between them. */
  readonly widest?: readonly InstanceList[] | undefined;
}

export const OWN_LINE = 'write each clause on the line of every statement that it is meant for';

/**
 * Takes the first reading that holds: with the clauses that the statement was given, with only its
 * own ones, or with the one above. Records a guess if it holds only thanks to a doubtful clause.
 */
export function* settleScope(
  written: ChainStatement,
  given: InstanceList | Invalid,
  layout: ClauseLayout,
  trials: StatementTrials,
): Work<ScopedStatement> {
  const statement = 'kind' in given ? written : given.statement;
  const alone = withOwnClauses(statement, layout);
  const others = [...statement.conditions, ...statement.inherited];
  const borrowed = others.filter((it) => !alone.conditions.includes(it));
  const headed = borrowedFromAbove(alone, layout);
  const mayRequireMore = alone.conditions.length < statement.conditions.length;
  if (!mayRequireMore && !(yield* narrows([...borrowed, ...headed], alone, trials)))
    return { list: given };
  const own = yield* trials.of(alone);
  const asGiven = borrowed.length > 0 ? yield* trials.of(statement) : own;
  const underHeading = headed.length > 0 ? yield* trials.of({ ...alone, inherited: headed }) : own;
  const holding = [...new Set([asGiven, own, underHeading])].filter((it) => it.verdict === 'holds');
  const isKept = asGiven.verdict === 'holds' || holding.length === 0;
  const [needed] = isKept ? borrowed : headed;
  if (needed && own.verdict !== 'holds' && (holding.length > 0 || asGiven.verdict === 'unknown'))
    trials.reading.guess(borrowingGuess(statement, needed, own));
  return { list: isKept ? given : holding[0]!.lists[0]!, widest: widestOf(holding, own) };
}

export function withOwnClauses(statement: ChainStatement, layout: ClauseLayout): ChainStatement {
  const conditions = statement.conditions.filter((it) => layout.isOwn(it, statement));
  return { ...statement, conditions, inherited: [] };
}

/** A clause without a block never narrows a variable that the statement's own clause names. */
function borrowedFromAbove(
  statement: ChainStatement,
  layout: ClauseLayout,
): readonly ClauseCondition[] {
  const named = variablesOf(statement.conditions.filter((it) => !layout.isInHeading(it)));
  const isFree = (variable: string): boolean => !named.includes(variable);
  return applicable(layout.conditionsAbove(statement), statement).filter((it) =>
    it.variables.some(isFree),
  );
}

/** Whether some conditions may exclude an instance of a statement. */
export function* narrows(
  conditions: readonly ClauseCondition[],
  statement: ChainStatement,
  trials: StatementTrials,
): Work<boolean> {
  if (conditions.length === 0) return false;
  const own = constraintsOf(statement, trials.definitions);
  const excluded = conditionOn(variablesOf(conditions), (values) =>
    conditions.some((it) => !it.holds(values)),
  );
  const found = yield* trials.firstValues({ ...own, conditions: [...own.conditions, excluded] });
  return found !== undefined;
}

/** A narrower reading can state more links, because a ≈ is a link only if all its instances are. */
function widestOf(
  holding: readonly HoldingStatement[],
  own: StatementTrial,
): readonly InstanceList[] | undefined {
  if (holding.length < 2) return undefined;
  const hasAllLinks = own.verdict === 'holds' && holding.every((it) => it.gaps >= own.gaps);
  return hasAllLinks ? own.lists : holding.flatMap((it) => it.lists);
}

function borrowingGuess(
  statement: ChainStatement,
  { line }: ClauseCondition,
  own: StatementTrial,
): ReadingGuess {
  const otherwise =
    own.verdict === 'false' ? `false${forValues(own.values)}` : 'too large to check';
  const assumed =
    `the clause on line ${line} was applied to the statement on line ${firstLineOf(statement)}, ` +
    `which is otherwise ${otherwise}`;
  return guessAbout(statement, assumed, OWN_LINE);
}
