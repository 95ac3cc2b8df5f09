import type { Accepted } from '../../kernel/chain/verdict.js';
import { allPropose } from '../../model/failures/omissions.js';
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
  const unanimous = [0, 1].map((value) => allPropose(model.n, value));
  const endsAllowProof = (from === undefined ? unanimous : [start]).some((first) =>
    (to === undefined ? unanimous : [end]).some((last) => claimOf(model, first, last) === 'bound'),
  );
  const asksForPart = claim === 'similar' || shard !== undefined || !endsAllowProof;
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
