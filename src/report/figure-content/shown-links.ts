import type { Execution, Model } from '../../kernel/index.js';
import type { Excerpt, NumberedStep } from '../../similarity/chain/excerpt.js';
import { compare } from '../../similarity/link/comparison.js';
import { relationTo } from './chain-links.js';

/* Two options change the signs in a figure. The facts that a scenario records stay as they are. */

/** The highlighted process, if it is a witness for these two executions. */
export function highlightedWitness(
  model: Model,
  pair: readonly [Execution, Execution],
  highlight: number | undefined,
): number | undefined {
  if (highlight === undefined) return undefined;
  return compare(model, ...pair).witnesses.find((it) => it === highlight);
}

/**
 * Puts the highlighted process on the sign of each link for which it is a witness.
 * @param isGenerated whether sameview chose the excerpt's witnesses. Those of an author stay.
 */
export function withHighlightedWitness(
  excerpt: Excerpt,
  {
    highlight,
    isGenerated,
  }: { readonly highlight: number | undefined; readonly isGenerated?: boolean | undefined },
): Excerpt {
  const steps = excerpt.steps.map((step, i, all) => {
    if (i === 0 || (step.witness !== undefined && !isGenerated)) return step;
    const pair = [all[i - 1]!.execution, step.execution] as const;
    return { ...step, witness: highlightedWitness(excerpt.model, pair, highlight) ?? step.witness };
  });
  return { ...excerpt, steps };
}

/** A chain as its author claims it, in which a wrong step looks like a right one. */
export function asClaimed(excerpt: Excerpt): Excerpt {
  const steps = excerpt.steps.map((step, i, all): NumberedStep => {
    if (step.gap) return { ...step, gap: 'connected' };
    if (i === 0 || relationTo(excerpt, i).kind !== 'different') return step;
    const { witness = likeliestWitness(excerpt.model, all[i - 1]!.execution, step.execution) } =
      step;
    return { ...step, witness, isClaimed: true };
  });
  return { ...excerpt, steps, isSketch: excerpt.isSketch || steps.some((it) => it.gap) };
}

/** A bare ~ would stand out, so it names the correct process that is the last to notice. */
function likeliestWitness(model: Model, first: Execution, second: Execution): number {
  const correct = compare(model, first, second).comparisons.filter((it) => !it.faulty);
  const latest = correct.toSorted(
    (a, b) => (b.difference?.round ?? 0) - (a.difference?.round ?? 0),
  );
  return latest[0]?.process ?? 0;
}
