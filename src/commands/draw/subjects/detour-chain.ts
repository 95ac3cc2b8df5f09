import { DETOUR_CONDITION, firstDetour, whyNoDetour } from '../../../similarity/generate/detour.js';
import { usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { assertChainDrawable } from '../../framework/output/figure-limits.js';
import { modelOf } from '../../model/model-of.js';
import { withRequiredProblem } from '../../model/question.js';
import { findProof } from '../../proof/find-proof.js';
import type { DrawRequest } from '../request.js';
import type { ListSubject } from './subject.js';

const EXAMPLE = 'draw -n 4 -f 2 --detour';

/** The figure has at most this many frames once its rows are shortened. */
const FRAMES_OF_LARGE_MODEL = 4;

/**
 * Generates the first detour of the textbook chain.
 * @throws CommandError if the request is about another chain, or its model has no detour
 */
export async function readDetour(context: Context, request: DrawRequest): Promise<ListSubject> {
  const { operands, input } = request;
  const { failures = 'crash', strategy = 'textbook' } = input;
  if (failures !== 'crash') {
    throw usageError(`--detour: ${DETOUR_CONDITION}`, 'remove --failures');
  }

  const proof =
    operands.length === 0
      ? await findProof(context, 'draw', undefined, { ...input, failures })
      : undefined;
  await proof?.file?.input.close();
  if (proof?.kind !== 'generated') {
    throw usageError(
      '--detour draws a part of the generated chain, so it requires -f and takes no other input',
      `for example, use "sameview ${EXAMPLE}"; to draw a part of your own chain, use --strip`,
    );
  }

  const model = withRequiredProblem(modelOf(proof.options), proof.options);
  if (model.problem !== undefined || strategy !== 'textbook') {
    throw usageError(
      "--detour draws the textbook's chain for consensus",
      model.problem ? 'remove the options for the problem' : 'remove --strategy',
    );
  }
  const whyNot = whyNoDetour(model);
  if (whyNot !== undefined) {
    throw usageError(`--detour: ${whyNot}`, `the smallest one is "sameview ${EXAMPLE}"`);
  }
  assertChainDrawable(model, FRAMES_OF_LARGE_MODEL);

  return { kind: 'list', model, first: input.first, excerpt: firstDetour(model) };
}
