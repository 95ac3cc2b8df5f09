import { executionFault } from '../../../model/failures/execution-fault.js';
import { indicesOf } from '../../../model/notation/definitions.js';
import {
  type IndexValues,
  modelValues,
  variablesOf,
} from '../../../model/notation/index-expression.js';
import { textbookNameIn } from '../../../model/notation/parse.js';
import { type ExecutionPattern, formatPattern } from '../../../model/notation/pattern.js';
import { resolvePattern } from '../../../proof/read/execution.js';
import type { NumberedStep } from '../../../similarity/chain/excerpt.js';
import { visible } from '../../../support/text/escape.js';
import { quote } from '../../../support/text/json.js';
import { usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { assertChainDrawable } from '../../framework/output/figure-limits.js';
import { asChainOptions, impliedProcesses, modelOf } from '../../model/model-of.js';
import { withRequiredProblem } from '../../model/question.js';
import type { DrawRequest, ProofRequest } from '../request.js';
import { generalFamily, generalLinkHint } from './general-subject.js';
import { familyIn, type ListSubject } from './subject.js';

/**
 * Finds the executions that have the textbook's names, such as α_1^2 or the family α_j^2.
 * @throws CommandError if an operand names no execution of the model
 */
export function readTextbookNames(
  context: Context,
  { operands, input }: ProofRequest,
  processes: number,
): ListSubject {
  const options = asChainOptions({ ...input, processes });
  if (options === undefined) {
    throw usageError(
      '--failures byzantine cannot be combined with a name',
      'pass an execution, or use -n and -f to draw the generated proof',
    );
  }

  // The names refer to the chain for one crash, so f defaults to 1 for them.
  const model = withRequiredProblem(modelOf({ ...options, faulty: options.faulty ?? 1 }), options);
  const members = operands.flatMap((operand) => familyMembers(operand, model.n));
  context.assertApplicable('executions');
  assertChainDrawable(model, members.length);

  const steps = members.map(({ pattern, variables }, i): NumberedStep => {
    const resolved = resolvePattern(pattern, model, 0, variables);
    if (resolved.kind === 'no-execution') {
      const hasGeneralFigure = generalFamily(formatPattern(pattern)) !== undefined;
      const alternative = hasGeneralFigure ? ', or draw the general case with -n any' : '';
      const hint = resolved.hint && (generalLinkHint(operands) ?? resolved.hint + alternative);
      throw usageError(resolved.message, hint);
    }

    const name = formatPattern(pattern, { ...modelValues(model), ...variables });
    if (resolved.kind === 'fault' || executionFault(model, resolved.execution)) {
      throw usageError(`${name} has too many failures for f=${model.f}`);
    }
    return { index: BigInt(i), execution: resolved.execution, witness: undefined, name };
  });
  const excerpt = { model, steps, isList: true } as const;
  return { kind: 'list', model, first: input.first, excerpt, family: familyIn(operands, excerpt) };
}

/**
 * Returns the n for which the operands are textbook names, or undefined if they are no such names.
 * @param isFile whether a file has the first operand as its path, so that only -n makes it a name
 * @throws CommandError if the first operand can only be a name, but n is unknown
 */
export function processesForNames(
  { operands, input }: DrawRequest,
  { isFile }: { readonly isFile: boolean },
): number | undefined {
  const [operand] = operands;
  if (operand === undefined || !looksLikeName(operand)) {
    return undefined;
  }

  const processes = input.processes ?? (isFile ? undefined : impliedProcesses(input.faulty));
  if (processes === undefined && !isFile) {
    throw usageError(
      `${visible(operand)} requires -n and -f`,
      generalLinkHint(operands) ?? 'add a model, such as -n 4 -f 1',
    );
  }
  return operands.every(looksLikeName) ? processes : undefined;
}

/** α or β with an index, in any spelling, and without the dot or slash of a path. */
const NAME_LIKE = /^\$?\\?(?:[αβ]|alpha|beta)[_^ⱼ][^./]*$/;

/** Whether an operand is meant as a name or a family of names, even if it is not a valid one. */
export function looksLikeName(text: string): boolean {
  return textbookNameIn(text) !== undefined || NAME_LIKE.test(text);
}

/** Returns the members of a family such as α^i or α_j^1 in the chain's order, or a single name. */
function familyMembers(
  text: string,
  n: number,
): readonly { readonly pattern: ExecutionPattern; readonly variables: IndexValues }[] {
  const start = textbookNameIn(text);
  if (start === undefined) {
    throw usageError(
      `${quote(text)} is not the name of an execution`,
      'give i as a number, as in alpha_2^1, or alpha_j^1 for every j',
    );
  }
  const pattern = { start, failures: [], variables: variablesOf(indicesOf(start)), at: 0 };

  if (pattern.variables.join() === 'i') {
    // α^n has no process left to crash or to change its input, so other families end earlier.
    const length = start.letter === 'α' && start.lower.length === 0 ? n + 1 : n;
    return Array.from({ length }, (_, i) => ({ pattern, variables: { i } }));
  }
  if (start.lower[0]?.text === 'j') {
    const members = Array.from({ length: n }, (_, j) => ({ pattern, variables: { j } }));
    return start.letter === 'α' ? members : members.reverse();
  }
  return [{ pattern, variables: {} }];
}
