import { executionFault } from '../../model/failures/execution-fault.js';
import type { Definitions } from '../../model/notation/definitions.js';
import { explainExecutionFault } from '../../model/notation/explain-execution.js';
import { modelValues } from '../../model/notation/index-expression.js';
import { executionOf } from '../../model/notation/instantiate.js';
import { formatPattern } from '../../model/notation/pattern.js';
import { checkChain } from '../../proof/check/check-chain.js';
import { diagnosticsOf } from '../../proof/check/checked-chain.js';
import { knownPattern } from '../../proof/check/places.js';
import { isUnparsed } from '../../proof/faults/faults.js';
import type { NumberedStep } from '../../similarity/chain/excerpt.js';
import { quote } from '../../support/text/json.js';
import { LimitReached } from '../../support/work.js';
import { CommandError, usageError } from '../framework/command-error.js';
import { assertApplicable } from '../framework/declare/option-rules.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import type { InputFile } from '../framework/input/input.js';
import {
  assertChainDrawable,
  MAX_EXECUTIONS,
  tooManyExecutions,
} from '../framework/output/drawable.js';
import { modelRequirements } from '../options/requirements.js';
import type { FileExcerpt } from './excerpt.js';
import { stepsIn } from './named.js';
import type { DrawOptions } from './options.js';

/**
 * The executions that some names stand for in a file, such as the family `A_{2,j}`.
 * @throws CommandError if the file cannot be read, or a name has no execution in it
 */
export async function familyExcerpt(
  context: Context,
  { name, input }: InputFile,
  texts: readonly string[],
  options: DrawOptions,
): Promise<FileExcerpt> {
  assertApplicable(options, 'executions');
  const checked = await checkChain(input, {
    requirements: modelRequirements({ ...options, values: options.valueCount }),
    gaps: 'decide',
    perform: (task, work) => perform(context, task, work),
  });
  if (checked.status === 'rejected') {
    const [diagnostic] = await diagnosticsOf(checked);
    if (isUnparsed(checked.faulty) || diagnostic.code === 'claim.model')
      throw new CommandError(diagnostic, name);
  }
  const definitions = checked.definitions!;
  const members = texts.flatMap((text) => executionsIn(text, definitions));
  assertChainDrawable(definitions.model, members.length);
  const steps = members.map((it, i) => ({ witness: undefined, ...it, index: BigInt(i) }));
  const isList = texts.every((it) => stepsIn(it).length === 1);
  return {
    excerpt: { model: definitions.model, steps, definitions, hasLabels: true, isList },
    checked,
  };
}

type Member = Pick<NumberedStep, 'execution' | 'name'> & Partial<Pick<NumberedStep, 'witness'>>;

/** The members of a family, or the executions of one instance of a statement. */
function executionsIn(argument: string, definitions: Definitions): readonly Member[] {
  const steps = stepsIn(argument);
  if (steps.length === 1) return membersOf(argument, definitions);
  const { model, first } = definitions;
  return steps.map(({ text, witness: typed }) => {
    const [member, another] = membersOf(text, definitions);
    if (another)
      throw usageError(
        `${quote(text)} is more than one execution, so it cannot be an end of a link`,
        `replace its variables with numbers, as in ${quote(member!.name!)}`,
      );
    const witness = typed === undefined ? undefined : typed - first;
    if (witness !== undefined && (witness < 0 || witness >= model.n))
      throw usageError(`there is no witness p${typed} with n=${model.n}`);
    return { ...member!, witness };
  });
}

function membersOf(text: string, definitions: Definitions): readonly Member[] {
  const pattern = knownPattern(text, definitions);
  if (pattern === undefined) throw usageError(`the file does not define ${quote(text)}`);
  const { model, first, assignments } = definitions;
  const members: Member[] = [];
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
