import type { Model } from '../../../../kernel/model/model.js';
import { hasSignatures, isByzantine } from '../../../../model/failures/adversary.js';
import { bundledName } from '../../algorithm/bundled/bundled.js';
import type { Demands } from '../../algorithm/property.js';

/** The bundled algorithms that are designed for n > 4f. */
const PHASE_KINGS: readonly string[] = ['phase-king', 'short-phase-king', 'stubborn-phase-king'];

/**
 * Says that n is too small for f Byzantine processes, so that the reader does not take a violation
 * for a bug. Undefined if n is large enough, or if the bound does not cover the problem.
 */
export function tooFewProcesses(
  reference: string,
  model: Model,
  { properties, agreement = 1, validity }: Demands,
): string | undefined {
  const { n, f } = model;
  if (!isByzantine(model) || agreement > 1) return undefined;
  const tooSmall = `n=${n} is too small for f=${f}`;
  if (PHASE_KINGS.includes(bundledName(reference)) && n <= 4 * f)
    return `${tooSmall}: phase king requires n > 4f.`;
  const isCovered = properties === undefined && validity !== 'commit' && !hasSignatures(model);
  return isCovered && n >= 3 && n <= 3 * f
    ? `${tooSmall}: without signatures, every algorithm requires n > 3f.`
    : undefined;
}
