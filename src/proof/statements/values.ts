import type { Definitions } from '../../model/notation/definitions.js';
import { type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import { causeOf, instantiate } from '../../model/notation/instantiate.js';
import { formatPattern } from '../../model/notation/pattern.js';
import { variablesText } from '../../support/input/diagnostic.js';
import { constraintsOf, type InstanceList } from './instances.js';
import { type ChainStatement, firstLineOf, placeOf } from './statement.js';

/** How a statement was read: the values of its variables, and why it has no others. */
export interface StatementValues {
  readonly line: number;
  readonly lastLine: number;
  readonly instances: number;
  /** The values that each variable takes in some instance, in increasing order. */
  readonly values: Readonly<Record<string, readonly number[]>>;
  /** An example beyond each end of each variable's values, and the first one in between. */
  readonly skipped: readonly { readonly values: IndexValues; readonly reason: string }[];
}

export function valuesOf(list: InstanceList, definitions: Definitions): StatementValues {
  const { statement, instances } = list;
  const rows = instances.map((it) => it.variables ?? {});
  const values = Object.fromEntries(
    statement.variables.map((variable) => {
      const distinct = new Set(rows.map((row) => row[variable]!));
      return [variable, [...distinct].sort((a, b) => a - b)];
    }),
  );
  const beyond = Object.entries(values).flatMap(([variable, own]) => {
    const next = (value: number, step: number): IndexValues => ({
      ...rows.find((row) => row[variable] === value),
      [variable]: value + step,
    });
    return [...(own[0]! > 0 ? [next(own[0]!, -1)] : []), next(own.at(-1)!, 1)];
  });
  const skipped = [...beyond, ...firstHole(rows, values)].map((row) => ({
    values: row,
    reason: whySkipped(statement, row, definitions),
  }));
  const line = placeOf(statement.terms[0]!).line;
  const lastLine = placeOf(statement.terms.at(-1)!).line;
  return { line, lastLine, instances: rows.length, values, skipped };
}

/**
 * Says so if a statement skips a value of its only variable between two that it has. With more
 * variables such holes are usual, as for a sender and a receiver, which must differ.
 */
export function skippedValueIn(list: InstanceList, definitions: Definitions): string | undefined {
  const { statement, instances } = list;
  if (statement.variables.length !== 1 || instances.length === 0) return undefined;
  const { line, values } = valuesOf(list, definitions);
  const [variable] = statement.variables as readonly [string];
  const beforeHole = values[variable]!.find((value, i, all) => value + 1 < (all[i + 1] ?? 0));
  if (beforeHole === undefined) return undefined;
  const hole = { [variable]: beforeHole + 1 };
  const reason = whySkipped(statement, hole, definitions);
  return `line ${line} skips ${variablesText(hole)}, because ${reason}`;
}

/**
 * The instances are in lexicographic order, so the first one that is out of step follows a hole.
 */
function firstHole(rows: readonly IndexValues[], values: StatementValues['values']): IndexValues[] {
  const variables = Object.keys(values);
  const expected = Object.fromEntries(variables.map((it) => [it, values[it]![0]!]));
  for (const row of rows) {
    if (variables.some((it) => row[it] !== expected[it])) break;
    const carried = variables.findLastIndex((it) => expected[it] !== values[it]!.at(-1));
    if (carried < 0) return [];
    expected[variables[carried]!]!++;
    for (const it of variables.slice(carried + 1)) expected[it] = values[it]![0]!;
  }
  return [expected];
}

/** Why some values give no instance of a statement, as a clause without "because". */
export function whySkipped(
  statement: ChainStatement,
  variables: IndexValues,
  definitions: Definitions,
): string {
  const values = { ...modelValues(definitions.model), ...variables };
  const failed = constraintsOf(statement, definitions).conditions.find((it) => !it.holds(values));
  if (failed) {
    const isAbove = failed.line !== undefined && failed.line < firstLineOf(statement);
    const place = isAbove || statement.inherited.includes(failed) ? ` on line ${failed.line}` : '';
    return failed.whyNot?.(values) ?? `the clause${place} excludes it`;
  }
  for (const pattern of statement.patterns) {
    const instance = pattern && instantiate(pattern, values, definitions);
    if (instance?.kind !== 'missing') continue;
    return `${formatPattern(pattern!, values)} does not exist (${causeOf(instance, definitions)})`;
  }
  return 'a variable without an upper bound stops before this value';
}
