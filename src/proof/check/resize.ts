import { openInput } from '../../support/input/input.js';
import { Reading } from '../../support/input/reading.js';
import { codeOf } from '../faults/faults.js';
import { type ChainPreview, lookAhead } from '../read/look-ahead.js';
import { suppliedModel } from '../requirements/requirements.js';
import type { ChainCheckOptions } from './options.js';
import { type ReadChain, readAndCheck } from './read-and-check.js';

/**
 * Returns the options to check a text with, which keep `replacesN` only if the text fits the
 * required n. If the text states another n, finding that out takes a trial check of all of it.
 */
export async function decideReplacingN(
  preview: ChainPreview,
  requested: ChainCheckOptions,
): Promise<ChainCheckOptions> {
  return (await shouldReplaceN(preview, requested)) ? requested : withoutReplacingN(requested);
}

/**
 * Whether the required n should replace a different n in the text's model line. It should if the
 * executions fit any n, as in `α^0 ≈ α^n`, but not if they fix the size, as `000 ≈ 111` does. Such
 * a text keeps its own n, so that it is rejected for its model and not for its first execution.
 */
async function shouldReplaceN(
  { statedModel, wholeText, input }: ChainPreview,
  { requirements = {}, perform }: ChainCheckOptions,
): Promise<boolean> {
  const requiredN = requirements.model?.n;
  if (!requirements.replacesN || !wholeText || !statedModel || statedModel.n === requiredN) {
    return false;
  }

  const options = { requirements, replacementN: requiredN, perform, gaps: 'decide' } as const;
  const resized = await checkCopy(wholeText, input.reading, options);
  if (resized.faults.isEmpty) {
    return true;
  }

  // Any other error is a mistake in the proof, and should be reported for the required n.
  const [fault] = resized.faults.faults(false).faults;
  return codeOf(fault) !== 'execution.inputs-length';
}

/** Returns the options under which a text keeps the n of its own model line. */
export function withoutReplacingN(options: ChainCheckOptions): ChainCheckOptions {
  const { replacesN, ...requirements } = options.requirements ?? {};
  return replacesN ? { ...options, requirements } : options;
}

async function checkCopy(
  text: Uint8Array,
  { isStrict, first }: Reading,
  options: ChainCheckOptions,
): Promise<ReadChain> {
  const copy = await openInput(text, new Reading(isStrict, first));
  const { input, hasStatements } = await lookAhead(copy, suppliedModel(options));
  return readAndCheck(input, { kind: hasStatements ? 'statements' : 'plain' }, options);
}
