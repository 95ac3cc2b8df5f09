import { amongRanges, type ClauseCondition, conditionOn } from '../../../model/notation/clause.js';
import { variablesOf } from '../../../model/notation/index-expression.js';
import { groupBy } from '../../../support/collections/groups.js';
import { OWN_LINE, withOwnClauses } from '../clause-scope.js';
import type { InstanceList } from '../instances.js';
import { isBounded } from '../instances.js';
import type { ClauseLayout } from '../layout.js';
import { applicable, type ChainStatement, firstLineOf, statementOf } from '../statement.js';
import type { AlternativeReading } from './alternative.js';

/* Other readings of which values a clause gives, and to which steps. */

/**
 * The clause of a neighbour, such as this one for the first line:
 *
 *     A_k ~p_q B_k
 *     C_k ~p_q D_k for q ≠ k
 */
export function withNeighboursClause(
  statement: ChainStatement,
  layout: ClauseLayout,
): readonly AlternativeReading[] {
  if (statement.variables.length === 0) return [];
  const own = withOwnClauses(statement, layout).conditions;
  return layout.neighboursOf(statement).flatMap((conditions) => {
    const added = applicable(conditions, statement).filter((it) => !own.includes(it));
    if (added.length === 0) return [];
    return readingsOf(added).map((clause) => ({
      statement: { ...statement, conditions: [], inherited: [...own, ...clause] },
      assumed:
        `the clause on line ${added[0]!.line} was not applied to ` +
        `line ${firstLineOf(statement)}`,
      remedy: OWN_LINE,
      mayRescue: true,
    }));
  });
}

/** A misplaced clause may also have a doubtful shared bound, or a doubtful direction. */
function readingsOf(clause: readonly ClauseCondition[]): readonly (readonly ClauseCondition[])[] {
  const unshared = clause.filter((it) => !it.sharedWith);
  const readings = unshared.length < clause.length ? [clause, unshared] : [clause];
  const hasList = clause.some((it) => it.lists.length > 0);
  return hasList ? [...readings, ...readings.map(reversed)] : readings;
}

/** A clause whose lists count down, as `for j = 1, …, 0` is probably meant to. */
function reversed(clause: readonly ClauseCondition[]): readonly ClauseCondition[] {
  return clause.flatMap((condition) =>
    condition.lists.length === 0
      ? condition
      : condition.lists.map(({ subject, from, to }) =>
          amongRanges(subject, [{ from: to, to: from }]),
        ),
  );
}

/**
 * In `for all i, j ≥ 1`, the bound may be meant for j alone. In `for all k and i, j ≥ 1`, it may
 * also be meant for i and j.
 */
export function withoutSharedBound(statement: ChainStatement): readonly AlternativeReading[] {
  const all = [...statement.conditions, ...statement.inherited];
  const shared = all.filter((it) => it.sharedWith);
  const variables = [...new Set(shared.map((it) => it.sharedWith))];
  return variables.map((_, i) => {
    const freed = variables.slice(0, i + 1);
    const inherited = all.filter((it) => !freed.includes(it.sharedWith));
    return {
      statement: { ...statement, conditions: [], inherited },
      assumed: `the condition on line ${shared[0]!.line} was applied to ${freed.join(' and ')} too`,
      remedy: 'give each variable its own condition, or leave it out if it takes all values',
      mayBeFalse: true,
      mayRescue: true,
    };
  });
}

/** The same for a statement's own clauses, if it has also borrowed one. */
export function withoutSharedOrBorrowed(
  statement: ChainStatement,
  layout: ClauseLayout,
): readonly AlternativeReading[] {
  const alone = withOwnClauses(statement, layout);
  const count = statement.conditions.length + statement.inherited.length;
  return alone.conditions.length < count ? withoutSharedBound(alone) : [];
}

/**
 * Each row of a statement with only its own values, although the clauses of all rows apply:
 *
 *     α_j^i ~ β_j^i     for j ≥ 0
 *           ~ β_{j-1}^i for j ≥ 1
 */
export function rowByRow(statement: ChainStatement): readonly AlternativeReading[] {
  const { terms, conditions } = statement;
  const rows = new Set(terms.map((it) => it.line.number));
  const onRows = conditions.filter((it) => rows.has(it.line!));
  return [...groupBy(onRows, (it) => it.line!)].flatMap(([line, own]) => {
    const named = variablesOf(own);
    const rivals = onRows.filter(
      (it) => it.line !== line && it.variables.some((letter) => named.includes(letter)),
    );
    const start = Math.max(0, terms.findIndex((it) => it.line.number === line) - 1);
    const end = terms.findLastIndex((it) => it.line.number === line);
    const row =
      rivals[0] &&
      partOf(
        statement,
        start,
        end,
        conditions.filter((it) => !rivals.includes(it)),
      );
    if (!row) return [];
    return {
      statement: row,
      assumed: `the clause on line ${rivals[0]!.line} was applied to line ${line} too`,
      remedy: 'start each row with an execution, so that it is a statement of its own',
      mayBeFalse: true,
    };
  });
}

/**
 * Each step for the values that a clause names, but that have no instance. Here, j=0 is skipped
 * because of the first execution, although the second step makes a claim about it:
 *
 *     α_{j-1}^i ~ α_j^i ~ β_j^i
 *       for j = 0, …, n-1
 */
export function withSkippedValues({
  statement,
  instances,
}: InstanceList): readonly AlternativeReading[] {
  const { terms, variables, conditions } = statement;
  const named = variables.filter((it) => isBounded(it, conditions));
  if (terms.length < 3 || named.length === variables.length) return [];
  return named.flatMap((variable) => {
    const taken = new Set(instances.map((it) => it.variables![variable]));
    const skipped = conditionOn([variable], (values) => !taken.has(values[variable]));
    const steps = terms
      .slice(1)
      .flatMap((_, i) => partOf(statement, i, i + 1, [...conditions, skipped]) ?? []);
    return steps.map((step) => ({
      statement: step,
      assumed:
        `a value of ${variable} that the clause names was skipped on line ` +
        `${firstLineOf(statement)}, because not all executions exist for it`,
      remedy: 'exclude that value, or split the statement',
      mayBeFalse: true,
    }));
  });
}

/** The steps between two terms as a statement, unless they start or end at an ellipsis. */
function partOf(
  whole: ChainStatement,
  start: number,
  end: number,
  inherited: readonly ClauseCondition[],
): ChainStatement | undefined {
  if (start === end || !whole.patterns[start] || !whole.patterns[end]) return undefined;
  const first = { ...whole.terms[start]!, sign: undefined, witness: undefined };
  const terms = [first, ...whole.terms.slice(start + 1, end + 1)];
  const part = statementOf({ terms, clauses: [], comments: [] }, undefined);
  return { ...part, variables: variablesOf([part, ...inherited]), inherited };
}
