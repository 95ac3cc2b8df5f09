import { once } from '../../../../support/collections/lazy.js';
import type { Limits } from '../../algorithm/limits.js';
import type { CurrentCall } from '../../engine/runtime/recorder.js';
import { performConfirmed } from '../job/confirm.js';
import { stoppedFault, type Task, type TaskResult } from '../job/task.js';
import { isPython } from '../load/modules.js';
import type { AlgorithmInput, AlgorithmReport } from './algorithm-worker.js';
import { type PythonAssets, type PythonPreparation, pythonWorker } from './python-assets.js';
import { WorkerSupervisor } from './supervisor.js';
import { workerContext } from './worker-context.js';

/** A page has no processes, so one worker runs the task and others confirm its result. */
export async function performInWorker(task: Task, limits: Limits): Promise<TaskResult> {
  return performConfirmed(task, limits, performInThread);
}

/** A page opened from a file may not load its own script URL here. */
const scriptUrl = once(() => URL.createObjectURL(new Blob([workerContext.script])));

const SUPERVISORS = {
  script: new WorkerSupervisor(() => new Worker(scriptUrl())),
  python: new WorkerSupervisor(() => pythonWorker(workerContext.python!)),
};

/** Starts interpreters for the next task in Python. */
export function preparePython(python: PythonAssets): void {
  workerContext.python = python;
  SUPERVISORS.python.prepare({ prepare: python } satisfies PythonPreparation);
}

/** Runs a task in a new worker, which reloads the module, and then terminates the worker. */
async function performInThread(task: Task, limits: Limits): Promise<TaskResult> {
  const { timeout, log, progress, signal } = limits;
  const python = isPython(task.reference) ? workerContext.python : undefined;
  const supervisor = SUPERVISORS[python ? 'python' : 'script'];
  let last: CurrentCall | undefined;
  // A replay repeats its execution to check it, which would repeat what the algorithm prints.
  let isRerun = false;
  const onReport = (report: AlgorithmReport): void => {
    if ('printed' in report) {
      if (!isRerun) log?.(report.printed);
      return;
    }
    last = report.current;
    isRerun = task.job.kind === 'replay' && report.searched.executions > 1;
    progress?.(report.searched);
  };
  let onAbort = (): void => undefined;
  const aborted = new Promise<never>((_, reject) => {
    onAbort = () => reject(signal?.reason);
  });
  signal?.addEventListener('abort', onAbort);
  supervisor.begin();
  // A counterexample is run once more, to confirm it or to draw it.
  if (python && task.job.kind === 'refute') preparePython({ ...python, seeds: [0] });
  const input: AlgorithmInput = { task, files: workerContext.files, timeout, python };
  try {
    const asked = supervisor.ask<AlgorithmReport, TaskResult>(input, { onReport, timeout });
    const end = await Promise.race([asked, aborted]);
    if (end.kind === 'answer') return end.answer;
    return end.kind === 'timeout'
      ? stoppedFault('algorithm.time', last ?? {})
      : stoppedFault('algorithm.exited', last ?? {}, end.message);
  } finally {
    supervisor.stop();
    signal?.removeEventListener('abort', onAbort);
  }
}
