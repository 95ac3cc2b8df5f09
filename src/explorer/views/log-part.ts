import type { RunStep } from '../subject/subject.js';

/** A log is shown in parts of so many steps, each with some of the steps before and after it. */
const [PART, MARGIN] = [60, 20];

/** The first and the last step of the part that is shown with a step: a short log as a whole. */
export function logPart(
  steps: readonly RunStep[],
  step: number,
): { readonly first: number; readonly last: number } {
  const last = steps.length - 1;
  const isLog = steps[0]!.learned !== undefined;
  if (!isLog || steps.length <= PART + 2 * MARGIN) return { first: 0, last };
  const start = step - (step % PART);
  return { first: Math.max(0, start - MARGIN), last: Math.min(last, start + PART + MARGIN) };
}
