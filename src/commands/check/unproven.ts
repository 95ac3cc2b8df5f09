import type { Accepted } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import { failuresName } from '../../model/failures/adversary.js';
import { allPropose } from '../../model/failures/omissions.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import { describeModel } from '../../model/variant.js';
import { claimOf } from '../../proof/requirements/requirements.js';
import { needsStandardValidity } from '../../report/chain/conclusion.js';
import type { Warning } from '../../report/warning.js';
import type { Sketch } from '../../similarity/connect/fill-gaps.js';
import { count } from '../../support/text/count.js';
import { type InputFile, STDIN } from '../framework/input/input.js';
import { lateDeadlineWarnings } from './late-deadline.js';
import type { CheckOptions } from './options.js';

/** A chain, a sketch or a proof with lemmas, all of whose steps hold. */
type ValidProof = Pick<Accepted, 'model' | 'start' | 'end'> & Partial<Pick<Sketch, 'gaps'>>;

/**
 * The warning for a file that is no finished proof of the bound, unless the user asked for less.
 * Any other file may still have too few rounds, or leave some deadlines unchecked.
 */
export function unprovenWarnings(
  { path, name }: InputFile,
  { model, start, end, gaps = [] }: ValidProof,
  { claim, from, to, shard, allowGaps, rounds }: CheckOptions,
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
  const asksForBound = !isQuoted && !asksForPart && rounds === undefined;
  if (isQuoted || isEnough)
    return [
      ...(asksForBound ? fewRoundsWarnings(name, model) : []),
      ...lateDeadlineWarnings(name, model),
    ];
  if (!gap && needsStandardValidity({ model, start, end })) return [validityWarning(name, model)];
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

function validityWarning(source: string, model: Model): Warning {
  const size = describeModel(model);
  const message = `under weak validity, this file does not prove the bound for ${size}`;
  const hint = 'add --problem consensus to accept it, or --claim bound to make this an error';
  return { source, code: 'claim.unproven', at: undefined, message, hint };
}

/** A chain stays valid if only its f is raised, but it then proves less than the theorem. */
function fewRoundsWarnings(source: string, model: Model): readonly Warning[] {
  const { n, f, rounds, problem } = model;
  const most = Math.min(f, n - 2);
  const isTextbook = failuresName(model) === 'crash' && (!problem || isPlainConsensus(problem));
  if (!isTextbook || rounds >= most) return [];
  return [
    {
      source,
      code: 'claim.few-rounds',
      at: undefined,
      message:
        `this file is about ${count(rounds, 'round')}, so it does not rule out ` +
        `${count(most, 'round')} for n=${n}, f=${f}`,
      hint: `add -r ${most} to require the whole bound, or -r ${rounds} if this is intended`,
    },
  ];
}
