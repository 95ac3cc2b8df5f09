import { type Invalid, invalid } from '../../input/diagnostic.js';
import { typedPosition } from '../../input/lines.js';
import { Reading } from '../../input/reading.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Constraints } from '../../model/notation/assignments.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { explainExecutionFault } from '../../model/notation/explain-execution.js';
import { type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import { executionOf, instantiate } from '../../model/notation/instantiate.js';
import { isSame } from '../../model/notation/same-execution.js';
import { grouped } from '../../text/count.js';
import { LimitReached, type Work } from '../../work.js';
import type { ChainSink } from '../read/result.js';
import {
  type ChainStatement,
  patternOf,
  placeOf,
  type StatementText,
  tooManyAssignments,
} from '../read/statement-reader.js';
import { StepFeeder } from '../read/step-feeder.js';
import type { ParsedTerm } from '../read/terms.js';

/** The maximum number of executions in all instances. They take about half a gigabyte. */
const MAX_EXECUTIONS = 1_000_000;

/** An execution with more inputs and receivers than this counts as several. */
const USUAL_SIZE = 40;

/** A statement and the values of its variables. One without variables has undefined for them. */
export interface StatementInstances {
  readonly statement: ChainStatement;
  readonly instances: readonly (IndexValues | undefined)[];
}

/** Finds the instances of all statements, without building any execution. */
export function* instancesOf({
  statements,
  definitions,
}: StatementText): Work<readonly StatementInstances[] | Invalid> {
  const all: StatementInstances[] = [];
  let room = MAX_EXECUTIONS / 2;
  for (const statement of statements.filter((it) => !it.isDefinition)) {
    const instances = yield* instancesUpTo(room, statement, definitions);
    if ('kind' in instances) return instances;
    if (instances.length === 0) return noInstance(statement, definitions);
    room -= instances.length;
    all.push({ statement, instances });
  }
  return all;
}

function* instancesUpTo(
  limit: number,
  statement: ChainStatement,
  definitions: Definitions,
): Work<StatementInstances['instances'] | Invalid> {
  const hasVariables = statement.variables.length > 0;
  const instances: IndexValues[] = [];
  try {
    for (const values of assignmentsOf(statement, definitions)) {
      if (values === undefined) yield 0;
      else if (instances.push(values) > limit) return tooManyExecutions(statement);
    }
  } catch (error) {
    if (error instanceof LimitReached) return tooManyAssignments(placeOf(statement.terms[0]!));
    throw error;
  }
  return hasVariables ? instances : instances.map(() => undefined);
}

/**
 * An assignment is skipped if one of its executions does not exist. But if clauses bound every
 * variable, the author has asked for each assignment, and reading it will report the error.
 */
function assignmentsOf(
  { terms, variables, conditions }: ChainStatement,
  { assignments }: Definitions,
): Generator<IndexValues | undefined> {
  const isBounded = variables.every((variable) =>
    (['lower', 'upper'] as const).every((side) =>
      conditions.some((it) => it[side].includes(variable)),
    ),
  );
  const patterns = isBounded ? [] : terms.flatMap((it) => patternOf(it) ?? []);
  return assignments.of({ variables, conditions, patterns } satisfies Constraints);
}

/** Passes a sink the first instance of the statement or definition that reaches to a line. */
export function* feedExample(
  { statements, definitions }: StatementText,
  line: number,
  sink: ChainSink,
): Work<void> {
  const statement = statements.findLast(({ terms }) => terms[0]!.line.number <= line);
  if (statement === undefined) return;
  const feeder = new StepFeeder(sink, definitions, new Reading(false, definitions.first));
  try {
    for (const values of assignmentsOf(statement, definitions)) {
      if (values === undefined) yield 0;
      else
        return void feeder.feed(
          statement.terms,
          statement.variables.length > 0 ? values : undefined,
        );
    }
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
}

function noInstance({ terms, variables }: ChainStatement, definitions: Definitions): Invalid {
  const { model, first, assignments } = definitions;
  const { pattern, instance } = assignments.missing ?? {};
  const term = terms.find((it) => it.value.kind === 'pattern' && it.value.pattern === pattern);
  const message = `this statement has no instance with n=${model.n}`;
  if (!term || !instance)
    return invalid('format.syntax', placeOf(terms[0]!), message, 'no values satisfy its clause');
  const why = instance.why();
  const reason = 'code' in why ? explainExecutionFault(why, model, first) : why;
  const hint =
    pattern!.variables.length === 0
      ? reason.message
      : `for all values of ${variables.join(', ')}, one of its executions is outside the model`;
  const at = pattern!.variables.length === 0 ? typedPosition(term.line, instance.at) : undefined;
  return invalid('format.syntax', at ?? placeOf(terms[0]!), message, hint);
}

/** Whether each instance starts at the execution at which the one before it ends. */
export function continueOneAnother(
  all: readonly StatementInstances[],
  definitions: Definitions,
): boolean {
  let last: Execution | undefined;
  let isFirst = true;
  for (const { statement, instances } of all)
    for (const variables of instances) {
      const start = executionIn(statement.terms[0]!, variables, definitions);
      if (!isFirst && !(last && start && isSame(last, start, definitions.model.rounds)))
        return false;
      last = executionIn(statement.terms.at(-1)!, variables, definitions);
      isFirst = false;
    }
  return true;
}

/** The execution of a term in an instance, if it has one. */
export function executionIn(
  term: ParsedTerm,
  variables: IndexValues | undefined,
  definitions: Definitions,
): Execution | undefined {
  const pattern = patternOf(term);
  return pattern && executionOf(pattern, variables, definitions);
}

/** The number of executions in an instance, in which a large one counts as several. */
function sizeOf(
  { terms }: ChainStatement,
  variables: IndexValues | undefined,
  definitions: Definitions,
): number {
  const values = Object.assign(modelValues(definitions.model), variables);
  let size = 0;
  for (const term of terms) {
    const pattern = patternOf(term);
    const instance = pattern && instantiate(pattern, values, definitions);
    if (instance?.kind === 'existing') size += Math.max(1, instance.size / USUAL_SIZE);
  }
  return size;
}

/** The error for instances that would not all fit in memory. */
export function sizeFault(
  all: readonly StatementInstances[],
  definitions: Definitions,
): Invalid | undefined {
  let room = MAX_EXECUTIONS;
  for (const { statement, instances } of all)
    for (const variables of instances) {
      room -= sizeOf(statement, variables, definitions);
      if (room < 0) return tooManyExecutions(statement);
    }
  return undefined;
}

function tooManyExecutions({ terms }: ChainStatement): Invalid {
  return invalid(
    'chain.too-large',
    placeOf(terms[0]!),
    `the instances up to here have more than ${grouped(MAX_EXECUTIONS)} executions, counting ` +
      'large ones as several',
    'use fewer processes or rounds, or write a proof with lemmas, which has no such limit',
  );
}
