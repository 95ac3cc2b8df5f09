import type { Definitions } from '../../model/notation/definitions.js';
import type { NumberedStep } from '../../similarity/chain/excerpt.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import { assertChainDrawable } from '../framework/output/drawable.js';
import { membersOf, onlyMember, readForNames } from '../proof/file-names.js';
import type { FileExcerpt } from './excerpt.js';
import { stepsIn } from './named.js';
import type { DrawOptions } from './options.js';

/**
 * The executions that some names stand for in a file, such as the family `A_{2,j}`.
 * @throws CommandError if the file cannot be read, or a name has no execution in it
 */
export async function familyExcerpt(
  context: Context,
  file: InputFile,
  texts: readonly string[],
  options: DrawOptions,
): Promise<FileExcerpt> {
  context.assertApplicable('executions');
  const checked = await readForNames(context, file, { ...options, values: options.valueCount });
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
    const member = onlyMember(text, definitions);
    const witness = typed === undefined ? undefined : typed - first;
    if (witness !== undefined && (witness < 0 || witness >= model.n))
      throw usageError(`there is no witness p${typed} with n=${model.n}`);
    return { ...member, witness };
  });
}
