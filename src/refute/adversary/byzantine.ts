import type { Model } from '../../kernel/model/model.js';
import { executionFault } from '../../lower-bound/failures/execution-fault.js';
import { declaredMessages } from '../byzantine/declared-messages.js';
import { refuteOnHexagon } from '../byzantine/hexagon.js';
import { randomAttacks } from '../byzantine/random-attacks.js';
import { NO_FAILURES, RELIABLE } from './benign.js';
import { type ProcessFate, UNHARMED } from './fate.js';
import type { AdversaryRules, Caveats } from './rules.js';

const FORGES: ProcessFate = { status: 'byzantine', delivers: 'forged' };

/**
 * In round k, a Byzantine process sends each receiver nothing, a declared message, or any message
 * that it sends in round k of an execution in which it is correct.
 */
export function byzantineAdversary(model: Model): AdversaryRules {
  const { n, f } = model;
  return {
    validate: (execution) => executionFault(model, execution),
    sample: randomAttacks,
    fates: (status) => [status === 'byzantine' ? FORGES : UNHARMED],
    forgeable: (algorithm, process, round) =>
      declaredMessages({ algorithm, model }, process, round),
    ...(n >= 2 && n <= 3 * f && { impossibility: refuteOnHexagon }),
    defaults: { validity: 'unanimous', ignoresFaultyInputs: true },
    caveats: (addsMessages) =>
      f === 0 ? { search: [], proof: NO_FAILURES } : caveatsOf(addsMessages),
  };
}

function caveatsOf(addsMessages: boolean): Caveats {
  const search = [
    'In each round, a Byzantine process sends each receiver nothing, or any message that it ' +
      'sends to anyone in that round of an execution in which it is correct.',
    addsMessages
      ? 'It may also send the messages that the algorithm adds. No others were tried.'
      : 'The algorithm adds no messages of its own, so malformed messages were not tried.',
    'Signatures are not modelled.',
  ];
  return { search, proof: [...search, RELIABLE] };
}
