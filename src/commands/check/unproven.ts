import { forcedValue } from '../../kernel/chain/problem.js';
import type { Accepted } from '../../kernel/chain/verdict.js';
import { describeModel } from '../../model/variant.js';
import { claimOf } from '../../proof/requirements/requirements.js';
import type { Warning } from '../../report/warning.js';
import type { Sketch } from '../../similarity/connect/fill-gaps.js';
import { type InputFile, STDIN } from '../framework/input/input.js';
import { lateDeadlineWarnings } from './late-deadline.js';
import type { CheckOptions } from './options.js';

/** A chain, a sketch or a proof with lemmas, all of whose steps hold. */
type ValidProof = Pick<Accepted, 'model' | 'start' | 'end'> & Partial<Pick<Sketch, 'gaps'>>;

/**
 * The warning for a file that is no finished proof of the bound, unless the user asked for less.
 * Any other file may still leave some deadlines unchecked.
 */
export function unprovenWarnings(
  { path, name }: InputFile,
  { model, start, end, gaps = [] }: ValidProof,
  { claim, from, to, shard, allowGaps }: CheckOptions,
): readonly Warning[] {
  // A chain in quotes is the question itself.
  const isQuoted = path === '-' && name !== STDIN;
  const asksForPart =
    claim === 'similar' ||
    shard !== undefined ||
    (from !== undefined && forcedValue(model, start) !== 0) ||
    (to !== undefined && forcedValue(model, end) !== 1);
  const gap = allowGaps ? undefined : gaps[0];
  const isEnough = !gap && (asksForPart || claimOf(model, start, end) === 'bound');
  if (isQuoted || isEnough) return lateDeadlineWarnings(name, model);
  const subject = gap ? 'this sketch' : 'this file';
  return [
    {
      source: name,
      code: 'claim.unproven',
      at: gap?.at,
      message: `${subject} does not prove the lower bound for ${describeModel(model)}`,
      hint:
        'add --claim bound to make this an error, ' +
        `or ${gap ? '--allow-gaps' : '--claim similar'} if it is intended`,
    },
  ];
}
