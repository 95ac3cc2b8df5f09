import type { Execution } from '../../kernel/model/execution.js';
import { isWithin, type Model } from '../../kernel/model/model.js';
import { count, range } from '../../support/text/count.js';
import { CommandError, usageError } from '../framework/command-error.js';
import {
  type ExecutionArgument,
  firstOptionHint,
  modelFor,
  parseArguments,
} from '../options/execution.js';
import { type ExecutionModelOptions, inferredModel } from '../options/inferred-model.js';
/** The executions that `view` or `similar` is about. They are valid in the model. */
export interface InspectedExecutions {
  readonly model: Model;
  readonly executions: readonly Pick<ExecutionArgument, 'execution' | 'notation' | 'name'>[];
  /** The number of the first process in the user's text. */
  readonly first: number;
  /** Whether the user gave no f, so that the model has the smallest possible one. */
  readonly isInferred: boolean;
}

export interface InspectOptions extends ExecutionModelOptions {
  readonly processes?: number;
  readonly first?: number | undefined;
}

const PAIR = ['the first execution', 'the second execution'];

/** Reads one or two executions, and finds their model. @throws CommandError */
export function inspectedExecutions(
  given: readonly (string | Execution)[],
  options: InspectOptions,
): InspectedExecutions {
  const { faulty, rounds = faulty, first = 0 } = options;
  const sources = given.length === 1 ? ['the execution'] : PAIR;
  const executions = parseArguments(given, sources, { ...options, rounds });
  const size = inferredModel(
    executions.map((it) => it.execution),
    options,
  );
  const [model, other] = executions.map((it) => modelFor(it, size));
  if (other && other.n !== model!.n) throw sizeMismatchError(model!.n, other.n, PAIR[1]!);
  return { model: model!, executions, first, isInferred: faulty === undefined };
}

/** The process with this number, counted from 0. @throws CommandError if there is none */
export function processIn(
  { model: { n }, executions, first }: InspectedExecutions,
  number: number,
): number {
  if (isWithin(number, first, first + n - 1)) return number - first;

  const mayCountFromOne =
    first === 0 &&
    number === n &&
    executions.every(({ name, notation }) => name === undefined && !/p0\b/.test(notation));
  throw usageError(
    `there is no process p${number}: ${range('process', first, first + n - 1)}`,
    mayCountFromOne ? firstOptionHint(n) : undefined,
  );
}

function sizeMismatchError(first: number, second: number, source: string): CommandError {
  const message = `this execution has ${count(second, 'process')}, but the first has ${first}`;
  const at = { line: 1, column: 1 };
  return new CommandError({ code: 'execution.inputs-length', at, message }, source);
}
