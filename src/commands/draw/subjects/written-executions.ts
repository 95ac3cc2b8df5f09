import type { Execution } from '../../../kernel/model/execution.js';
import { failureFields } from '../../../model/failures/adversary.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { Definitions } from '../../../model/notation/definitions.js';
import { withPlainCharacters } from '../../../model/notation/forgery-notation.js';
import { formatNamed } from '../../../model/notation/notation.js';
import { textbookNameIn } from '../../../model/notation/parse.js';
import { textbookNameOf } from '../../../model/notation/textbook-name.js';
import { falseNameNote, isFalseName } from '../../../proof/check/false-name.js';
import { parseLeniently } from '../../../proof/read/execution.js';
import type { NumberedStep } from '../../../similarity/chain/excerpt.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { textLine } from '../../../support/input/lines.js';
import type { Names } from '../../../support/text/names.js';
import { usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { assertChainDrawable } from '../../framework/output/figure-limits.js';
import type { AlgorithmModelOptions } from '../../model/model-of.js';
import { withRequiredProblem } from '../../model/question.js';
import { type ExecutionArgument, modelFor, parseArguments } from '../../options/execution.js';
import { inferredModel } from '../../options/inferred-model.js';
import type { ExecutionRequest } from '../request.js';
import { namesIn } from '../style.js';
import type { ListSubject } from './subject.js';
import { looksLikeName } from './textbook-names.js';

/** Longer notation is too hard to read as a title. */
const MAX_NOTATION_LENGTH = 40;

/**
 * Reads the executions on the command line, in the smallest model that contains them unless the
 * options specify another. An execution's comment is used as its name.
 * @throws CommandError if one of them is invalid
 */
export function readExecutions(context: Context, request: ExecutionRequest): ListSubject {
  context.assertApplicable('executions');
  const { operands, input } = request;
  const { first, rounds = input.faulty } = input;
  const lines = operands.map((operand) => textLine(operand, 1));
  const texts = lines.map((line) => line?.text ?? '');
  const sources = sourcesOf(texts);
  const parsed = parseArguments(texts, sources, { ...input, rounds });
  const executions = parsed.map(({ execution }) => execution);

  const size = smallestModel(executions, input);
  const [firstModel, ...otherModels] = parsed.map((argument) => modelFor(argument, size));
  if (firstModel === undefined) {
    throw new Error('there is no execution to read');
  }
  const model = withRequiredProblem(firstModel, input);
  assertChainDrawable(model, executions.length);
  if (otherModels.some(({ n }) => n !== model.n)) {
    throw usageError('the executions have different numbers of processes');
  }

  const notations = notationTitles(parsed, namesIn({ model, first }, request), first);
  const definitions = new Definitions(model, first ?? 0);
  const labels = executions.map((execution, i) => {
    const label = lines[i]?.comment?.trim() ?? '';
    if (!isFalseName(label, execution, definitions)) {
      return label;
    }
    context.reading(itemAt(sources, i)).note({ line: 1, column: 1 }, falseNameNote(label));
    return undefined;
  });
  const steps = executions.map((execution, i): NumberedStep => {
    const textbookName = textbookNameIn(texts[i] ?? '') && textbookNameOf(execution);
    const ownName = labels[i] || textbookName;
    const name = ownName || notations?.[i];
    return { index: BigInt(i), execution, witness: undefined, name, isNotation: !ownName };
  });
  return { kind: 'list', model, first, excerpt: { model, steps, isList: true } };
}

/**
 * Fills in missing options with the smallest model that contains the executions. But if f counts
 * lost messages, it allows losing all of them, since diagrams do not show f.
 */
function smallestModel(
  executions: readonly Execution[],
  { faulty, rounds = faulty, values, failures }: ExecutionRequest['input'],
): Omit<AlgorithmModelOptions, 'processes'> {
  const smallest = inferredModel(executions, { rounds, values, failures });
  const n = Math.min(...executions.map(({ inputs }) => inputs.length));
  const { blamesProcesses } = failuresOf(failureFields(smallest.failures ?? 'crash'));
  return { ...smallest, faulty: faulty ?? (blamesProcesses ? smallest.faulty : n * (n - 1)) };
}

/** Returns the notation of all executions as their titles, or undefined if any is unsuitable. */
function notationTitles(
  parsed: readonly ExecutionArgument[],
  names: Names,
  first: number | undefined,
): readonly string[] | undefined {
  // Notation has no place for the names of processes.
  if (names.processes) {
    return undefined;
  }

  const isAsTyped = !first && !names.first;
  const titles = parsed.map(({ execution, notation }) =>
    isAsTyped ? notation : formatNamed(execution, names),
  );
  return titles.every((title) => title.length <= MAX_NOTATION_LENGTH) ? titles : undefined;
}

/** Returns what diagnostics call the executions on the command line. */
export function sourcesOf(texts: readonly string[]): readonly string[] {
  return texts.map((_, i) => (texts.length === 1 ? 'the execution' : `execution ${i + 1}`));
}

const PLAIN_INPUTS = /^\d+(\s|$)/;
const INPUTS_WITH_EXPONENT = /^\$?\d+\^/;

/**
 * Whether the operands are executions, at least one of which is more than a name.
 * @param isFile whether a file has the first operand as its path
 */
export function areExecutions(
  operands: readonly string[],
  { isFile }: { readonly isFile: boolean },
): boolean {
  const [operand = ''] = operands;
  // Plain notation takes precedence, because a file with such a name can be drawn as ./0110.
  if (isFile && !PLAIN_INPUTS.test(operand)) {
    return false;
  }
  return isWrittenOut(operand) || (looksLikeName(operand) && operands.some(isWrittenOut));
}

/** Whether a text starts like an execution, so that a later mistake is not a "missing file". */
function isWrittenOut(text: string): boolean {
  if (PLAIN_INPUTS.test(text) || INPUTS_WITH_EXPONENT.test(text)) {
    return true;
  }

  const { syntax } = parseLeniently(text, { model: {} });
  if (syntax.kind === 'invalid') {
    return looksLikeName(text) && /\sp/.test(text);
  }
  if (syntax.kind === 'parsed') {
    return true;
  }
  return syntax.pattern.start.kind === 'inputs' || syntax.pattern.failures.length > 0;
}

/** Whether a text has a `*` outside its comment, which marks a forged message. */
export function hasForgery(text: string): boolean {
  return /^[^#]*\*/.test(withPlainCharacters(text));
}
