import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { explainExecutionFault } from '../../lower-bound/chain/explain-execution.js';
import { unexpected } from '../../lower-bound/chain/format/syntax-hint.js';
import {
  type Notation,
  parseByzantineExecution,
  parseExecution,
} from '../../lower-bound/chain/notation.js';
import type { AlgorithmExecutionFault } from '../../lower-bound/failures/clean-crash.js';
import { asMeant } from '../../text/lookalike.js';
import { CommandError } from '../framework/command-error.js';
import { type ModelOptions, modelOf } from './model.js';

/**
 * An execution given as an argument. `errorAt` builds an error that points at the part of the
 * argument that is invalid in a model.
 */
export interface ExecutionArgument {
  readonly execution: Execution;
  readonly errorAt: (fault: AlgorithmExecutionFault, model: Model | undefined) => CommandError;
}

/** Parses an argument without checking it against a model. Diagnostics call it `source`. */
export function parseArgument(
  text: string,
  source: string,
  first = 0,
  isByzantine = false,
): ExecutionArgument {
  const notation = isByzantine
    ? parseByzantineExecution(text.trimEnd(), 0, first)
    : parseAsMeant(text, first);
  const errorAt = (
    column: number,
    fault: AlgorithmExecutionFault,
    model: Partial<Model> | undefined,
  ) =>
    new CommandError(
      { code: fault.code, at: { line: 1, column }, ...explainExecutionFault(fault, model, first) },
      source,
      text,
    );
  if (notation.kind === 'parsed') {
    const { execution, columnOf } = notation;
    return { execution, errorAt: (fault, model) => errorAt(columnOf(fault.path), fault, model) };
  }
  const { fault } = notation;
  const n = text.search(/\D|$/);
  if (fault.kind === 'execution') throw errorAt(fault.column, fault.fault, { n });
  const at = { line: 1, column: fault.column };
  throw new CommandError(unexpected(fault, text, at, HINT), source, text);
}

/** Reads look-alike characters in pasted text as their plain equivalents. */
function parseAsMeant(text: string, first: number): Notation {
  const notation = parseExecution(text, 0, undefined, first);
  if (notation.kind === 'parsed' || notation.fault.kind === 'execution') return notation;
  const meant = asMeant(text, () => undefined);
  const plain = parseExecution(
    meant.trim(),
    meant.length - meant.trimStart().length,
    undefined,
    first,
  );
  return plain.kind === 'parsed' ? plain : notation;
}

const HINT = 'write the inputs and then the failures, as in "0000 p0@1-p3"';

/** Reads an argument, with the model that the options describe; n is the number of inputs. */
export function executionArgument(
  text: string,
  source: string,
  options: Omit<ModelOptions, 'processes'> & { readonly first?: number | undefined },
): { readonly execution: Execution; readonly model: Model } {
  const { execution, errorAt } = parseArgument(text, source, options.first);
  const model = modelOf({ ...options, processes: execution.inputs.length });
  const fault = new PackedExecution(model).load(execution);
  if (fault) throw errorAt(fault, model);
  return { execution, model };
}
