import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import { type Explanation, explainExecution } from '../../model/notation/explain-execution.js';
import { type Diagnostic, namingInstance } from '../../support/input/diagnostic.js';
import { grouped } from '../../support/text/count.js';
import {
  type ChainRequirements,
  explainRequirement,
  NO_GAPS,
} from '../requirements/requirements.js';
import {
  explainNamedRejection,
  explainRejection,
  linkHeadline,
  linkName,
  SMALLER_LINKS,
} from './explain-rejection.js';
import type { ChainFault, FaultyChain } from './faults.js';

/** With `few`, the reader is left to work out why a link is invalid. */
export type Hints = 'all' | 'few';

/** The usual way to number a chain's processes from p1. */
export const ON_MODEL_LINE = 'add first=1 to the model line';

/**
 * Turns every fault of a chain into a diagnostic, numbering processes as its text does.
 * @param renumbering says how the author can number the processes from p1
 */
export function explainFaults(
  { faults, model, first = 0 }: FaultyChain,
  requirements: ChainRequirements,
  hints: Hints,
  renumbering = ON_MODEL_LINE,
): readonly Diagnostic[] {
  return faults.map((fault) => {
    const it = explainFault(fault, model, requirements, hints, first);
    const isOneTooHigh =
      first === 0 && !it.at?.pointer && model && unknownProcess(fault) === model.n;
    if (!isOneTooHigh) return it;
    const hint = `to number the processes p1 to p${model.n}, ${renumbering}`;
    return { ...it, hint };
  });
}

/**
 * Turns a chain fault into a diagnostic.
 * @param first the number to print for the first process
 */
export function explainFault(
  fault: ChainFault,
  model: Model | undefined,
  requirements: ChainRequirements,
  hints: Hints,
  first = 0,
): Diagnostic {
  const diagnostic = explainInstance(fault, model, requirements, hints, first);
  if (fault.instances === undefined) return diagnostic;
  const message = `${diagnostic.message} (${grouped(fault.instances)} instances of this line fail)`;
  return { ...diagnostic, message };
}

function explainInstance(
  fault: ChainFault,
  model: Model | undefined,
  requirements: ChainRequirements,
  hints: Hints,
  first: number,
): Diagnostic {
  if (fault.kind === 'unreadable') {
    // Only an error with a cause names processes. The others quote the input, and keep their words.
    const { diagnostic, cause } = fault;
    const renumbered = cause && explainExecution(cause.index, cause.fault, model, first);
    return namingInstance({ ...diagnostic, ...renumbered });
  }
  if (fault.kind === 'demand')
    return namingInstance({
      code: fault.fault.code,
      at: fault.at,
      ...explainRequirement(fault.fault, requirements, first),
    });
  if (model === undefined) throw new Error('a chain was rejected without a model');
  const { at, rejected } = fault;
  const explain = hints === 'all' ? explainNamedRejection : studentHint;
  const explanation = fault.isGap
    ? { message: 'this ≈ is a gap, because no single link joins its executions', hint: NO_GAPS }
    : explain(rejected, model, first, linkName(fault, first));
  return namingInstance({ code: rejected.fault.code, at, ...explanation });
}

/** Returns the out-of-range process number that caused the fault, if there is one. */
export function unknownProcess(fault: ChainFault): number | undefined {
  if (fault.kind === 'demand') return undefined;
  const cause = fault.kind === 'rejected' ? fault.rejected.fault : fault.cause?.fault;
  if (cause?.code === 'link.witness-range') return cause.witness;
  return cause?.code === 'execution.process-range' ? cause.found : undefined;
}

/**
 * Tells a student which link is invalid and what to look at, without revealing the round, the cause
 * or a valid witness. Other faults are explained in full.
 */
function studentHint(rejected: Rejected, model: Model, first: number, name: string): Explanation {
  const { fault } = rejected;
  switch (fault.code) {
    case 'link.view-differs':
      return {
        message: `${name}: ${linkHeadline(fault, first)}`,
        hint:
          `compare the executions round by round: which messages does p${fault.witness + first} ` +
          'receive, and what do their senders know?',
      };
    case 'link.witness-faulty':
      return {
        message: `${name}: the witness p${fault.witness + first} is faulty`,
        hint: model.problem?.uniform
          ? 'a witness must be correct in one execution, and reach that deadline with the same view'
          : 'choose a witness that is correct in both executions',
      };
    case 'link.no-witness':
      return {
        message: `${name} has no witness`,
        hint: SMALLER_LINKS,
      };
    default:
      return explainRejection(rejected, model, first);
  }
}
