import { SimplicesChecker } from '../../../src/kernel/set-agreement/checker.js';
import type { SetAgreementModel } from '../../../src/kernel/set-agreement/model.js';
import type { Simplex, SimplicesVerdict } from '../../../src/kernel/set-agreement/verdict.js';
import { subdivision } from '../../../src/proof/set-agreement/subdivision.js';
import { runToEnd } from '../../../src/support/work.js';

/** The generator's simplices, all at once. */
export function simplicesOf(model: SetAgreementModel): readonly Simplex[] {
  return runToEnd(subdivision(model));
}

export function verdictOn(
  model: SetAgreementModel,
  simplices: readonly Simplex[],
): SimplicesVerdict {
  const checker = new SimplicesChecker(model);
  for (const simplex of simplices) checker.push(simplex);
  return checker.verdict();
}
