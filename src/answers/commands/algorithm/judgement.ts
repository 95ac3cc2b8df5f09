import { diagnosticOf } from '../../../input/diagnostic.js';
import { provableRounds } from '../../../lower-bound/chain/provable.js';
import { diagnose } from '../../../lower-bound/refute/diagnose.js';
import { refuteIsolated } from '../../../lower-bound/refute/isolate.js';
import type { Limits, SearchProgress } from '../../../lower-bound/refute/limits.js';
import { sourceOf } from '../../../lower-bound/refute/reference.js';
import type { Judgement } from '../../../lower-bound/refute/refutation.js';
import type { Request } from '../../../lower-bound/refute/refute.js';
import { count, groupedCount } from '../../../words/count.js';
import type { Context } from '../../context.js';
import { Interrupted } from '../../context.js';
import type { LimitOptions } from '../../options/algorithm.js';
import { refusedModel } from '../../options/model.js';
import { Refusal } from '../../refusal.js';
import { performIsolated } from './isolated.js';

/** Tries to refute an algorithm. @throws Refusal if there is no judgement on it */
export async function judge(
  context: Context,
  reference: string,
  request: Request,
  limits: LimitOptions,
): Promise<Judgement> {
  let begun: SearchProgress | undefined;
  const run = ({ progress, ...its }: Limits) =>
    refuteIsolated(reference, context.files.directory, request, {
      ...its,
      progress: (it) => {
        begun = it;
        progress?.(it);
      },
    });
  const { method } = request;
  const total = method?.kind === 'random' ? method.limit : undefined;
  const refutation = await performIsolated(context, reference, limits, run, total).catch(
    async (error: unknown) => {
      if (error instanceof Interrupted && begun) await context.note(soFar(begun));
      throw error;
    },
  );
  if (refutation.kind === 'no-model') {
    const { n, f, rounds = 0, failures = 'crash' } = request;
    throw refusedModel(refutation.fault, { n, f, rounds, failures });
  }
  const source = sourceOf(reference, context.files.directory);
  if (refutation.kind === 'too-slow') {
    const most = Math.max(0, provableRounds(refutation.model));
    const hint =
      most < refutation.model.rounds
        ? `-r ${most} stops it after ${count(most, 'round')}`
        : undefined;
    const diagnostic = diagnosticOf('bound.not-provable', undefined, refutation.because, hint);
    throw new Refusal(diagnostic, source);
  }
  if (refutation.kind === 'faulty') throw new Refusal(diagnose(refutation.fault), source);
  return refutation;
}

/** What is known when the search is interrupted. */
function soFar({ executions, states, isFound }: SearchProgress): string {
  const tried = states > 0 ? groupedCount(states, 'state') : groupedCount(executions, 'execution');
  return isFound
    ? `interrupted: a counterexample was found after ${tried}, but not made simpler yet.\n`
    : `interrupted: ${tried} tried, nothing found so far.\n`;
}
