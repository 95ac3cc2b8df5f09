import { getEventListeners } from 'node:events';
import { afterEach, expect, test, vi } from 'vitest';
import { performInWorker } from '../../../../../src/topics/algorithms/isolation/browser/run-in-worker.js';
import type { Task } from '../../../../../src/topics/algorithms/isolation/job/task.js';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('a web worker that crashes leaves no timer and no abort listener behind', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  vi.stubGlobal(
    'Worker',
    class {
      onerror = vi.fn();
      terminate = vi.fn();
      postMessage = () => this.onerror({ message: 'out of memory' });
    },
  );
  const task: Task = {
    reference: 'floodset',
    directory: '/',
    job: { kind: 'refute', setting: { n: 3, f: 1 } },
  };
  const { signal } = new AbortController();
  const result = await performInWorker(task, { timeout: 1000, memory: 64, signal });
  expect(result).toMatchObject({ fault: { code: 'algorithm.exited' } });
  expect(vi.getTimerCount()).toBe(0);
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});
