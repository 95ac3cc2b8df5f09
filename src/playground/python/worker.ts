import { type AlgorithmInput, performTask, say } from '../../isolation/browser/algorithm-worker.js';
import { withPython } from '../../isolation/browser/with-python.js';
import type { TaskResult } from '../../isolation/job/task.js';
import { NoAnswer } from '../../refute/algorithm/fault.js';

/* The script for the workers that run Python. Each handles a single request. */

self.onmessage = async ({ data }: MessageEvent<AlgorithmInput>) => {
  say({ kind: 'answer', answer: await resultOf(data) });
};

async function resultOf(input: AlgorithmInput): Promise<TaskResult> {
  const { task, files, timeout, python } = input;
  const setup = { assets: python!, files, directory: task.directory, timeout };
  const observer = {
    print: (text: string) => say({ kind: 'printed', text }),
    pause: () => say({ kind: 'paused' }),
  };
  try {
    return await withPython(setup, observer, () => performTask(input));
  } catch (error) {
    if (error instanceof NoAnswer) return { kind: 'faulty', fault: error.fault };
    throw error;
  }
}
