import { failuresName } from '../../../model/failures/adversary.js';
import { type AlgorithmPart, type ChainPart, isAlgorithmPart } from '../grading/assignment.js';

/**
 * What is graded in a part although no generated sentence would say it. Undefined if a worksheet
 * can word the part itself.
 */
export function whyTextNeeded(part: ChainPart | AlgorithmPart): string | undefined {
  if (isAlgorithmPart(part)) {
    return 'a program';
  }
  if (part.sizes) {
    return 'a range of n';
  }
  const { model = {} } = part.requirements;
  if (failuresName(model) !== 'crash') {
    return `the failure model ${failuresName(model)}`;
  }
  const isBinaryConsensus = model.problem === undefined && (model.values ?? 2) === 2;
  return isBinaryConsensus ? undefined : 'a problem other than binary consensus with weak validity';
}
