import type { Limits } from '../../refute/algorithm/limits.js';
import type { CurrentCall } from '../../refute/runtime/recorder.js';
import { performConfirmed } from '../job/confirm.js';
import { stoppedFault, type Task, type TaskResult } from '../job/task.js';
import { isPython } from '../load/modules.js';
import { timeLimit } from '../stopwatch.js';
import type { AlgorithmInput, AlgorithmMessage } from './algorithm-worker.js';
import { workerContext } from './worker-context.js';

/** A page has no processes, so one worker runs the task and others confirm its result. */
export async function performInWorker(task: Task, limits: Limits): Promise<TaskResult> {
  return performConfirmed(task, limits, performInThread);
}

const POLL_INTERVAL_MS = 50;

/** Runs a task in a new worker, which reloads the module, and then terminates the worker. */
async function performInThread(task: Task, limits: Limits): Promise<TaskResult> {
  // A page opened from a file may not load its own script URL here.
  const url = URL.createObjectURL(new Blob([workerContext.script]));
  const python = isPython(task.reference) ? workerContext.python : undefined;
  const worker = python ? new Worker(python.worker, { type: 'module' }) : new Worker(url);
  try {
    return await awaitResult(worker, task, limits);
  } finally {
    worker.terminate();
    URL.revokeObjectURL(url);
  }
}

/** The first result wins. Until then, the algorithm's time limit applies. */
function awaitResult(worker: Worker, task: Task, limits: Limits): Promise<TaskResult> {
  const { timeout, log, progress, signal } = limits;
  let last: CurrentCall | undefined;
  // A replay repeats its execution to check it, which would repeat what the algorithm prints.
  let isRerun = false;
  // Our own start-up time does not count towards the limit.
  let hasTimedOut: (() => boolean) | undefined;
  let timer: ReturnType<typeof setInterval>;
  let onAbort: () => void;
  return new Promise<TaskResult>((resolve, reject) => {
    timer = setInterval(() => {
      if (hasTimedOut?.()) resolve(stoppedFault('algorithm.time', last ?? {}));
    }, POLL_INTERVAL_MS);
    onAbort = () => reject(signal?.reason);
    signal?.addEventListener('abort', onAbort);
    worker.onerror = ({ message }) =>
      resolve(stoppedFault('algorithm.exited', last ?? {}, message));
    worker.onmessage = ({ data }: MessageEvent<AlgorithmMessage>) => {
      hasTimedOut = data.kind === 'paused' ? undefined : timeLimit(timeout);
      if (data.kind === 'printed' && !isRerun) log?.(data.text);
      else if (data.kind === 'progress') {
        last = data.current;
        isRerun = task.job.kind === 'replay' && data.searched.executions > 1;
        progress?.(data.searched);
      } else if (data.kind === 'answer') resolve(data.answer);
    };
    const input: AlgorithmInput = {
      task,
      files: workerContext.files,
      timeout,
      python: workerContext.python,
    };
    worker.postMessage(input);
  }).finally(() => {
    clearInterval(timer);
    signal?.removeEventListener('abort', onAbort);
  });
}
