import { forcedValue } from '../../../kernel/chain/problem.js';
import { isUnanimous } from '../../../kernel/model/execution.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { briefExecution } from '../../../model/notation/notation.js';
import { mayLackLink, type RejectedChain } from '../../../proof/check/checked-chain.js';
import { explainFaults } from '../../../proof/faults/explain-fault.js';
import { type ChainFault, codeOf, type FaultyChain } from '../../../proof/faults/faults.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import type { Marking } from './grade.js';

/** What a student is told about a rejected chain. A missing link counts as an error's location. */
export function chainFeedback(
  { faulty, statements }: RejectedChain,
  requirements: ChainRequirements,
): Pick<Marking, 'faults' | 'isBackwards' | 'hasWrongSize'> {
  const backwards = readBackwards(faulty, requirements);
  return {
    isBackwards: backwards !== undefined,
    hasWrongSize: faulty.faults.some(
      (it) => it.kind === 'demand' && it.fault.code === 'claim.model' && it.fault.key === 'n',
    ),
    faults(hints) {
      const all = explainFaults(backwards ?? faulty, requirements, hints);
      // Without a start from the task, this hint follows the statements from α^0.
      const isFollowed = backwards === undefined || requirements.from !== undefined;
      const hint = isFollowed && mayLackLink(all[0]!) && statements?.breakOff();
      return hint ? all.with(0, { ...all[0]!, hint }) : all;
    },
  };
}

/**
 * A proof may start where all inputs are 1, but the checker compares its ends with those of a proof
 * from α^0. Returns what is wrong with such a chain in its own direction, if anything.
 */
function readBackwards(faulty: FaultyChain, { to }: ChainRequirements): FaultyChain | undefined {
  const { model, faults } = faulty;
  const wrongEnds = faults
    .filter((it) => it.kind === 'rejected')
    .filter((it) => it.rejected.fault.code.startsWith('claim.'));
  const start = wrongEnds.find((it) => it.rejected.fault.code === 'claim.start');
  const execution = start?.rejected.execution;
  if (!model || !execution || forcedValue(model, execution) !== 1) return undefined;

  const others = faults.filter((it) => !wrongEnds.some((end) => end === it));
  const end = wrongEnds.find((it) => it.rejected.fault.code === 'claim.end');
  // The ends that a task names have faults of their own.
  const mustReachZero = to === undefined && !others.some((it) => codeOf(it) === 'claim.start');
  // A chain that comes back to α^n has no fault at its end, so its start has to carry the message.
  const blamed = end ?? (others.length === 0 ? start : undefined);
  const stop = mustReachZero && blamed && earlyStop(blamed, faulty.first);

  const [first, ...rest] = stop ? [...others, stop] : others;
  return first && { ...faulty, faults: [first, ...rest] };
}

/** Turns the fault at an end of a chain from α^n into one that asks for α^0, unless it is there. */
function earlyStop(
  { at, rejected }: Extract<ChainFault, { readonly kind: 'rejected' }>,
  first = 0,
): ChainFault | undefined {
  const found = rejected.execution;
  if (found === undefined || isUnanimous(found, 0)) return undefined;

  const wanted = allPropose(found.inputs.length, 0);
  const goal = `α^0 = ${briefExecution(wanted, first)} without failures`;
  const message =
    rejected.fault.code === 'claim.end'
      ? `the chain from all 1 stops at ${briefExecution(found, first)}, but it must reach ${goal}`
      : `the chain from all 1 does not reach ${goal}`;
  const explanation = { message };
  return { kind: 'demand', at, fault: { code: 'claim.end', path: [], wanted, found, explanation } };
}
