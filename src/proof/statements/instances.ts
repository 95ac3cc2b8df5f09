import type { Crash, Execution } from '../../kernel/model/execution.js';
import type {
  Assignments,
  CappedVariable,
  Constraints,
  VariableAssignment,
} from '../../model/notation/assignments.js';
import type { ClauseCondition } from '../../model/notation/clause.js';
import { conditionOn } from '../../model/notation/clause.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { processRegion } from '../../model/notation/existence.js';
import type { IndexSum, IndexValues } from '../../model/notation/index-expression.js';
import { builtExecution, executionOf } from '../../model/notation/instantiate.js';
import { type Instantiator, instantiatorOf } from '../../model/notation/repeated-pattern.js';
import { type Invalid, invalid } from '../../support/input/diagnostic.js';
import { grouped } from '../../support/text/count.js';
import { LimitReached, type Work } from '../../support/work.js';
import type { ReadStep, Unreadable } from '../read/step.js';
import type { StepBuilder } from '../read/step-builder.js';
import { noInstance } from './no-instance.js';
import { tooManyAssignments } from './read-statements.js';
import { type ChainStatement, placeOf } from './statement.js';

/** The maximum number of executions in all instances. They take about half a gigabyte. */
export const MAX_EXECUTIONS = 1_000_000;

/** An execution with more inputs and receivers than this counts as several. */
export const USUAL_SIZE = 40;

/** The number of instances between two pauses. */
export const PAUSE_INTERVAL = 64;

/** A statement with values for its variables. */
export interface StatementInstance {
  readonly statement: ChainStatement;
  /** Undefined if the statement has no variables. */
  readonly variables: IndexValues | undefined;
  /** The execution of each term that has one, unless there was no room for them. */
  readonly executions: readonly (Execution | undefined)[];
}

type Executions = StatementInstance['executions'];
type ExecutionBuilder = (variables: IndexValues | undefined) => Executions;

/** One for each term of a statement that has a pattern. */
type Instantiators = readonly (Instantiator | undefined)[];

const NONE: Executions = [];

/** An instance that builds its executions when they are first needed, and then keeps only them. */
export class LazyInstance implements StatementInstance {
  #executions: Executions | ExecutionBuilder;

  constructor(
    readonly statement: ChainStatement,
    readonly variables: IndexValues | undefined,
    build: ExecutionBuilder,
    hasRoom = true,
  ) {
    this.#executions = hasRoom ? build : NONE;
  }

  get executions(): Executions {
    if (typeof this.#executions === 'function') {
      this.#executions = this.#executions(this.variables);
    }
    return this.#executions;
  }
}

/** A statement and its instances, of which there is at least one. */
export interface InstanceList {
  readonly statement: ChainStatement;
  readonly instances: readonly StatementInstance[];
  /** The variables that could take infinitely many values, and have been stopped. */
  readonly capped: readonly CappedVariable[];
}

/** What is left of the limits on a file. */
export interface InstanceRoom {
  readonly assignments: Assignments;
  instances: number;
  executions: number;
  /** Whether instances are useless if their executions do not fit. Otherwise they are streamed. */
  readonly needsExecutions?: boolean;
}

export function wholeRoom(assignments: Assignments): InstanceRoom {
  return { assignments, instances: MAX_EXECUTIONS / 2, executions: MAX_EXECUTIONS };
}

/**
 * Finds the instances of a statement, and subtracts the sizes of their executions from the room.
 * It builds none of them, so a file that exceeds the limit is rejected without that work.
 */
export function* instancesWithin(
  room: InstanceRoom,
  statement: ChainStatement,
  definitions: Definitions,
): Work<InstanceList | Invalid> {
  const { assignments } = room;
  const instances: StatementInstance[] = [];
  const instantiators = statement.patterns.map(
    (pattern) => pattern && instantiatorOf(pattern, statement.variables, definitions),
  );
  const build = builderOf(instantiators, definitions);
  try {
    for (const found of assignments.of(constraintsOf(statement, definitions))) {
      if (found === undefined || room.instances % PAUSE_INTERVAL === 0) yield 0;
      if (found === undefined) continue;
      if (--room.instances < 0) return tooManyExecutions(statement);
      const fits = reserve(statement, found, instantiators, room);
      if (!fits && room.needsExecutions) return tooManyExecutions(statement);
      instances.push(new LazyInstance(statement, variablesIn(statement, found), build, fits));
    }
  } catch (error) {
    if (error instanceof LimitReached) return tooManyAssignments(placeOf(statement.terms[0]!));
    throw error;
  }
  const { capped } = assignments;
  return instances.length > 0
    ? { statement, instances, capped }
    : noInstance(statement, definitions, assignments);
}

export function variablesIn(
  { variables }: ChainStatement,
  found: VariableAssignment,
): IndexValues | undefined {
  return variables.length > 0 ? found.values : undefined;
}

/**
 * An assignment is skipped if one of its executions or witnesses does not exist. But if the clause
 * bounds every variable, the author has asked for each assignment, and reading it reports the
 * error.
 */
export function constraintsOf(statement: ChainStatement, definitions: Definitions): Constraints {
  const { terms, patterns, variables, conditions, inherited } = statement;
  if (variables.every((it) => isBounded(it, conditions)))
    return { variables, conditions, patterns: [] };
  const witnesses = terms.flatMap(({ witness }) =>
    witness?.variables.length ? witnessExists(witness, definitions) : [],
  );
  return {
    variables,
    conditions: [...conditions, ...inherited, ...witnesses],
    patterns: patterns.filter((it) => it !== undefined),
  };
}

/** Whether conditions bound a variable on both sides. */
export function isBounded(variable: string, conditions: readonly ClauseCondition[]): boolean {
  const sides = ['lower', 'upper'] as const;
  return sides.every((side) => conditions.some((it) => it[side].includes(variable)));
}

function witnessExists(witness: IndexSum, { model, first }: Definitions): ClauseCondition {
  const isProcess = (values: IndexValues): boolean =>
    witness.valueIn(values) >= first && witness.valueIn(values) < first + model.n;
  return {
    ...conditionOn(witness.variables, isProcess),
    whyNot: (values) => `there is no witness p${witness.valueIn(values)}`,
    region: processRegion(witness, first),
  };
}

/** Subtracts the sizes of an instance's executions from the room, and says whether they fit. */
function reserve(
  { patterns }: ChainStatement,
  { values, instanceOf }: VariableAssignment,
  instantiators: Instantiators,
  room: InstanceRoom,
): boolean {
  if (room.executions < 0) return false;
  for (let i = 0; i < patterns.length; i++) {
    const pattern = patterns[i];
    const instance = pattern && (instanceOf(pattern) ?? instantiators[i]!(values));
    if (instance?.kind === 'existing') room.executions -= Math.max(1, instance.size / USUAL_SIZE);
  }
  return room.executions >= 0;
}

/**
 * Returns a function that builds the executions of a statement's instances. In `A_j ~ A_{j+1}`,
 * each instance starts where the previous one ended. The two then share one object, which is
 * validated, looked up and stored only once.
 */
function builderOf(instantiators: Instantiators, definitions: Definitions): ExecutionBuilder {
  let previous: Execution | undefined;
  const build = (variables: IndexValues | undefined): Executions =>
    instantiators.map((instantiate) => {
      const execution = instantiate && builtExecution(instantiate(variables));
      const repeatsPrevious = execution && previous && isCopy(execution, previous);
      if (!repeatsPrevious) previous = execution;
      return previous;
    });
  return (variables) => definitions.assignments.withoutCharge(() => build(variables));
}

/** A quick test for executions with the same start and the same crashes. It may miss a copy. */
function isCopy(a: Execution, b: Execution): boolean {
  if (a.inputs !== b.inputs || a.omissions !== b.omissions) return false;
  return (
    a.crashes.length === b.crashes.length &&
    a.crashes.every((crash, i) => isSameCrash(crash, b.crashes[i]!))
  );
}

function isSameCrash(a: Crash, b: Crash): boolean {
  if (a === b) return true;
  return (
    a.process === b.process &&
    a.round === b.round &&
    a.reaches.length === b.reaches.length &&
    a.reaches.every((receiver, i) => receiver === b.reaches[i])
  );
}

/** The steps of an instance. The builder explains why a term has no execution. */
export function* stepsOf(
  { statement, variables, executions }: StatementInstance,
  builder: StepBuilder,
): Generator<ReadStep | Unreadable> {
  const { terms } = statement;
  for (let i = 0; i < terms.length; i++)
    for (const step of builder.build(terms[i]!, variables, executions[i])) yield step;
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

export function tooManyExecutions({ terms }: ChainStatement): Invalid {
  return invalid(
    'chain.too-large',
    placeOf(terms[0]!),
    `the instances up to here have more than ${grouped(MAX_EXECUTIONS)} executions, counting ` +
      'large ones as several',
    'use fewer processes or rounds, or write a proof with lemmas, which has no such limit',
  );
}
