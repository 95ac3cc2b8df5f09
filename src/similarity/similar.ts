import type { Execution } from '../kernel/model/execution.js';
import type { Model } from '../kernel/model/model.js';
import { faultyIn } from '../model/failures/omissions.js';
import { viewOf } from '../model/view.js';

/*
 *   α ~p β   if p is correct in both executions, and α|p = β|p. Then p is a witness of this link.
 *   α ~ β    if α ~p β for some p.
 *   α ≈ β    if a chain of links leads from α to β. `connect/connector.ts` decides this.
 *
 * A process decides from its view, so a witness decides the same value in α and β. By agreement, so
 * does every correct process, and the decision therefore never changes along a chain.
 *
 * This file is the definition. Verdicts come from the kernel, which finds the same witnesses
 * without building any view, and a test compares the two.
 */

/**
 * Whether α ~p β, by the textbook's definition. Uniform agreement and deadlines allow more
 * witnesses, which only `similarity` finds.
 * @throws RangeError if an execution is not one of the model's
 */
export function isSimilarFor(model: Model, alpha: Execution, beta: Execution, p: number): boolean {
  const isCorrectIn = (it: Execution): boolean => p in it.inputs && !faultyIn(it).has(p);
  const viewIn = (it: Execution): string => JSON.stringify(viewOf(model, it, p));
  return isCorrectIn(alpha) && isCorrectIn(beta) && viewIn(alpha) === viewIn(beta);
}
