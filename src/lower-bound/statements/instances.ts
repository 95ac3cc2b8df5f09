import { type Invalid, invalid } from '../../input/diagnostic.js';
import { typedPosition } from '../../input/lines.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { VariableAssignment } from '../../model/notation/assignments.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { explainExecutionFault } from '../../model/notation/explain-execution.js';
import { type IndexValues, modelValues } from '../../model/notation/index-expression.js';
import { executionOf, instantiate } from '../../model/notation/instantiate.js';
import { grouped } from '../../text/count.js';
import { LimitReached, type Work } from '../../work.js';
import type { ReadStep, Unreadable } from '../read/step.js';
import type { StepBuilder } from '../read/step-builder.js';
import {
  type ChainStatement,
  placeOf,
  type StatementText,
  tooManyAssignments,
} from './read-statements.js';

/** The maximum number of executions in all instances. They take about half a gigabyte. */
const MAX_EXECUTIONS = 1_000_000;

/** An execution with more inputs and receivers than this counts as several. */
const USUAL_SIZE = 40;

/** A statement with values for its variables. */
export interface StatementInstance {
  readonly statement: ChainStatement;
  /** Undefined if the statement has no variables. */
  readonly variables: IndexValues | undefined;
  /** The execution of each term that has one, unless there was no room for them. */
  readonly executions: readonly (Execution | undefined)[];
}

export interface FileInstances {
  /** The instances of each statement that is no definition. */
  readonly byStatement: readonly (readonly StatementInstance[])[];
  /** Set if the executions do not all fit in memory, so that they can only be streamed. */
  readonly tooLarge: Invalid | undefined;
}

/** Finds the instances of all statements, and builds their executions. */
export function* instancesOf({
  statements,
  definitions,
}: StatementText): Work<FileInstances | Invalid> {
  const byStatement: (readonly StatementInstance[])[] = [];
  const room: Room = { instances: MAX_EXECUTIONS / 2, executions: MAX_EXECUTIONS };
  let tooLarge: Invalid | undefined;
  for (const statement of statements.filter((it) => !it.isDefinition)) {
    const instances = yield* instancesWithin(room, statement, definitions);
    if ('kind' in instances) return instances;
    if (instances.length === 0) return noInstance(statement, definitions);
    if (room.executions < 0) tooLarge ??= tooManyExecutions(statement);
    byStatement.push(instances);
  }
  return { byStatement, tooLarge };
}

/** What is left of the limits. */
interface Room {
  instances: number;
  executions: number;
}

function* instancesWithin(
  room: Room,
  statement: ChainStatement,
  definitions: Definitions,
): Work<readonly StatementInstance[] | Invalid> {
  const instances: StatementInstance[] = [];
  try {
    for (const found of assignmentsOf(statement, definitions)) {
      if (found === undefined || room.instances % PAUSE_INTERVAL === 0) yield 0;
      if (found === undefined) continue;
      if (--room.instances < 0) return tooManyExecutions(statement);
      const executions = room.executions < 0 ? [] : build(statement, found, definitions, room);
      instances.push({ statement, variables: variablesIn(statement, found), executions });
    }
  } catch (error) {
    if (error instanceof LimitReached) return tooManyAssignments(placeOf(statement.terms[0]!));
    throw error;
  }
  return instances;
}

/** The number of instances between two pauses. */
export const PAUSE_INTERVAL = 64;

/** Builds the executions of an instance for as long as there is room for them. */
function build(
  { patterns }: ChainStatement,
  { values, instanceOf }: VariableAssignment,
  definitions: Definitions,
  room: Room,
): StatementInstance['executions'] {
  return patterns.map((pattern) => {
    const instance =
      pattern &&
      (instanceOf(pattern) ??
        instantiate(pattern, { ...modelValues(definitions.model), ...values }, definitions));
    if (instance?.kind !== 'existing') return undefined;
    room.executions -= Math.max(1, instance.size / USUAL_SIZE);
    const built = room.executions < 0 ? undefined : instance.build();
    return built && 'inputs' in built ? built : undefined;
  });
}

function variablesIn(
  { variables }: ChainStatement,
  found: VariableAssignment,
): IndexValues | undefined {
  return variables.length > 0 ? found.values : undefined;
}

/** The steps of an instance. The builder explains why a term has no execution. */
export function* stepsOf(
  { statement, variables, executions }: StatementInstance,
  builder: StepBuilder,
): Generator<ReadStep | Unreadable> {
  for (const [i, term] of statement.terms.entries()) {
    const step = builder.build(term, variables, executions[i]);
    if (step) yield step;
  }
}

/** The execution of an instance's term, if it has one. A negative index counts from the end. */
export function executionAt(
  { statement, variables, executions }: StatementInstance,
  index: number,
  definitions: Definitions,
): Execution | undefined {
  const pattern = statement.patterns.at(index);
  return executions.at(index) ?? (pattern && executionOf(pattern, variables, definitions));
}

/**
 * An assignment is skipped if one of its executions does not exist. But if clauses bound every
 * variable, the author has asked for each assignment, and reading it will report the error.
 */
function assignmentsOf(
  { patterns, variables, conditions }: ChainStatement,
  { assignments }: Definitions,
): Generator<VariableAssignment | undefined> {
  const isBounded = variables.every((variable) =>
    (['lower', 'upper'] as const).every((side) =>
      conditions.some((it) => it[side].includes(variable)),
    ),
  );
  const existing = isBounded ? [] : patterns.flatMap((it) => it ?? []);
  return assignments.of({ variables, conditions, patterns: existing });
}

/** The first instance of the statement or definition that reaches to a line. */
export function* exampleAt(
  { statements, definitions }: StatementText,
  line: number,
): Work<StatementInstance | undefined> {
  const statement = statements.findLast(({ terms }) => terms[0]!.line.number <= line);
  if (statement === undefined) return undefined;
  try {
    for (const found of assignmentsOf(statement, definitions)) {
      if (found) return { statement, variables: variablesIn(statement, found), executions: [] };
      yield 0;
    }
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
  return undefined;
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

function tooManyExecutions({ terms }: ChainStatement): Invalid {
  return invalid(
    'chain.too-large',
    placeOf(terms[0]!),
    `the instances up to here have more than ${grouped(MAX_EXECUTIONS)} executions, counting ` +
      'large ones as several',
    'use fewer processes or rounds, or write a proof with lemmas, which has no such limit',
  );
}
