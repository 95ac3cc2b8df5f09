import { hasSignatures } from '../../../../../model/failures/adversary.js';
import { AlgorithmFaultError, requireNoFault } from '../../../algorithm/fault.js';
import { languageOf } from '../../runtime/language.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';
import { affordableSample } from '../executions/sample.js';
import { randomAttacks } from './random-attacks.js';

/** The number of executions in which to look for a signature. */
const SAMPLE_SIZE = 500;

const SIGNATURE_HINT =
  'sign a value by sending a record with a field "signer", such as { signer: p, value } ' +
  '(Python: {"signer": self.p, "value": value}, a dataclass or a named tuple). ' +
  '"sameview new signed-broadcast" prints an example with sign and verify';

/**
 * Rejects a model with signatures if the algorithm makes none, because it may represent them in
 * another way, which the adversary would be free to forge.
 * @throws AlgorithmFaultError
 */
export function requireSignatures(simulator: Simulator): void {
  const { algorithm, model, sent } = simulator;
  if (!hasSignatures(model) || sent.isSigned || model.rounds === 0 || model.n === 1) return;
  const code = 'algorithm.unsigned';
  if (!languageOf(algorithm).messages.builder) {
    const reason = "a program's messages are opaque, so they cannot have signatures";
    throw new AlgorithmFaultError({
      code,
      reason,
      hint: 'write the algorithm in JavaScript or Python',
    });
  }
  let left = Math.min(SAMPLE_SIZE, affordableSample(model));
  for (const execution of randomAttacks(simulator, 1)) {
    requireNoFault(simulator.observe(execution));
    if (simulator.sent.isSigned) return;
    if (--left === 0)
      throw new AlgorithmFaultError({
        code,
        reason: 'no message contains a signature',
        hint: SIGNATURE_HINT,
      });
  }
}
