import type { NumberedStep } from '../../similarity/chain/excerpt.js';
import type { MissingChain } from '../chain/described-chain.js';
import { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import { assertChainDrawable } from '../framework/output/drawable.js';
import { type Drawn, drawExcerpt } from './draw-excerpt.js';
import { type DrawOptions, selectionOf } from './options.js';

/**
 * Draws the failing instance of a statement or lemma. The figure comes with the file's error,
 * unless it hides the mistake for students to find.
 * @throws CommandError with that error if it has no such instance, or if the options need a chain
 */
export async function drawFalseStep(
  context: Context,
  file: InputFile,
  { diagnostic, falseStep }: MissingChain,
  options: DrawOptions,
): Promise<Drawn> {
  const error = new CommandError(diagnostic, file.name);
  const { ends, outline, blankExecutions } = options;
  if (!falseStep || selectionOf(options) || ends || outline || blankExecutions !== undefined)
    throw error;
  const { model, first, executions, names = [], witness, isGap } = falseStep;
  const steps = executions.map(
    (execution, i): NumberedStep => ({
      execution,
      index: BigInt(i),
      name: names[i],
      isLabel: true,
      witness: i > 0 ? witness : undefined,
      gap: i > 0 && isGap ? 'separate' : undefined,
    }),
  );
  let drawn: Drawn;
  try {
    assertChainDrawable(model, steps.length);
    drawn = await drawExcerpt(context, { model, steps, hasLabels: true }, 'link', {
      ...options,
      first,
    });
  } catch (obstacle) {
    // The file's error matters more than the reason why it cannot be drawn.
    throw obstacle instanceof CommandError ? error : obstacle;
  }
  if (options.marks !== false) return { ...drawn, error };
  const note = `note: this step is false: ${diagnostic.message}\n`;
  return { ...drawn, facts: () => ({ ...drawn.facts(), status: 'rejected' }), note };
}
