import type { Model } from '../../kernel/model/model.js';
import type { Work } from '../../work.js';
import { adversaryOf } from '../adversary/adversaries.js';
import { bundled } from '../bundled/bundled.js';
import { type Possibility, provenAlgorithm } from './evidence.js';

/** The bundled algorithms that may solve a problem, the fastest and simplest first. */
export function candidatesFor(model: Model): readonly string[] {
  const { validity, deadline } = model.problem ?? {};
  if (adversaryOf(model).forging)
    return validity === 'sender' ? ['oral-messages'] : ['eig-majority', 'phase-king-3'];
  if (deadline) return ['early-floodset'];
  // Flooding all votes, with 0 for a missing one, is wrong for consensus but right for commit.
  if (validity === 'commit') return ['absent-is-zero'];
  return validity === 'sender' ? ['rotating-coordinator'] : ['floodset', 'rotating-coordinator'];
}

/** Has `refute` test a bundled algorithm with the model's number of rounds. */
export function provenCandidate(model: Model, name: string): Work<Possibility | undefined> {
  const module = `import { bundled } from 'sameview/refute';

export default { ...bundled.get('${name}'), rounds: () => ${model.rounds} };
`;
  return provenAlgorithm(model, { algorithm: bundled.get(name)!, module }, name);
}
