import { usageError } from '../../commands/framework/command-error.js';
import { textOf } from '../../commands/options/execution.js';
import type { Execution } from '../../kernel/model/execution.js';
import { isExecution } from '../../model/notation/parse.js';
import { wrongCallMessage } from '../../support/input/wrong-call.js';
import type { DrawSettings } from './draw-settings.js';
import { type CommandInput, type GivenProof, isStepList, proofInput } from './given-proof.js';
import { memoryContext } from './memory-context.js';
import { rethrow } from './options/program-words.js';
import { optionRulesOf, ownOptions, parsedOptions } from './options/read.js';
import { assertKnownOptions } from './options/unknown.js';
import type { SharedSettings } from './settings.js';

/**
 * Draws a proof (its text or a `Chain`), an execution, or several executions side by side. An
 * invalid link is drawn and marked, so use `check` for a verdict.
 * @throws CommandError if the input cannot be read, or the figure would be too large
 */
export async function draw(
  subject: GivenProof | Execution | readonly (string | Execution)[],
  options: SharedSettings<DrawSettings> = {},
): Promise<string> {
  const { drawFigure } = await import('../../commands/draw/draw-figure.js');
  const { renderDrawable } = await import('../../commands/framework/output/render-drawable.js');
  try {
    if (typeof subject === 'number') {
      throw usageError(wrongCallMessage('draw'));
    }
    assertKnownOptions('draw', options, Object(subject).model);
    const input = isProof(subject)
      ? proofInput('draw', subject, options)
      : executionsInput([subject].flat(), options);
    const parsed = parsedOptions('draw', input.options);
    const context = memoryContext(input, options, optionRulesOf('draw', parsed));
    const answer = await drawFigure(context, input.operands, parsed);
    if (answer.failure) throw answer.failure;
    return answer.document === undefined
      ? renderDrawable(answer.drawable(), parsed)
      : answer.document;
  } catch (error) {
    return rethrow(error);
  }
}

function isProof(subject: unknown): subject is GivenProof {
  return typeof subject === 'string'
    ? subject.includes('\n') || !isExecution(subject)
    : isStepList(subject) || ['derivation', 'executions'].some((key) => key in Object(subject));
}

function executionsInput(
  executions: readonly (string | Execution)[],
  options: SharedSettings<DrawSettings>,
): CommandInput {
  if (executions.length === 0) throw usageError('the list of executions is empty');
  const operands = executions.map((it) => textOf(it, options.first ?? 0));
  // Shared options may have a strategy, which is only meant for `generate`.
  const { strategy: _, ...others } = ownOptions('draw', options);
  return { operands, text: [], options: others };
}
