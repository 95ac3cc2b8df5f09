import type { Model } from '../../kernel/model/model.js';
import { GENERATED } from '../../report/chain/check-answer.js';
import type { Warning } from '../../report/warning.js';

/**
 * The warning for deadlines after the last round. A chain makes every process decide by its last
 * round, so it says nothing about an algorithm that uses the extra time.
 */
export function lateDeadlineWarnings(
  source: string,
  { n, f, rounds, problem }: Model,
): readonly Warning[] {
  const latest = problem?.deadline?.slice(0, f + 1).at(-1);
  if (latest === undefined || latest <= rounds) return [];
  const remedy = source === GENERATED ? 'use' : 'write a chain for';
  return [
    {
      source,
      code: 'claim.late-deadline',
      at: undefined,
      message: `deadlines after the last round (round ${rounds}) were not checked for n=${n}`,
      hint: `an algorithm with more rounds may meet them all; ${remedy} -r ${latest} to check that`,
    },
  ];
}
