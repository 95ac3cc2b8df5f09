import { quotedExecution } from '../../../../model/notation/notation.js';
import { once } from '../../../../support/collections/lazy.js';
import type { Work } from '../../../../support/work.js';
import type { Assumption } from '../../algorithm/assumption.js';
import type { PlainDifference } from '../../algorithm/fault.js';
import type { Outcome } from '../../algorithm/outcome.js';
import type { Counterexample } from '../../algorithm/property.js';
import type { ProgramVariant } from '../runtime/plain-program.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { differenceInOutcome } from './transcript.js';

/** What the variants of a program, such as Python with other hash seeds, have shown. */
export interface VariantFindings {
  /** What the verdict has to assume, because a variant behaves differently. */
  readonly assumptions: readonly Assumption[];
  /** A run of a variant that violates a property. A user's own run could be just that one. */
  readonly violation?: { readonly counterexample: Counterexample; readonly hashSeed: number };
}

/**
 * Reruns these outcomes in each variant of the program.
 * @param violationIn checks an outcome that differs. Without it, the first difference is enough
 */
export function* rerunInVariants(
  simulator: Simulator,
  outcomesOf: () => readonly Outcome[],
  violationIn?: (outcome: Outcome) => Counterexample | undefined,
): Work<VariantFindings> {
  const outcomes = once(outcomesOf);
  let assumptions: readonly Assumption[] = [];
  for (const variant of simulator.plain?.variants?.() ?? []) {
    const runner = simulator.of(variant.algorithm);
    for (const outcome of outcomes()) {
      const trial = runner.observe(outcome.execution);
      const difference = differenceInOutcome(trial, { ...outcome, kind: 'ran' });
      yield 0;
      if (!difference) continue;

      assumptions = [assumptions[0] ?? assumptionFor(variant, difference)];
      if (violationIn === undefined) return { assumptions };

      const { hashSeed } = variant;
      const counterexample = trial.kind === 'ran' && violationIn(trial);
      if (counterexample) return { assumptions, violation: { counterexample, hashSeed } };
    }
  }
  return { assumptions };
}

function assumptionFor(
  { name, assumption }: ProgramVariant,
  { process, plain, searched, execution }: PlainDifference,
): Assumption {
  const detail =
    `In execution ${quotedExecution(execution)}, p${process} ${searched}, ` +
    `but with ${name} it ${plain}`;
  return { ...assumption, detail };
}
