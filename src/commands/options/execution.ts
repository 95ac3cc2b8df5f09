import type { Execution } from '../../kernel/model/execution.js';
import type { Model, Path } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { isByzantine } from '../../model/failures/adversary.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import type { AlgorithmExecutionFault } from '../../model/failures/failure-kind.js';
import { explainExecutionFault } from '../../model/notation/explain-execution.js';
import { FORGERY_SIGN, withPlainCharacters } from '../../model/notation/forgery-notation.js';
import { formatNumbered, parseByzantineExecution } from '../../model/notation/notation.js';
import {
  type KnownModel,
  type NoExecution,
  readExecution,
  type TypedExecution,
} from '../../proof/read/execution.js';
import { type Diagnostic, diagnosticOf } from '../../support/input/diagnostic.js';
import { Reading } from '../../support/input/reading.js';
import { count } from '../../support/text/count.js';
import { visible } from '../../support/text/escape.js';
import { quote } from '../../support/text/json.js';
import { CommandError, usageError } from '../framework/command-error.js';
import {
  type AlgorithmModelOptions,
  algorithmModelOf,
  impliedProcesses,
} from '../model/model-of.js';

/** An execution given as an argument. It has not been checked against a model. */
export interface ExecutionArgument {
  readonly execution: Execution;
  /** The argument itself if it is plain notation, or else its execution written out. */
  readonly notation: string;
  /** The name by which it was given, such as α_1^0. */
  readonly name: string | undefined;
  /** Builds an error that points at the part of the argument that is invalid in a model. */
  readonly errorAt: (fault: AlgorithmExecutionFault, model: Model | undefined) => CommandError;
  /** Builds an error that points at the item at `path`. */
  readonly locate: (diagnostic: Diagnostic, path: Path) => CommandError;
}

/** The options that say how to read a command's executions. */
interface ArgumentOptions extends Pick<KnownModel, 'rounds' | 'failures'> {
  readonly processes?: number | undefined;
  readonly faulty?: number | undefined;
  readonly first?: number | undefined;
}

/**
 * Reads a command's executions. The number of processes comes from `-n`, or else from an execution
 * that has its inputs written out, or else from `-f`.
 * @param sources what diagnostics call the executions
 * @throws CommandError if a text stands for no execution, or if one contradicts `-n`
 */
export function parseArguments(
  given: readonly (string | Execution)[],
  sources: readonly string[],
  { processes, faulty: f, rounds, failures, first = 0 }: ArgumentOptions,
): readonly ExecutionArgument[] {
  const model = { n: processes, f, rounds, failures };
  const texts = given.map((it) => textOf(it, first));
  const alone = given.map((it) => readArgument(it, model, first));
  const sizes = alone.map((it) => (it.kind === 'execution' ? it.execution.inputs.length : 0));
  const other = sizes.findIndex((size) => size > 0 && size !== (processes ?? size));
  if (other >= 0) {
    const message = `-n is ${processes}, but the execution has ${count(sizes[other]!, 'input')}`;
    const hint = 'remove -n, because the execution has one input digit per process';
    const at = { line: 1, column: 1 };
    const diagnostic = diagnosticOf('execution.inputs-length', at, message, hint);
    throw new CommandError(diagnostic, 'the execution', texts[other]);
  }
  const n = processes ?? sizes.find((size) => size > 0) ?? impliedProcesses(f);
  return alone.map((read, i) => {
    const sized =
      read.kind === 'no-execution' ? readArgument(texts[i]!, { ...model, n }, first) : read;
    return toArgument(sized, texts[i]!, sources[i]!, { ...model, n }, first);
  });
}

/** Reads one execution, in as much of a model as is known. @throws CommandError */
export function parseArgument(
  given: string | Execution,
  source: string,
  model: KnownModel,
  first = 0,
): ExecutionArgument {
  return toArgument(readArgument(given, model, first), textOf(given, first), source, model, first);
}

type ReadArgument = ReturnType<typeof readExecution>;

/** Only the library passes an execution as a value. @throws CommandError if it is something else */
export function textOf(given: string | Execution, first: number): string {
  if (typeof given === 'string') return given;
  const hasLists = Array.isArray(given?.inputs) && Array.isArray(given.crashes);
  if (hasLists && given.crashes.every((it) => Array.isArray(it?.reaches)))
    return formatNumbered(given, first);
  throw usageError(
    'expected an execution',
    'pass a string such as "0000 p0@1-p3", or { inputs, crashes: [{ process, round, reaches }] }',
  );
}

function readArgument(text: string | Execution, model: KnownModel, first: number): ReadArgument {
  if (typeof text !== 'string')
    return { kind: 'execution', execution: text, notation: undefined, columnOf: () => 1 };
  const read = readExecution(text, { model, reading: new Reading(false, first) });
  const isForged = /\s[pP]\d+\*/.test(withPlainCharacters(text));
  if (isByzantine(model as Model))
    return isForged || (read.kind === 'invalid' && /^\W*\d+(?:\s|$)/.test(text))
      ? readForgeries(text, first)
      : read;
  const at = read.kind === 'invalid' ? read.diagnostic.at : undefined;
  if (!at || !isForged || !withPlainCharacters(text.slice(at.column - 1)).startsWith(FORGERY_SIGN))
    return read;
  const message = '"*" marks a Byzantine process, but this model has no Byzantine failures';
  const hint = 'use "sameview run" or "sameview draw" with --failures byzantine';
  return { kind: 'invalid', diagnostic: diagnosticOf('format.syntax', at, message, hint) };
}

/** The text is first read as it is, because a forged message may contain any character. */
function readForgeries(text: string, first: number): ReadArgument {
  const parse = (it: string): ReturnType<typeof parseByzantineExecution> =>
    parseByzantineExecution(it.trim(), it.length - it.trimStart().length, first);
  const typed = parse(text);
  const unquoted = text.replace(/^\s*["'`‘“„](.*)["'`’”“]\s*$/s, ' $1');
  const read = typed.kind === 'parsed' ? typed : parse(withPlainCharacters(unquoted));
  if (read.kind === 'parsed') return { ...read, kind: 'execution', notation: text };
  const { fault } = read;
  const at = { line: 1, column: fault.column };
  if (fault.kind === 'execution') {
    const explanation = explainExecutionFault(fault.fault, { n: text.search(/\D|$/) }, first);
    return { kind: 'invalid', diagnostic: { code: fault.fault.code, at, ...explanation } };
  }
  // The usual corrections would remove the brackets and quotes of a message.
  const rest = text.slice(at.column - 1);
  const found = rest.trim() === '' ? 'the end of the line' : quote(rest);
  const message = `expected ${fault.expected}, found ${found}`;
  return {
    kind: 'invalid',
    diagnostic: diagnosticOf('format.syntax', at, message, BYZANTINE_HINT),
  };
}

const BYZANTINE_HINT = 'write the messages as in "0000 p1*1:p2=0,p3=nothing p1*2=[0,1]"';

function toArgument(
  read: ReadArgument,
  text: string,
  source: string,
  known: KnownModel,
  first: number,
): ExecutionArgument {
  const errorOf = (diagnostic: Diagnostic): CommandError => {
    const mayCountFromOne = first === 0 && diagnostic.code === 'execution.process-range';
    const hint = mayCountFromOne ? numberingHint(text, known) : undefined;
    return new CommandError({ ...diagnostic, ...(hint && { hint }) }, source, text);
  };

  if (read.kind === 'invalid') throw errorOf(read.diagnostic);
  if (read.kind === 'no-execution') throw noExecutionError(read, text);
  const { execution, columnOf, notation = formatNumbered(execution, first) } = read;
  const locate: ExecutionArgument['locate'] = (diagnostic, path) =>
    errorOf({ ...diagnostic, at: { line: 1, column: columnOf(path) } });
  const errorAt: ExecutionArgument['errorAt'] = (fault, model) => {
    const explanation = {
      ...explainExecutionFault(fault, model, first),
      ...valuesHint(fault, read),
    };
    return locate({ code: fault.code, at: undefined, ...explanation }, fault.path);
  };
  return { execution, notation, name: read.name, errorAt, locate };
}

const PROCESS_NUMBER = /(?<=p)\d+/gi;

/** Suggests `--first 1` if every process in the text would then exist. */
function numberingHint(text: string, model: KnownModel): string | undefined {
  const renumbered = readArgument(text, model, 1);
  if (renumbered.kind !== 'execution') {
    return undefined;
  }

  const n = renumbered.execution.inputs.length;
  const numbers = formatNumbered(renumbered.execution, 1).match(PROCESS_NUMBER) ?? [];
  return numbers.every((number) => Number(number) <= n) ? firstOptionHint(n) : undefined;
}

/** The hint for a user who has named p_n, although the processes count from p0. */
export function firstOptionHint(n: number): string {
  return `to number the processes p1 to p${n}, add --first 1`;
}

const EXAMPLES = { n: '-n 4', f: '-f 1', r: '-r 2' } as const;

export function noExecutionError(
  { needs, message, hint }: NoExecution,
  text: string,
): CommandError {
  return needs
    ? usageError(`${visible(text)} requires -${needs}`, `add ${EXAMPLES[needs]}, for example`)
    : usageError(message, hint);
}

function valuesHint(
  { code }: AlgorithmExecutionFault,
  { execution }: TypedExecution,
): { hint?: string } {
  return code === 'execution.input-value'
    ? { hint: `to allow these inputs, use --values ${Math.max(...execution.inputs) + 1}` }
    : {};
}

/**
 * The model that the options describe, in which n is the argument's number of inputs.
 * @throws CommandError if the argument is no execution of that model
 */
export function modelFor(
  { execution, errorAt }: ExecutionArgument,
  options: Omit<AlgorithmModelOptions, 'processes'>,
): Model {
  const model = algorithmModelOf({ ...options, processes: execution.inputs.length });
  const fault = executionFault(model, execution);
  if (fault) throw errorAt(fault, model);
  return model;
}

/** Reads an execution or its name, and checks it against the model if that is complete. */
export function parseEndpoint(
  text: string | Execution | undefined,
  source: string,
  first: number | undefined,
  model: Partial<Model> = {},
): Execution | undefined {
  if (text === undefined) return undefined;
  const { n, f, rounds } = model;
  const { execution, errorAt } = parseArgument(text, source, model, first);
  if (n === undefined || f === undefined || rounds === undefined) return execution;
  const whole = { ...model, n, f, rounds };
  const fault = new PackedExecution(whole).load(execution);
  if (fault) throw errorAt(fault, whole);
  return execution;
}
