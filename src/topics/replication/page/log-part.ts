import type { AnnotatedRun } from '../../../explorer/subject/subject.js';
import { isLog } from './log-subject.js';

/** The number of steps in each part of a log, and the number of context steps on either side. */
const [PART, MARGIN] = [60, 20];

/** The first and last step of the part that is shown for `step`. A short log is shown in full. */
export function logPart(
  subject: AnnotatedRun,
  step: number,
): { readonly first: number; readonly last: number } {
  const { steps } = subject;
  const last = steps.length - 1;
  if (!isLog(subject) || steps.length <= PART + 2 * MARGIN) return { first: 0, last };
  const start = step - (step % PART);
  return { first: Math.max(0, start - MARGIN), last: Math.min(last, start + PART + MARGIN) };
}
