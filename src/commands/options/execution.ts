import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model, Path } from '../../kernel/model/model.js';
import { unexpected } from '../../lower-bound/read/syntax-hint.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import type { AlgorithmExecutionFault } from '../../model/failures/failure-kind.js';
import { explainExecutionFault } from '../../model/notation/explain-execution.js';
import { FORGERY_SIGN, withPlainCharacters } from '../../model/notation/forgery-notation.js';
import {
  type Notation,
  type NotationFault,
  parseByzantineExecution,
  parseExecution,
} from '../../model/notation/notation.js';
import { quote } from '../../text/json.js';
import { normalizeLine } from '../../text/lookalike.js';
import { CommandError } from '../framework/command-error.js';
import { type AlgorithmModelOptions, algorithmModelOf } from './model.js';

/**
 * An execution given as an argument. `errorAt` builds an error that points at the part of the
 * argument that is invalid in a model.
 */
export interface ExecutionArgument {
  readonly execution: Execution;
  readonly errorAt: (fault: AlgorithmExecutionFault, model: Model | undefined) => CommandError;
  /** Builds an error that points at the item at `path`. */
  readonly locate: (diagnostic: Diagnostic, path: Path) => CommandError;
}

/** Parses an argument without checking it against a model. Diagnostics call it `source`. */
export function parseArgument(
  text: string,
  source: string,
  first = 0,
  isByzantine = false,
): ExecutionArgument {
  const notation = (isByzantine ? parseForgeriesLeniently : parseLeniently)(text, first);
  const errorAt = (
    column: number,
    fault: AlgorithmExecutionFault,
    model: Partial<Model> | undefined,
  ) =>
    new CommandError(
      {
        code: fault.code,
        at: { line: 1, column },
        ...explainExecutionFault(fault, model, first),
        ...valuesHint(fault, notation),
      },
      source,
      text,
    );
  if (notation.kind === 'parsed') {
    const { execution, columnOf } = notation;
    return {
      execution,
      errorAt: (fault, model) => errorAt(columnOf(fault.path), fault, model),
      locate: (diagnostic, path) =>
        new CommandError({ ...diagnostic, at: { line: 1, column: columnOf(path) } }, source, text),
    };
  }
  const { fault } = notation;
  const n = text.search(/\D|$/);
  if (fault.kind === 'execution') throw errorAt(fault.column, fault.fault, { n });
  throw new CommandError(syntaxError(fault, text, isByzantine), source, text);
}

function valuesHint({ code }: AlgorithmExecutionFault, notation: Notation): { hint?: string } {
  return code === 'execution.input-value' && notation.kind === 'parsed'
    ? { hint: `to allow these inputs, use --values ${Math.max(...notation.execution.inputs) + 1}` }
    : {};
}

function syntaxError(
  fault: Extract<NotationFault, { readonly kind: 'syntax' }>,
  text: string,
  isByzantine: boolean,
): Diagnostic {
  const at = { line: 1, column: fault.column };
  const [before, rest] = [text.slice(0, at.column - 1), text.slice(at.column - 1)];
  // The usual corrections would remove the brackets and quotes of a message.
  if (isByzantine) {
    const found = rest.trim() === '' ? 'the end of the line' : quote(rest);
    const message = `expected ${fault.expected}, found ${found}`;
    return diagnosticOf('format.syntax', at, message, BYZANTINE_HINT);
  }
  if (!withPlainCharacters(rest).startsWith(FORGERY_SIGN) || !/\sp\d+$/.test(before))
    return unexpected(fault, text, at, HINT);
  return diagnosticOf(
    'format.syntax',
    at,
    `"${FORGERY_SIGN}" marks a Byzantine process, but this model has no Byzantine failures`,
    'use "sameview run" or "sameview draw" with --failures byzantine',
  );
}

/** The text is first read as it is, because a custom message text may contain any character. */
function parseForgeriesLeniently(text: string, first: number): Notation {
  const parse = (it: string) =>
    parseByzantineExecution(it.trim(), it.length - it.trimStart().length, first);
  const notation = parse(text);
  if (notation.kind === 'parsed') return notation;
  return parse(withPlainCharacters(text.replace(/^\s*["'`‘“„](.*)["'`’”“]\s*$/s, ' $1')));
}

/** Reads look-alike characters in pasted text as their plain equivalents. */
function parseLeniently(text: string, first: number): Notation {
  const notation = parseExecution(text, 0, undefined, first);
  if (notation.kind === 'parsed' || notation.fault.kind === 'execution') return notation;
  const normalised = normalizeLine(text, () => undefined);
  const plain = parseExecution(
    normalised.trim(),
    normalised.length - normalised.trimStart().length,
    undefined,
    first,
  );
  return plain.kind === 'parsed' ? plain : notation;
}

const HINT = 'write the inputs and then the failures, as in "0000 p0@1-p3"';
const BYZANTINE_HINT = 'write the messages as in "0000 p1*1:p2=0,p3=nothing p1*2=[0,1]"';

/** Reads an argument, with the model that the options describe; n is the number of inputs. */
export function executionArgument(
  text: string,
  source: string,
  options: Omit<AlgorithmModelOptions, 'processes'> & { readonly first?: number | undefined },
): { readonly execution: Execution; readonly model: Model } {
  const { execution, errorAt } = parseArgument(text, source, options.first);
  const model = algorithmModelOf({ ...options, processes: execution.inputs.length });
  const fault = executionFault(model, execution);
  if (fault) throw errorAt(fault, model);
  return { execution, model };
}
