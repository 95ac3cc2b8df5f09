import type { ClauseCondition } from '../../model/notation/clause.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { type IndexValues, variablesOf } from '../../model/notation/index-expression.js';
import { EVERYWHERE } from '../../model/notation/region.js';
import { groupBy } from '../../support/collections/groups.js';
import type { Invalid } from '../../support/input/diagnostic.js';
import type { Work } from '../../support/work.js';
import {
  type InstanceList,
  type InstanceRoom,
  instancesWithin,
  LazyInstance,
  MAX_EXECUTIONS,
} from './instances.js';
import type { ChainStatement } from './statement.js';

/*
 * In a proof with one step per line, each line repeats the last execution of the line above. Such
 * lines form a group:
 *
 *     α_j^i ~ β_j^i
 *     β_j^i ~ β_{j-1}^i for j = n-1
 *
 * Each line is a statement of its own, so that none loses an instance to another. But the author
 * may mean them as one. So the clause also covers the first line, and the two are then joined.
 */

/** The instances of each line of a group. Only a limit is an error of the whole group. */
export function* instancesByLine(
  group: readonly ChainStatement[],
  definitions: Definitions,
  room: InstanceRoom,
): Work<readonly (InstanceList | Invalid)[] | Invalid> {
  const lines: (InstanceList | Invalid)[] = [];
  /** The line further down whose clause reaches up to here. */
  let clause: InstanceList | undefined;
  for (const statement of group.toReversed()) {
    const covered: InstanceList | undefined =
      clause && (yield* coveredBy(clause, statement, definitions, room));
    const own: InstanceList | Invalid =
      covered ?? (yield* instancesWithin(room, statement, definitions));
    if ('kind' in own && own.diagnostic.code === 'chain.too-large') return own;
    lines.push(own);
    if ('kind' in own || !statement.isDirectlyBelow) clause = undefined;
    else if (statement.clauses.length + statement.conditions.length > 0) clause = own;
    else clause = covered && clause;
  }
  return lines.reverse();
}

/**
 * A line's instances under a later clause, unless it has a clause itself, or lacks an instance for
 * one of the values. Here, the first line has none for j=0, so the clause is not meant for it:
 *
 *     α_{j-1}^i ~ α_j^i
 *     α_j^i ≈ β_j^i for j ≤ 1
 */
function* coveredBy(
  clause: InstanceList,
  statement: ChainStatement,
  definitions: Definitions,
  room: InstanceRoom,
): Work<InstanceList | undefined> {
  const { variables, clauses } = statement;
  if (clauses.length > 0) return undefined;
  const conditions = [...clause.statement.conditions, ...clause.statement.inherited];
  const inherited = conditions.flatMap((it) => restricted(it, variables, clause));
  const covered = { ...statement, inherited };
  const left = { ...room };
  const found = yield* instancesWithin(left, covered, definitions);
  if ('kind' in found) return undefined;
  const shared = variablesOf(inherited);
  const own = keysOf(found, shared);
  if (![...keysOf(clause, shared)].every((it) => own.has(it))) return undefined;
  Object.assign(room, left);
  return found;
}

/**
 * A condition for a line that lacks some of its variables. Here, the first line has no k, so it
 * gets each j that is less than some k of the second line:
 *
 *     A_j ~ B_j
 *     B_j ~ C_{j,k} for j < k
 */
function restricted(
  condition: ClauseCondition,
  variables: readonly string[],
  { instances }: InstanceList,
): readonly ClauseCondition[] {
  const own = condition.variables.filter((it) => variables.includes(it));
  const others = condition.variables.filter((it) => !own.includes(it));
  if (own.length === 0 || others.length === 0) return own.length === 0 ? [] : [condition];
  const choices = [...new Map(instances.map((it) => [keyOf(it.variables, others), it])).values()];
  const holds = (values: IndexValues): boolean =>
    choices.some((it) => condition.holds({ ...it.variables, ...values }));
  return [{ ...condition, variables: own, holds, region: EVERYWHERE, lists: [] }];
}

/**
 * Joins neighbouring lines for as long as every instance of each is part of a joint one. These two
 * have the same values of i, so they become `α^i ~ α_1^i ~ α_2^i`:
 *
 *     α^i ~ α_1^i
 *     α_1^i ~ α_2^i
 */
export function joined(lines: readonly InstanceList[]): readonly InstanceList[] {
  const groups: { lines: InstanceList[]; rows: readonly IndexValues[]; terms: number }[] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    const terms = line.statement.terms.length;
    const rows = last && jointRows(last.rows, line, MAX_EXECUTIONS / (last.terms + terms));
    if (rows) Object.assign(last, { rows, terms: last.terms + terms }).lines.push(line);
    else
      groups.push({ lines: [line], rows: line.instances.map((it) => it.variables ?? {}), terms });
  }
  return groups.map(({ lines: own, rows }) => (own.length === 1 ? own[0]! : asOne(own, rows)));
}

/** @param limit the maximum number of rows, if the line adds any */
function jointRows(
  rows: readonly IndexValues[],
  line: InstanceList,
  limit: number,
): readonly IndexValues[] | undefined {
  const shared = line.statement.variables.filter((it) => it in rows[0]!);
  const matches = groupBy(line.instances, (it) => keyOf(it.variables, shared));
  const keys = rows.map((it) => keyOf(it, shared));
  if (new Set(keys).size !== matches.size || !keys.every((it) => matches.has(it))) return undefined;
  const count = keys.reduce((sum, key) => sum + matches.get(key)!.length, 0);
  if (count > Math.max(limit, rows.length)) return undefined;
  return rows.flatMap((row, i) =>
    matches.get(keys[i]!)!.map((it) => ({ ...row, ...it.variables })),
  );
}

function asOne(lines: readonly InstanceList[], rows: readonly IndexValues[]): InstanceList {
  const parts = lines.map((it) => it.statement);
  const statement: ChainStatement = {
    ...parts[0]!,
    terms: parts.flatMap((it) => it.terms),
    patterns: parts.flatMap((it) => it.patterns),
    variables: variablesOf(parts),
    conditions: parts.flatMap((it) => it.conditions),
    comments: parts.flatMap((it) => it.comments),
    clauses: [...new Set(parts.flatMap((it) => it.clauses))],
    inherited: [],
  };
  const lookups = lines.map(({ instances, statement: { variables } }) => {
    const byKey = new Map(instances.map((it) => [keyOf(it.variables, variables), it]));
    return (row: IndexValues) => byKey.get(keyOf(row, variables))!;
  });
  const instances = rows.map((row) => {
    const variables = statement.variables.length > 0 ? row : undefined;
    return new LazyInstance(statement, variables, () => {
      const built = lookups.map((lookUp) => lookUp(row).executions);
      return built.some((it) => it.length === 0) ? [] : built.flat();
    });
  });
  return { statement, instances, capped: lines.flatMap((it) => it.capped) };
}

function keysOf({ instances }: InstanceList, variables: readonly string[]): ReadonlySet<string> {
  return new Set(instances.map((it) => keyOf(it.variables, variables)));
}

function keyOf(values: IndexValues | undefined, variables: readonly string[]): string {
  return variables.map((it) => values![it]).join();
}
