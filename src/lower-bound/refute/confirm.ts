import { isDeepStrictEqual } from 'node:util';
import type { Model } from '../../kernel/model/model.js';
import type { AlgorithmFault } from './fault.js';
import type { Limits } from './limits.js';
import type { Outcome } from './outcome.js';
import { describeDecision } from './outcome.js';
import type { Refuted } from './refutation.js';
import type { Task, TaskResult } from './task.js';

/**
 * Does a task, and runs each counterexample that it finds again. If a process then decides
 * otherwise, its decisions do not depend on its view alone: the algorithm is faulty, not refuted.
 * @param perform does a task in a new thread, which loads the module anew
 */
export async function performConfirmed(
  task: Task,
  limits: Limits,
  perform: (task: Task, limits: Limits) => Promise<TaskResult>,
): Promise<TaskResult> {
  const answer = await perform(task, limits);
  if (answer.kind !== 'refuted' || task.isBundled) return answer;
  const begun = { executions: answer.runs, states: 0, unit: 'executions', isFound: true } as const;
  const quiet = { ...limits, progress: () => limits.progress?.(begun), log: () => undefined };
  for (const { model, outcome, coin } of counterexamplesOf(answer)) {
    const setting = { ...model, coin };
    const job = { kind: 'replay', execution: outcome.execution, setting } as const;
    const difference = differenceOf(outcome, await perform({ ...task, job }, quiet));
    if (difference) return difference;
  }
  return answer;
}

interface Claim {
  readonly model: Model;
  readonly outcome: Outcome;
  readonly coin: number | undefined;
}

/** As found, and made smaller where that is another one; those with fewer processes, too. */
function counterexamplesOf({
  model,
  counterexample,
  shrunk,
  smallest,
  coin,
}: Refuted): readonly Claim[] {
  const isSame = isDeepStrictEqual(counterexample.execution, shrunk.counterexample.execution);
  const outcomes = isSame ? [counterexample] : [counterexample, shrunk.counterexample];
  const own = outcomes.map((outcome) => ({ model, outcome, coin }));
  return typeof smallest === 'string' ? own : [...own, ...counterexamplesOf(smallest)];
}

/** What to answer instead, if the replay did not go as claimed. */
function differenceOf(
  { execution, decisions }: Outcome,
  replay: TaskResult,
): TaskResult | undefined {
  if (replay.kind !== 'replayed') return replay;
  const [before, now] = [decisions, replay.outcome.decisions].map((its) =>
    execution.inputs.map((_, p) => describeDecision(its[p])),
  ) as [string[], string[]];
  const process = before.findIndex((decision, p) => decision !== now[p]);
  if (process < 0) return undefined;
  const fault: AlgorithmFault = {
    code: 'algorithm.not-deterministic',
    execution,
    other: execution,
    process,
    decisions: [before[process]!, now[process]!],
  };
  return { kind: 'faulty', fault };
}
