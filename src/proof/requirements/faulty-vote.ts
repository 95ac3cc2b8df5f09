import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { briefExecution } from '../../model/notation/notation.js';
import { claimOf, type RequirementFault } from './requirements.js';

/**
 * A bound for crashes also holds for Byzantine failures, with one exception. Commit validity forces
 * an abort if any input is 0, but the input of a Byzantine process does not count.
 * @param first the number of the first process in the text
 */
export function faultyVote(
  model: Model,
  start: Execution,
  end: Execution,
  first: number,
): RequirementFault | undefined {
  if (model.problem?.validity !== 'commit' || claimOf(model, start, end) !== 'bound')
    return undefined;
  const found = start.inputs.includes(0) ? start : end;
  const faulty = faultyIn(found);
  if (found.inputs.some((input, p) => input === 0 && !faulty.has(p))) return undefined;
  const explanation = {
    message:
      `validity forces no decision in ${briefExecution(found, first)}, ` +
      'because the input of a Byzantine process does not count',
    hint: 'extend the chain to an execution in which a correct process has input 0',
  };
  const wanted = { inputs: found.inputs, crashes: [] };
  return {
    code: found === start ? 'claim.start' : 'claim.end',
    path: [],
    wanted,
    found,
    explanation,
  };
}
