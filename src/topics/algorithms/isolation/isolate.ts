import { platform } from '#platform';
import type { Execution } from '../../../kernel/model/execution.js';
import { type Model, modelFault } from '../../../kernel/model/model.js';
import { runToEnd } from '../../../support/work.js';
import type { Algorithm } from '../algorithm/algorithm.js';
import { bundledAlgorithm } from '../algorithm/bundled/bundled.js';
import type { Limits } from '../algorithm/limits.js';
import { modelOf } from '../algorithm/setting-model.js';
import { refutationJobs } from '../analyses/plan/follow-up.js';
import { withReading } from '../analyses/plan/reading.js';
import type { Refutation } from '../analyses/plan/refutation.js';
import type { Method, Request } from '../analyses/plan/request.js';
import type { Replay, ReplaySetting } from '../analyses/replay.js';
import { whyProofDoesNotApply } from '../analyses/stages/chain.js';
import type { ValenceRequest, ValenceResult } from '../analyses/valence/valence.js';
import { adversaryOf } from '../engine/adversary/adversaries.js';
import { mayBeIllFormed } from '../engine/adversary/byzantine/ill-formed.js';
import { jobSteps } from './job/run-job.js';
import { largestModel, type Task, type TaskResult } from './job/task.js';

/**
 * Runs `refute` on the algorithm that `reference` names, in a separate process. Any counterexample
 * is confirmed before it is returned.
 */
export async function refuteIsolated(
  reference: string,
  directory: string,
  request: Request,
  limits: Limits,
): Promise<Refutation> {
  const jobs = refutationJobs(request);
  let job = jobs.next();
  while (!job.done) {
    const task = { reference, directory, job: job.value };
    const perform = job.value.kind === 'refute' ? performIsolatedTask : followUp;
    job = jobs.next(await perform(task, limits));
  }
  return job.value;
}

/** Runs `replay` on the algorithm that `reference` names, in a separate process. */
export async function replayIsolated(
  reference: string,
  directory: string,
  { execution, ...run }: ReplaySetting & { readonly execution: Execution },
  limits: Limits,
): Promise<Replay> {
  const setting = { ...run, n: execution.inputs.length };
  const job = { kind: 'replay', execution, setting } as const;
  const result = (await performIsolatedTask({ reference, directory, job }, limits)) as Replay;
  if (result.kind !== 'replayed' || !mayBeIllFormed(result.model, execution)) return result;
  const used = withReading({ ...setting, coin: result.coin }, result.model);
  const check = { ...job, kind: 'ill-formed', setting: used } as const;
  const more = await followUp({ reference, directory, job: check }, limits);
  const illFormed = more.kind === 'forms' ? more.illFormed : [];
  return illFormed.length === 0 ? result : { ...result, illFormed };
}

/**
 * Runs a job that can only add a note to a result. It gets its own process, so that its executions
 * print nothing, and so that the result survives if one of them never ends.
 */
function followUp(task: Task, { progress: _, ...limits }: Limits): Promise<TaskResult> {
  return performIsolatedTask(task, { ...limits, log: () => undefined });
}

/** Runs `valence` on the algorithm that `reference` names, in a separate process. */
export async function valenceIsolated(
  reference: string,
  directory: string,
  request: ValenceRequest,
  limits: Limits,
): Promise<ValenceResult> {
  const job = { kind: 'valence', setting: request } as const;
  return (await performIsolatedTask({ reference, directory, job }, limits)) as ValenceResult;
}

/** Runs a task in isolation. */
export async function performIsolatedTask(
  task: Task,
  limits: Limits,
): Promise<Exclude<TaskResult, { kind: 'bug' }>> {
  const fault = modelFault(largestModel(task.job));
  if (fault) return { kind: 'no-model', fault };
  limits.signal?.throwIfAborted();
  const known = bundledAlgorithm(task.reference);
  if (known && !limits.rules && isSmall(known, task.job, limits))
    return runToEnd(jobSteps(known, task.job));
  const { python, rules, onFileAccess } = limits;
  const reportsFiles = onFileAccess !== undefined;
  const answer = await platform.performSupervised(
    { ...task, isBundled: known !== undefined, python, rules, reportsFiles },
    limits,
  );
  if (answer.kind === 'bug') throw new Error(answer.error);
  return answer;
}

/**
 * True if the job runs a bundled algorithm in a few small executions. That takes about as long as
 * starting a process, and stays far below the limits.
 */
function isSmall(algorithm: Algorithm, job: Task['job'], { timeout, memory }: Limits): boolean {
  const model = modelOf(algorithm, job.setting);
  if ('kind' in model) return true;
  if (model.n > 5 || model.rounds > 6 || timeout < 1000 || memory < 256) return false;
  if (job.kind === 'replay') return job.setting.trials === undefined;
  if (job.kind === 'valence') return isTiny(model);
  if (job.kind !== 'refute') return true;
  const { method, properties, smallest, agreement = 1 } = job.setting;
  if (isTiny(model) && isShort(method)) return true;
  return (
    !method && !properties && !smallest && agreement === 1 && !whyProofDoesNotApply('', model, 1)
  );
}

/** True if the model has at most a thousand distinct executions. */
function isTiny(model: Model): boolean {
  return (
    model.n <= 3 && (adversaryOf(model).canonical?.count() ?? Number.POSITIVE_INFINITY) <= 1000
  );
}

function isShort(method: Method | undefined): boolean {
  if (method?.kind === 'random') return method.limit !== undefined && method.limit <= 100;
  return method?.kind !== 'proof';
}
