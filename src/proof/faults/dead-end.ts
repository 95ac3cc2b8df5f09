import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { isConstructive, separation } from '../../similarity/connect/critical-round.js';
import { whySeparate } from '../../similarity/connect/explain.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import { capitalize } from '../../support/text/capitalize.js';
import type { ChainRequirements } from '../requirements/requirements.js';
import { keepsView } from './explain-rejection.js';
import type { ChainFault } from './faults.js';

/**
 * The hint for a fault that no further links can repair, where the usual hints would send the
 * author looking for them. Returns undefined for any other fault.
 */
export function deadEndHint(
  fault: ChainFault,
  model: Model,
  { claim, from, to }: ChainRequirements,
  first: number,
): string | undefined {
  const asksForLess = claim === 'similar' || (from && to);
  const noProof = asksForLess ? undefined : whyNoProof(model);
  if (fault.kind !== 'rejected') return undefined;
  const { fault: cause, before, execution } = fault.rejected;
  if (cause.code === 'claim.start' || cause.code === 'claim.end') return noProof;
  if (cause.code === 'execution.too-many-crashes') return noProof;
  if (!('standings' in cause) || cause.standings.some((it) => it.witness)) return undefined;
  if (!before || !execution) return noProof;
  // The usual hint explains why a faulty process with the same view is no witness.
  if (
    cause.code === 'link.witness-faulty' &&
    keepsView(cause.witness, cause.standings, [before, execution])
  )
    return undefined;
  return linkHint(model, [before, execution], noProof, first);
}

/** For a link without a witness: whether more links can replace it, and why they cannot help. */
function linkHint(
  model: Model,
  [before, execution]: readonly [Execution, Execution],
  noProof: string | undefined,
  first: number,
): string | undefined {
  if (!isConstructive(model))
    return noProof && `more links may join these executions, but ${noProof}`;
  const reason = separation(model, before, execution);
  if (reason === undefined)
    return noProof && `more links can join these executions, but ${noProof}`;
  const ends = ['the first execution', 'the second execution'] as const;
  const why = noProof ? [capitalize(noProof)] : whySeparate(reason, model, { ends, first });
  return ['no chain connects these executions, so more links cannot help', ...why].join('. ');
}
