import type { Model } from '../../kernel/model/model.js';
import type { SetAgreementModel } from '../../kernel/set-agreement/model.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { wholeBoundRounds } from '../../model/failures/whole-bound.js';
import { type Diagnostic, diagnosticOf } from '../../support/input/diagnostic.js';
import { count } from '../../support/text/count.js';
import type { Requirement } from './requirement.js';

/* Whether a proof rules out as many rounds as the whole bound does. */

/** The parts of a requirement that decide how many rounds are enough. */
export type RoundsRequirement = Partial<
  Pick<Requirement, 'question' | 'isWholeBound' | 'allowsZeroRounds'>
>;

/** Returns the error for a chain or a proof with lemmas that is for too few rounds. */
export function fewRounds(model: Model, requirement: RoundsRequirement): Diagnostic | undefined {
  const { n, f, rounds } = model;
  if (requirement.question?.isByzantine && n <= 3 * f) {
    const message =
      `this file is about ${count(rounds, 'round')}, but no number of rounds is enough ` +
      `for n=${n}, f=${f}`;
    const remedy = 'with n ≤ 3f, the whole bound for Byzantine failures needs a proof with windows';
    return fewRoundsError(message, `${remedy}; ${waiver(rounds, requirement)}`);
  }

  const required = wholeBoundRounds(model);
  // Anyone can prove the bound for a size at which it rules out nothing.
  if (rounds === 0 && required === 0 && !requirement.allowsZeroRounds) {
    const message = `this file rules out only 0 rounds, which is trivial for n=${n}, f=${f}`;
    return fewRoundsError(message, 'if this is intended, add -r 0');
  }
  return fewerThan(required, model, requirement);
}

/** The same for a proof about k-set agreement, which has a bound of its own. */
export function fewRoundsOfSimplices(
  model: SetAgreementModel,
  requirement: RoundsRequirement,
): Diagnostic | undefined {
  return fewerThan(failuresOf(model).setAgreement.most(model), model, requirement);
}

function fewerThan(
  required: number,
  model: Pick<Model, 'n' | 'f' | 'rounds'>,
  requirement: RoundsRequirement,
): Diagnostic | undefined {
  if (model.rounds >= required) {
    return undefined;
  }
  const hint = `write the proof for rounds=${required}; ${waiver(model.rounds, requirement)}`;
  return fewRoundsError(`this file ${missingRoundsText(required, model)}`, hint);
}

/** Says how a model's rounds fall short of the required ones. The sentence has no subject. */
export function missingRoundsText(
  required: number,
  { n, f, rounds }: Pick<Model, 'n' | 'f' | 'rounds'>,
): string {
  return (
    `is about ${count(rounds, 'round')}, so it does not rule out ` +
    `${count(required, 'round')} for n=${n}, f=${f}`
  );
}

/** `verify` has no way to ask for less, so it points to `check`. */
export function waiver(rounds: number, { isWholeBound }: RoundsRequirement): string {
  const remedy = isWholeBound ? `use "sameview check -r ${rounds}"` : `add -r ${rounds}`;
  return `to accept less, ${remedy}`;
}

function fewRoundsError(message: string, hint: string): Diagnostic {
  return diagnosticOf('claim.few-rounds', undefined, message, hint);
}
