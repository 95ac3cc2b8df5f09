import type { Limits } from '../../refute/algorithm/limits.js';
import type { CurrentCall } from '../../refute/runtime/recorder.js';
import { performConfirmed } from '../job/confirm.js';
import { stopped, type Task, type TaskResult } from '../job/task.js';
import { isPython } from '../load/modules.js';
import { timeLimit } from '../stopwatch.js';
import type { AlgorithmInput, AlgorithmMessage } from './algorithm-worker.js';
import { place } from './place.js';

/** A page has no processes, so one worker runs the task and others confirm its result. */
export async function performInWorker(task: Task, limits: Limits): Promise<TaskResult> {
  return performConfirmed(task, limits, performInThread);
}

const LOOK_EVERY_MS = 50;

/** Runs a task in a new worker, which reloads the module, and then terminates the worker. */
async function performInThread(task: Task, limits: Limits): Promise<TaskResult> {
  // A page opened from a file may not load its own script URL here.
  const address = URL.createObjectURL(new Blob([place.script]));
  const python = isPython(task.reference) ? place.python : undefined;
  const worker = python ? new Worker(python.worker, { type: 'module' }) : new Worker(address);
  try {
    return await answerOf(worker, task, limits);
  } finally {
    worker.terminate();
    URL.revokeObjectURL(address);
  }
}

/** The first result wins. Until then, the algorithm's time limit applies. */
function answerOf(worker: Worker, task: Task, limits: Limits): Promise<TaskResult> {
  const { timeout, log, progress, signal } = limits;
  let last: CurrentCall | undefined;
  // A replay repeats its execution to check it, which would repeat what the algorithm prints.
  let isRepetition = false;
  // Our own start-up time does not count towards the limit.
  let isLate: (() => boolean) | undefined;
  return new Promise((resolve, reject) => {
    const timer = setInterval(() => {
      if (isLate?.()) resolve(stopped('algorithm.time', last ?? {}));
    }, LOOK_EVERY_MS);
    signal?.addEventListener('abort', () => reject(signal.reason));
    worker.onerror = ({ message }) => resolve(stopped('algorithm.exited', last ?? {}, message));
    worker.onmessage = ({ data }: MessageEvent<AlgorithmMessage>) => {
      isLate = data.kind === 'paused' ? undefined : timeLimit(timeout);
      if (data.kind === 'printed' && !isRepetition) log?.(data.text);
      else if (data.kind === 'begun') {
        last = data.current;
        isRepetition = task.job.kind === 'replay' && data.begun.executions > 1;
        progress?.(data.begun);
      } else if (data.kind === 'answer') {
        clearInterval(timer);
        resolve(data.answer);
      }
    };
    const input: AlgorithmInput = { task, files: place.files, timeout, python: place.python };
    worker.postMessage(input);
  });
}
