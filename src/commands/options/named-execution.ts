import { diagnosticOf } from '../../input/diagnostic.js';
import type { Execution } from '../../kernel/model/execution.js';
import { formatNumbered } from '../../model/notation/notation.js';
import {
  type NamedModel,
  parseTextbookName,
  resolveName,
  type TextbookName,
} from '../../model/notation/textbook-name.js';
import { count } from '../../text/count.js';
import { visible } from '../../text/escape.js';
import { CommandError, usageError } from '../framework/command-error.js';

interface SizeOptions {
  readonly processes?: number | undefined;
  readonly failures?: string | undefined;
  readonly first?: number | undefined;
}

/**
 * A command's execution arguments, with each name such as `alpha_1^2` replaced by its notation. The
 * number of processes comes from `-n`, or else from another of the executions.
 * @throws CommandError if a name has no execution, or if an execution contradicts `-n`
 */
export function expandExecutionNames(
  texts: readonly string[],
  { processes, failures, first = 0 }: SizeOptions,
): readonly string[] {
  const sizes = texts.map((text) => /^\s*(\d+)(?:\s|$)/.exec(text)?.[1]?.length);
  const other = sizes.findIndex((size) => size !== undefined && size !== (processes ?? size));
  if (other >= 0) {
    const message = `-n is ${processes}, but the execution has ${count(sizes[other]!, 'input')}`;
    const hint = 'remove -n, because the execution has one input digit per process';
    const diagnostic = diagnosticOf(
      'execution.inputs-length',
      { line: 1, column: 1 },
      message,
      hint,
    );
    throw new CommandError(diagnostic, 'the execution', texts[other]);
  }
  const n = processes ?? sizes.find((size) => size !== undefined);
  return texts.map((text) => {
    const name = parseTextbookName(text);
    if (name === undefined) return text;
    if (n === undefined) throw usageError(`${visible(text)} requires -n`, 'add -n 4, for example');
    return formatNumbered(namedExecution(name, { n, failures }), first);
  });
}

/** The execution that an argument names. @throws CommandError if the model has none */
export function namedExecution(name: TextbookName, model: NamedModel): Execution {
  const resolved = resolveName(name, model);
  if ('message' in resolved) throw usageError(resolved.message, resolved.hint);
  return resolved;
}
