/*
 * By default, a proof with Byzantine failures only covers well-formed messages. This stage also
 * tries a few damaged ones, such as a wrong type or a missing field, so that the report can warn
 * about them.
 */

import type { Work } from '../../../../support/work.js';
import type { AlgorithmFault, MisbehaviourFault } from '../../algorithm/fault.js';
import { counterexample } from '../../algorithm/property.js';
import { Attacker } from '../../engine/adversary/byzantine/random-attacks.js';
import { affordableSample } from '../../engine/adversary/executions/sample.js';
import { shrink } from '../../engine/counterexample/shrink.js';
import { shrinkFault } from '../../engine/counterexample/simplest-fault.js';
import { runRecordingSent } from '../../engine/runtime/simulator/watched.js';
import type { MalformedAttack } from './follow-up-results.js';
import type { StageSubject } from './subject.js';

type InvalidDecision = Extract<MisbehaviourFault, { readonly code: 'algorithm.decision' }>;

/** Maximum numbers of attacks, and of executions for shrinking one. */
const LIMITS = { attacks: 200, shrinking: 300 };

/** Briefly attacks a proven algorithm with damaged messages. Exceptions are ignored. */
export function* attackWithMalformed({
  simulator,
  problem,
}: StageSubject): Work<MalformedAttack | undefined> {
  const attacker = new Attacker(simulator, 1);
  for (const _ of attacker.warmUp()) yield 0;
  let invalid: InvalidDecision | undefined;
  for (let i = 0; i < Math.min(LIMITS.attacks, affordableSample(simulator.model)); i++) {
    const { execution, trial } = attacker.attack(i % 8 === 0 ? 'own' : 'malformed');
    yield i;
    if (trial.kind === 'faulty' && isInvalidDecision(trial.fault))
      invalid ??= shrinkFault(simulator, execution, isInvalidDecision, LIMITS.shrinking);
    const rerun =
      trial.kind === 'ran' &&
      counterexample({ ...trial, execution }, problem) &&
      simulator.run(execution);
    const found = rerun && rerun.kind === 'ran' && counterexample(rerun, problem);
    if (!found) continue;
    const shrunk = shrink(simulator, problem, found, LIMITS.shrinking).counterexample;
    return { counterexample: shrunk, sent: runRecordingSent(simulator, shrunk.execution).sent };
  }
  return invalid && { fault: invalid };
}

function isInvalidDecision(fault: AlgorithmFault): fault is InvalidDecision {
  return fault.code === 'algorithm.decision';
}
