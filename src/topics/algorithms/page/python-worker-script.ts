import { AlgorithmFaultError } from '../algorithm/fault.js';
import {
  type AlgorithmInput,
  performTask,
  post,
  reportPrinted,
} from '../isolation/browser/algorithm-worker.js';
import { prepareInterpreters } from '../isolation/browser/pyodide.js';
import { type PythonPreparation, tellPage } from '../isolation/browser/python-assets.js';
import { withPython } from '../isolation/browser/with-python.js';
import type { TaskResult } from '../isolation/job/task.js';
import { servePythonQuestion } from './python-question.js';
import type { PythonRequest } from './python-runners.js';

/* The script of a worker that runs Python, for one task or one request from an explorer page. */

type PythonInput = PythonPreparation | AlgorithmInput | PythonRequest;

self.onmessage = async ({ data }: MessageEvent<PythonInput>) => {
  if ('prepare' in data) prepareInterpreters(data.prepare);
  else if ('task' in data) post({ kind: 'answer', answer: await resultOf(data) });
  else await servePythonQuestion(data);
};

async function resultOf(input: AlgorithmInput): Promise<TaskResult> {
  const { task, files, timeout, python } = input;
  const setup = { assets: python!, files, directory: task.directory, timeout };
  const observer = {
    print: reportPrinted,
    pause: () => post({ kind: 'paused' }),
    needed(seeds: readonly number[]): void {
      if (task.job.kind === 'refute') tellPage(setup.assets, { seeds });
    },
  };
  try {
    return await withPython(setup, observer, () => performTask(input));
  } catch (error) {
    if (error instanceof AlgorithmFaultError) return { kind: 'faulty', fault: error.fault };
    throw error;
  }
}
