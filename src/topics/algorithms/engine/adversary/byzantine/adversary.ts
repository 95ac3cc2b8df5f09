import type { Model } from '../../../../../kernel/model/model.js';
import { type Forge, forgeOf, hasSignatures } from '../../../../../model/failures/adversary.js';
import { executionFault } from '../../../../../model/failures/execution-fault.js';
import { possibleFates } from '../../../../../model/failures/possible-fates.js';
import { NO_FAILURES, RELIABLE } from '../benign.js';
import type { AdversaryRules, Caveats } from '../rules.js';
import { refuteOnHexagon } from './hexagon.js';
import { randomAttacks } from './random-attacks.js';

/**
 * In each round, a Byzantine process sends each receiver nothing, a declared message, or one of
 * those that the model's `forge` selects.
 */
export function byzantineAdversary(model: Model): AdversaryRules {
  const { n, f } = model;
  return {
    validate: (execution) => executionFault(model, execution),
    sample: randomAttacks,
    fates: possibleFates(model),
    forging: {
      forge: forgeOf(model),
      isSigned: hasSignatures(model),
    },
    ...(n >= 2 && n <= 3 * f && !hasSignatures(model) && { impossibility: refuteOnHexagon }),
    defaults: { validity: 'unanimous', ignoresFaultyInputs: true },
    caveats: (addsMessages) =>
      f === 0 ? { search: [], proof: NO_FAILURES, brief: [] } : caveatsOf(model, addsMessages),
  };
}

const WELL_FORMED =
  'A message is well-formed if some correct process can send it in that round, or if it mixes ' +
  'such messages field by field, with the same lengths. So a Byzantine process may tell each ' +
  'receiver something different, send when it should be silent, or name another process inside ' +
  'a message. The receiver still knows who really sent it.';

const MESSAGES: Readonly<Record<Forge, readonly string[]>> = {
  own: [
    'A Byzantine process only sends what it would send in that round if it were correct. So it ' +
      'may tell each receiver something different, but it never sends when it should be silent, ' +
      'and never names another process in its place.',
  ],
  'well-formed': [WELL_FORMED],
  malformed: [
    WELL_FORMED,
    "A damaged message is another round's, or has one of these in any place: a number out of " +
      'range, a missing field, a wrong type or a wrong length.',
  ],
};

const SIGNATURES =
  'Signatures limit these messages: Byzantine processes share their keys, but they can only use ' +
  "a correct process's signature by copying it unchanged from any message sent so far, even in " +
  'the current round.';

const BRIEF_WELL_FORMED =
  'A well-formed message is one that a correct process could send, or a mixture of such messages.';

const BRIEF: Readonly<Record<Forge, string>> = {
  own: 'A Byzantine process only sends what it would send in that round if it were correct.',
  'well-formed': BRIEF_WELL_FORMED,
  malformed: BRIEF_WELL_FORMED,
};

const BRIEF_SIGNATURES = "A correct process's signature can be copied, but not forged.";

const OLD_MESSAGES = 'Messages from earlier rounds count as well-formed too.';

function caveatsOf(model: Model, addsMessages: boolean): Caveats {
  const declared = addsMessages ? ['The messages that the algorithm declares are included.'] : [];
  const search = [
    ...MESSAGES[forgeOf(model)],
    ...declared,
    ...(hasSignatures(model) && forgeOf(model) !== 'own' ? [OLD_MESSAGES] : []),
    ...(hasSignatures(model) ? [SIGNATURES] : []),
  ];
  const brief = [
    BRIEF[forgeOf(model)],
    ...declared,
    ...(hasSignatures(model) ? [BRIEF_SIGNATURES] : []),
  ];
  return { search, proof: [...search, RELIABLE], brief };
}
