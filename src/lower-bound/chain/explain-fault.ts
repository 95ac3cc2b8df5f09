import { type Diagnostic, renumbered } from '../../input/diagnostic.js';
import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import type { ChainFault, FaultyChain } from './chain-judge.js';
import { type ChainDemands, explainDemand } from './demands.js';
import type { Explanation } from './explain-execution.js';
import { explainRejection, linkName } from './explain-rejection.js';

/** `few`: the reader is to find out why a link does not hold. */
export type Hints = 'all' | 'few';

/** All faults of a chain, with the numbers that its processes have in its text. */
export function explainFaults(
  { faults, model, first }: FaultyChain,
  demands: ChainDemands,
  hints: Hints,
): readonly Diagnostic[] {
  return faults.map((fault) => {
    const it = explainFault(fault, model, demands, hints);
    const isOneTooHigh =
      !first && !it.at?.pointer && it.message.includes(`there is no p${model?.n}:`);
    const hint = `if you call them p1 to p${model?.n}, add first=1 to the line with the model`;
    return isOneTooHigh ? { ...it, hint } : renumbered(first, it);
  });
}

/** What is wrong with a chain, in words, at its place. */
export function explainFault(
  fault: ChainFault,
  model: Model | undefined,
  demands: ChainDemands,
  hints: Hints,
): Diagnostic {
  if (fault.kind === 'unreadable') return fault.diagnostic;
  if (fault.kind === 'demand')
    return { code: fault.fault.code, at: fault.at, ...explainDemand(fault.fault, demands) };
  if (model === undefined) throw new Error('a chain was rejected without a model');
  const { at, rejected } = fault;
  const explain = hints === 'all' ? explainRejection : studentHint;
  return { code: rejected.fault.code, at, ...explain(rejected, model) };
}

/**
 * Why a chain was rejected, for a student who is to find the reason: which link does not hold, and
 * what to look at. It does not say in which round, through which process, or which process is a
 * witness. Faults that are not about a link are explained in full.
 */
function studentHint(rejected: Rejected, model: Model): Explanation {
  const { fault } = rejected;
  switch (fault.code) {
    case 'link.view-differs':
      return {
        message: `${linkName(rejected)}: p${fault.witness} sees a difference`,
        hint:
          `go through the rounds of both executions: whom does p${fault.witness} hear, and ` +
          'what have they heard before?',
      };
    case 'link.witness-faulty':
      return {
        message: `${linkName(rejected)}: the witness p${fault.witness} is faulty`,
        hint: 'the witness of a link is correct in both of its executions',
      };
    case 'link.no-witness':
      return {
        message: `${linkName(rejected)} has no witness`,
        hint: 'the two executions differ too much',
      };
    default:
      return explainRejection(rejected, model);
  }
}
