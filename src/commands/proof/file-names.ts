import type { Execution } from '../../kernel/model/execution.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { explainExecutionFault } from '../../model/notation/explain-execution.js';
import { modelValues } from '../../model/notation/index-expression.js';
import { executionOf } from '../../model/notation/instantiate.js';
import { formatName, formatPattern } from '../../model/notation/pattern.js';
import { firstErrorOf } from '../../proof/advice/diagnosis.js';
import { checkChain } from '../../proof/check/check-chain.js';
import type { CheckedChain } from '../../proof/check/checked-chain.js';
import { someNames } from '../../proof/check/known-names.js';
import { knownPattern } from '../../proof/check/places.js';
import { isUnparsed } from '../../proof/faults/faults.js';
import { quote } from '../../support/text/json.js';
import { LimitReached } from '../../support/work.js';
import { CommandError, usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import type { InputFile } from '../framework/input/input.js';
import { MAX_EXECUTIONS, tooManyExecutions } from '../framework/output/figure-limits.js';
import type { StatedModel } from '../model/model-of.js';
import type { QuestionOptions } from '../model/question.js';
import { modelRequirements } from '../options/requirements.js';
import { renumberingOf } from './renumbering.js';

/* The executions that a file's own names stand for, as in `view proof.chain A_{2,0}`. */

export interface FamilyMember {
  readonly execution: Execution;
  readonly name: string;
}

/**
 * Reads a chain file for its definitions. Its statements may be false.
 * @throws CommandError if it cannot be read in the options' model
 */
export async function readForNames(
  context: Context,
  { name, input }: InputFile,
  options: QuestionOptions & StatedModel,
): Promise<CheckedChain> {
  const checked = await checkChain(input, {
    requirements: modelRequirements({ ...options, asksFor: 'part' }),
    gaps: 'decide',
    perform: (task, work) => perform(context, task, work),
  });
  if (checked.status === 'rejected') {
    const diagnostic = await firstErrorOf(checked, renumberingOf(checked));
    if (isUnparsed(checked.faulty) || diagnostic.code === 'claim.model')
      throw new CommandError(diagnostic, name);
  }
  return checked;
}

/** @throws CommandError unless the name stands for exactly one execution */
export function onlyMember(text: string, definitions: Definitions): FamilyMember {
  const [member, another] = membersOf(text, definitions);
  if (another === undefined) return member!;
  throw usageError(
    `${quote(text)} is more than one execution`,
    `replace its variables with numbers, as in ${quote(member!.name)}`,
  );
}

/** The executions that a name or a family stands for. @throws CommandError if there are none */
export function membersOf(text: string, definitions: Definitions): readonly FamilyMember[] {
  const pattern = knownPattern(text, definitions);
  if (pattern === undefined) {
    const names = [...definitions.all.map(({ name }) => formatName(name)), 'α^i', 'α_j^i', 'β_j^i'];
    throw usageError(
      `the file does not define ${quote(text)}`,
      `known names include ${someNames(names)}`,
    );
  }

  const { model, first, assignments } = definitions;
  const members: FamilyMember[] = [];
  try {
    for (const found of assignments.of({ ...pattern, conditions: [], patterns: [pattern] })) {
      if (found === undefined) continue;
      const { values } = found;
      const name = formatPattern(pattern, { ...modelValues(model), ...values });
      const execution = executionOf(pattern, values, definitions);
      const fault = execution && executionFault(model, execution);
      if (fault) throw usageError(`${name}: ${explainExecutionFault(fault, model, first).message}`);
      if (execution === undefined) throw usageError(`${name} does not have ${model.n} inputs`);
      if (members.push({ execution, name }) > MAX_EXECUTIONS) throw tooManyExecutions();
    }
  } catch (error) {
    throw error instanceof LimitReached ? tooManyExecutions() : error;
  }
  if (members.length > 0) return members;
  throw usageError(`there is no execution ${formatPattern(pattern)} with n=${model.n}`);
}
