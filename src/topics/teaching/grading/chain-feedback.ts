import { forcedValue } from '../../../kernel/chain/problem.js';
import { mayLackLink, type RejectedChain } from '../../../proof/check/checked-chain.js';
import { explainFaults } from '../../../proof/faults/explain-fault.js';
import type { FaultyChain } from '../../../proof/faults/faults.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import type { Marking } from './grade.js';

/** What a student is told about a rejected chain. A missing link counts as an error's location. */
export function chainFeedback(
  { faulty, statements }: RejectedChain,
  requirements: ChainRequirements,
): Pick<Marking, 'faults' | 'isBackwards' | 'hasWrongSize'> {
  const backwards = readBackwards(faulty);
  return {
    isBackwards: backwards !== undefined,
    hasWrongSize: faulty.faults.some(
      (it) => it.kind === 'demand' && it.fault.code === 'claim.model' && it.fault.key === 'n',
    ),
    faults(hints) {
      const all = explainFaults(backwards ?? faulty, requirements, hints);
      const hint = mayLackLink(all[0]!) && statements?.breakOff();
      return hint ? all.with(0, { ...all[0]!, hint }) : all;
    },
  };
}

/** A proof may start where all inputs are 1. If this one does, returns its other faults, if any. */
function readBackwards(faulty: FaultyChain): FaultyChain | undefined {
  const { model, faults } = faulty;
  const wrongEnds = faults
    .filter((it) => it.kind === 'rejected')
    .filter((it) => it.rejected.fault.code.startsWith('claim.'));
  const start = wrongEnds.find((it) => it.rejected.fault.code === 'claim.start')?.rejected;
  if (!model || !start?.execution || forcedValue(model, start.execution) !== 1) return undefined;
  const [first, ...others] = faults.filter((it) => !wrongEnds.some((end) => end === it));
  return first && { ...faulty, faults: [first, ...others] };
}
