import type { Failures, Model } from '../../kernel/model/model.js';
import { failuresName } from '../../model/failures/adversary.js';
import type { Bound } from '../../model/failures/failure-kind.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import { describeModel, withRounds } from '../../model/variant.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { count } from '../../support/text/count.js';

/**
 * The maximum number of rounds for which the theorem holds, or a negative number if it never does
 * (docs/theory.md).
 */
export function provableRounds(model: Model): number {
  return failuresOf(model).consensus.most(model);
}

/** Explains why the model has no chain from α^0 to α^n. Returns undefined if it has one. */
export function notProvable(given: Model): Diagnostic | undefined {
  const model = withRounds(given);
  const words = describeModel({ ...model, failures: failuresName(model) as Failures });
  return beyondBound(failuresOf(model).consensus, model, `chain for ${words}`, 2);
}

/**
 * Explains why no `proof` exists. The task needs communication only from `minProcesses` processes
 * up.
 */
export function beyondBound<M extends Model>(
  bound: Bound<M>,
  model: M,
  proof: string,
  minProcesses: number,
): Diagnostic | undefined {
  const { n, f, rounds } = model;
  const maxRounds = bound.most(model);
  if (rounds <= maxRounds) return undefined;
  const message = `there is no ${proof}: ${bound.reason(model)}`;
  const hint =
    maxRounds < 0
      ? `use at least ${minProcesses} processes`
      : `for n=${n} and f=${f}, use at most ${count(maxRounds, 'round')}`;
  return { code: 'bound.not-provable', at: undefined, message, hint };
}

/** Explains why a strategy cannot build a chain that exists. Returns undefined if it can. */
export function whyNotBuildable(
  strategy: 'textbook' | 'short',
  model: Model,
): Diagnostic | undefined {
  const kind = failuresOf(model);
  const message = kind.unbuilt(strategy, model);
  if (message === undefined) return undefined;
  const hint =
    kind.unbuilt('textbook', model) === undefined
      ? 'use the textbook or shortest strategy'
      : 'use the shortest strategy to search for a chain';
  return { code: 'chain.strategy', at: undefined, message, hint };
}

/**
 * Says that no chain at all proves the bound in a model, and why, in a sentence without its full
 * stop. Returns undefined if one does, or if that depends on the model's problem.
 */
export function whyNoProof(model: Model): string | undefined {
  const { f, rounds, problem } = model;
  const start = `no chain can prove the bound for ${describeModel(model)}, because`;
  if (!problem || isPlainConsensus(problem))
    return rounds > provableRounds(model)
      ? `${start} ${failuresOf(model).consensus.reason(model)}`
      : undefined;
  return rounds > f && !problem.deadline && failuresOf(model).omits.length === 0
    ? `${start} all surviving processes know the same inputs after f+1 = ${count(f + 1, 'round')}`
    : undefined;
}
