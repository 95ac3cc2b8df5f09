import { formatNumbered } from '../../model/notation/notation.js';
import { isExecution } from '../../model/notation/parse.js';
import { questionOf } from '../../model/problem/question.js';
import { count } from '../../support/text/count.js';
import { CommandError, usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { exists } from '../framework/host/files.js';
import type { QuestionOptions } from '../model/question.js';
import { onlyMember, readForNames } from '../proof/file-names.js';
import { findProof } from '../proof/find-proof.js';
import type { InspectedExecutions, InspectOptions } from './executions.js';

/**
 * The executions that some names stand for in a chain file, in that file's model.
 * @throws CommandError
 */
export async function fileExecutions(
  context: Context,
  [path, ...names]: readonly [string, ...string[]],
  { failures, question = questionOf({}), ...others }: InspectOptions & Partial<QuestionOptions>,
): Promise<InspectedExecutions> {
  if (isExecution(path) && !(await exists(context.files, path)))
    throw usageError(
      `too many arguments: expected ${count(names.length, 'execution')}`,
      'only a chain file can come first, to define the names after it',
    );
  if (failures === 'clean-crash' || failures === 'byzantine')
    throw usageError(`--failures ${failures} cannot be used with a chain file`);
  const options = { ...others, failures, question };
  const found = await findProof(context, 'draw', path, options);
  if (found.kind === 'other') throw new CommandError(found.diagnostic, found.file.name);
  if (found.kind !== 'chain')
    throw usageError('only a chain file defines names', 'remove the file, and pass -n and -f');
  const { definitions, model, first } = await readForNames(context, found.file, options);
  const executions = names.map((text) => {
    const { execution, name } = onlyMember(text, definitions!);
    const notation = formatNumbered(execution, first);
    return { execution, notation, name: /^\d/.test(name) ? undefined : name };
  });
  return { model: model!, executions, first, isInferred: false };
}
