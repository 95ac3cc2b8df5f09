import type { Model } from '../../../../kernel/model/model.js';
import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import { count } from '../../../../support/text/count.js';
import { benignAdversary, NEVER_CORRUPTED, RELIABLE } from './benign.js';
import type { AdversaryRules } from './rules.js';

/** Faulty processes crash or have omissions. The failure kind says whether they miss messages. */
export function omissionAdversary(model: Model): AdversaryRules {
  const { omits } = failuresOf(model);
  return benignAdversary(model, [
    'In this model, a faulty process may crash, even partway through sending, or fail to ' +
      `${omits.join(' or ')} any message.`,
    RELIABLE,
  ]);
}

/** No process fails. The failure kind says how many messages the network may lose per round. */
export function messageLossAdversary(model: Model): AdversaryRules {
  return benignAdversary(model, [
    `In this model, the network may lose up to ${count(model.f, 'message')} per round.`,
    `Processes never crash. ${NEVER_CORRUPTED}`,
  ]);
}
