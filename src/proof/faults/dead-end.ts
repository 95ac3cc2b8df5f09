import { areForcedApart } from '../../kernel/chain/problem.js';
import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import { isConstructive, separation } from '../../similarity/connect/critical-round.js';
import { whySeparate } from '../../similarity/connect/explain.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import { capitalize } from '../../support/text/capitalize.js';
import { asksForBound, type ChainRequirements } from '../requirements/requirements.js';
import { keepsView } from './explain-rejection.js';
import { type ChainFault, codeOf, type LinkWithoutWitness, linkWithoutWitness } from './faults.js';

interface DeadEndQuestion {
  readonly model: Model;
  readonly requirements: ChainRequirements;
  readonly first: number;
  /** Why no chain proves the bound, for a caller that knows more than the theorems say. */
  readonly noProof?: () => string | undefined;
}

const NO_CHAIN = 'no chain connects these executions, so more links cannot help';

/**
 * The hint for a fault that no further links can repair, where the usual hints would send the
 * author looking for them. Returns undefined for any other fault.
 */
export function deadEndHint(
  fault: ChainFault,
  { model, requirements, first, noProof: why = () => whyNoProof(model) }: DeadEndQuestion,
): string | undefined {
  if (fault.kind !== 'rejected' && codeOf(fault) !== 'claim.gap') return undefined;
  const noProof = asksForBound(requirements) ? why() : undefined;
  if (fault.kind !== 'rejected') return noProof;
  if (['claim.start', 'claim.end', 'execution.too-many-crashes'].includes(codeOf(fault)))
    return noProof;
  const link = linkWithoutWitness(fault);
  if (!link || isOnlyFaulty(fault.rejected)) return undefined;

  // A chain between executions that validity forces apart would be a proof.
  const { before, after } = link;
  const isProof = areForcedApart(model, before, after) || areForcedApart(model, after, before);
  const whyNoChain = isProof && why();
  return whyNoChain
    ? `${NO_CHAIN}. ${capitalize(whyNoChain)}`
    : linkHint(model, link, noProof, first);
}

/** For a link without a witness: whether more links can replace it, and why they cannot help. */
function linkHint(
  model: Model,
  { before, after }: LinkWithoutWitness,
  noProof: string | undefined,
  first: number,
): string | undefined {
  if (!isConstructive(model))
    return noProof && `more links may join these executions, but ${noProof}`;
  const reason = separation(model, before, after);
  if (reason === undefined)
    return noProof && `more links can join these executions, but ${noProof}`;
  const ends = ['the first execution', 'the second execution'] as const;
  const why = noProof ? [capitalize(noProof)] : whySeparate(reason, model, { ends, first });
  return [NO_CHAIN, ...why].join('. ');
}

/** Whether the named witness has the same view, which the usual hint explains best. */
export function isOnlyFaulty({ fault, before, execution }: Rejected): boolean {
  if (fault.code !== 'link.witness-faulty' || !before || !execution) return false;
  return keepsView(fault.witness, fault.standings, [before, execution]);
}
