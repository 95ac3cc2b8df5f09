import { quotedExecution } from '../../../../model/notation/notation.js';
import { once } from '../../../../support/collections/lazy.js';
import type { Work } from '../../../../support/work.js';
import type { Assumption } from '../../algorithm/assumption.js';
import type { Outcome } from '../../algorithm/outcome.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { differenceInOutcome } from './transcript.js';

/**
 * Reruns these outcomes in each variant of the program, such as Python with another hash seed. If a
 * variant behaves differently, it returns the assumption that the verdict then needs.
 */
export function* assumptionsFromVariants(
  simulator: Simulator,
  outcomesOf: () => readonly Outcome[],
): Work<readonly Assumption[]> {
  const outcomes = once(outcomesOf);
  for (const { algorithm, name, assumption } of simulator.plain?.variants?.() ?? []) {
    const variant = simulator.of(algorithm);
    for (const outcome of outcomes()) {
      const trial = variant.observe(outcome.execution);
      const difference = differenceInOutcome(trial, { ...outcome, kind: 'ran' });
      yield 0;
      if (!difference) continue;
      const { process, plain, searched, execution } = difference;
      const detail =
        `In execution ${quotedExecution(execution)}, p${process} ${searched}, ` +
        `but with ${name} it ${plain}`;
      return [{ ...assumption, detail }];
    }
  }
  return [];
}
