import type { SetAgreementModel } from '../../kernel/set-agreement/model.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { beyondBound } from '../../similarity/generate/provable.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';

/**
 * Explains why no simplices can prove that k-set agreement needs more rounds than this model has.
 * Returns undefined if such a proof exists. Requires k ≥ 2.
 */
export function notProvable(model: SetAgreementModel): Diagnostic | undefined {
  const proof = `proof for ${setAgreementModelText(model, ', ')}`;
  return beyondBound(failuresOf(model).setAgreement, model, proof, model.agreement + 1);
}

/** Formats a model line, such as `n=5 f=2 rounds=1 agreement=2`. Crashes are implied. */
export function setAgreementModelText(model: SetAgreementModel, separator = ' '): string {
  const { n, f, rounds, agreement, failures = 'crash' } = model;
  const sizes = [`n=${n}`, `f=${f}`, `rounds=${rounds}`, `agreement=${agreement}`];
  return (failures === 'crash' ? sizes : [...sizes, `failures=${failures}`]).join(separator);
}
