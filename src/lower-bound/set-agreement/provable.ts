import type { Diagnostic } from '../../input/diagnostic.js';
import type { SetAgreementModel } from '../../kernel/set-agreement/model.js';
import { beyondBound } from '../chain/provable.js';
import { failuresOf } from '../failures/failure-kinds.js';

/**
 * Why there are no simplices that prove that k-set agreement takes more than this model's rounds;
 * undefined where there are. For 2 ≤ k.
 */
export function notProvable(model: SetAgreementModel): Diagnostic | undefined {
  const proof = `proof for ${setAgreementModelText(model, ', ')}`;
  return beyondBound(failuresOf(model).setAgreement, model, proof, model.agreement + 1);
}

/** A model as in a file: `n=5 f=2 rounds=1 agreement=2`, and `failures` if not crashes. */
export function setAgreementModelText(model: SetAgreementModel, separator = ' '): string {
  const { n, f, rounds, agreement, failures = 'crash' } = model;
  const sizes = [`n=${n}`, `f=${f}`, `rounds=${rounds}`, `agreement=${agreement}`];
  return (failures === 'crash' ? sizes : [...sizes, `failures=${failures}`]).join(separator);
}
