import { nondeterminism } from '../../algorithm/fault.js';
import type { Limits } from '../../algorithm/limits.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { settingOf } from '../../algorithm/setting.js';
import { withReading } from '../../analyses/plan/reading.js';
import type { Refuted } from '../../analyses/plan/refutation.js';
import { isPython } from '../load/modules.js';
import type { Task, TaskResult } from './task.js';

/**
 * Runs a task, then reruns each counterexample that it shows. If a process decides differently, the
 * algorithm depends on more than its view, which is a fault rather than a refutation.
 * @param perform runs a task in a new thread, which reloads the module
 */
export async function performConfirmed(
  task: Task,
  limits: Limits,
  perform: (task: Task, limits: Limits) => Promise<TaskResult>,
): Promise<TaskResult> {
  const answer = await perform(task, limits);
  if (task.isBundled || isRepeatable(task, answer)) return answer;
  const executions = answer.kind === 'refuted' ? answer.runs : 0;
  const plan = { current: { kind: 'confirm' }, passed: [] } as const;
  const progress = { executions, states: 0, unit: 'executions', isFound: true, plan } as const;
  const quiet = { ...limits, progress: () => limits.progress?.(progress), log: () => undefined };
  for (const { outcomes, ...judged } of claimsIn(answer))
    for (const outcome of outcomes) {
      const { execution } = outcome;
      const setting = withReading(settingOf(task.job.setting, judged), judged.model);
      const rerun = await perform({ ...task, job: { kind: 'replay', execution, setting } }, quiet);
      if (rerun.kind !== 'replayed') return rerun;
      const fault = nondeterminism(outcome, { ...rerun.outcome, execution });
      if (fault) return { kind: 'faulty', fault };
    }
  return answer;
}

/**
 * Whether a counterexample needs no confirmation in a new thread. It has already been run with a
 * separate instance of the code for each process, which is enough if Python's driver has found
 * nothing in the source that it cannot watch. In JavaScript, the code that runs on loading is not
 * inspected, so a confirmation is always needed.
 */
function isRepeatable({ reference }: Task, answer: TaskResult): boolean {
  if (!isPython(reference) || answer.kind !== 'refuted') return false;
  const { unknown, unchecked } = answer.sideEffects ?? {};
  return unknown === undefined && unchecked === undefined;
}

/** The outcomes that a result shows, and everything needed to run them again. */
interface ClaimedOutcomes extends Pick<Refuted, 'model' | 'coin' | 'hashSeed'> {
  readonly outcomes: readonly Outcome[];
}

function claimsIn(answer: TaskResult): readonly ClaimedOutcomes[] {
  if (answer.kind === 'valences' && answer.proof) {
    const { counterexample, similar } = answer.proof;
    return [{ ...answer, outcomes: [counterexample, similar ?? []].flat() }];
  }
  if (answer.kind !== 'refuted') return [];
  const sizes = typeof answer.smallest === 'string' ? [answer] : [answer, answer.smallest];
  return sizes.map((it) => ({
    ...it,
    outcomes: [it.shrunk.counterexample],
  }));
}
