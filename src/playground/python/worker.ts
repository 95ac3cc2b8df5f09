import type { RunnerRequest } from '../../explorer/algorithm/runner.js';
import {
  type AlgorithmInput,
  performTask,
  post,
} from '../../isolation/browser/algorithm-worker.js';
import { withPython } from '../../isolation/browser/with-python.js';
import type { TaskResult } from '../../isolation/job/task.js';
import { AlgorithmFaultError } from '../../refute/algorithm/fault.js';
import type { QuestionSetup } from './runners.js';
import { servePythonQuestion } from './serve-question.js';

/* The script of a worker that runs Python, for one task or one request from an explorer page. */

self.onmessage = async ({ data }: MessageEvent<AlgorithmInput | QuestionSetup>) => {
  if ('task' in data) return post({ kind: 'answer', answer: await resultOf(data) });
  const request = new Promise<RunnerRequest>((resolve) => {
    self.onmessage = (next) => resolve(next.data);
  });
  await servePythonQuestion(data.setup, request);
};

async function resultOf(input: AlgorithmInput): Promise<TaskResult> {
  const { task, files, timeout, python } = input;
  const setup = { assets: python!, files, directory: task.directory, timeout };
  const observer = {
    print: (text: string) => post({ kind: 'printed', text }),
    pause: () => post({ kind: 'paused' }),
  };
  try {
    return await withPython(setup, observer, () => performTask(input));
  } catch (error) {
    if (error instanceof AlgorithmFaultError) return { kind: 'faulty', fault: error.fault };
    throw error;
  }
}
