import { generatedChainSubject } from '../../../explorer/subject/generated-chain.js';
import type { PageSubject } from '../../../explorer/subject/subject.js';
import type { Refuted } from '../../../lower-bound/refute/refutation.js';
import type { Context } from '../../context.js';
import { assertBuilt } from '../../options/chain.js';
import { logOptionIn } from '../../options/log.js';
import type { OrLying } from '../../options/model.js';
import { type ModelOptions, modelOf, withoutLying } from '../../options/model.js';
import { usageError } from '../../refusal.js';
import { judge } from '../algorithm/judgement.js';
import { windowsSubject } from '../lying.js';
import type { SubjectOptions } from './options.js';

/** A generated chain, and what an algorithm decides along it. @throws Refusal */
export async function generatedSubject(
  context: Context,
  given: OrLying<SubjectOptions>,
): Promise<PageSubject> {
  const options = withoutLying(given);
  if (options === undefined) return windowsSubject(given);
  const { processes, faulty, strategy = 'textbook', algorithm, crash } = options;
  if (processes === undefined || faulty === undefined)
    throw usageError(
      'nothing to explore: give -n and -f, or a file',
      'as in "sameview explore -n 5 -f 3 -o proof.html"',
    );
  const ofRun = logOptionIn(options) ?? (crash === undefined ? undefined : '--crash');
  if (ofRun !== undefined) throw usageError(`${ofRun} is for a file with a run`);
  const size = { ...options, processes, faulty };
  if (algorithm !== undefined) {
    const refuted = await refutedAlong(context, algorithm, size);
    return generatedChainSubject(refuted.model, strategy, refuted);
  }
  const model = modelOf(size);
  assertBuilt(strategy, model);
  return generatedChainSubject(model, strategy, undefined);
}

/** The number of executions along the chain in which the algorithm runs. */
const SAMPLES = 160;

async function refutedAlong(
  context: Context,
  algorithm: string,
  options: SubjectOptions & ModelOptions,
): Promise<Refuted> {
  const { processes: n, faulty: f, rounds, failures, values, strategy = 'textbook' } = options;
  if (values !== undefined)
    throw usageError('--values is not for --algorithm: it proposes 0 and 1');
  if (strategy !== 'textbook')
    throw usageError('--strategy is not for --algorithm: it runs along the textbook chain');
  const method = { kind: 'proof', samples: SAMPLES } as const;
  const request = { n, f, rounds, failures, method, shrinkLimit: 1000, smallest: false };
  const judgement = await judge(context, algorithm, request, options);
  if (judgement.kind !== 'refuted') throw new Error('the chain did not refute an algorithm');
  return judgement;
}
