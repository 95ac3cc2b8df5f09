import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { beforeAll, vi } from 'vitest';
import { platform } from '#platform';
import type { Limits } from '../../../../src/topics/algorithms/algorithm/limits.js';
import { Recorder } from '../../../../src/topics/algorithms/engine/runtime/recorder.js';
import { DEFAULT_OPTIONS } from '../../../../src/topics/algorithms/isolation/external/options.js';
import { runJob } from '../../../../src/topics/algorithms/isolation/job/run-job.js';
import {
  largestModel,
  type Task,
  type TaskResult,
} from '../../../../src/topics/algorithms/isolation/job/task.js';
import { loadTask } from '../../../../src/topics/algorithms/isolation/load/load-task.js';
import { readReference } from '../../../../src/topics/algorithms/isolation/load/reference.js';

/**
 * Makes the commands in a file's tests search in the test's own process. Starting a process and its
 * threads takes longer than a small search, and a table of verdicts does not need them. Use this
 * only for algorithms that neither print, nor exit, nor change anything outside their module.
 */
export function searchInTestProcess(): void {
  beforeAll(() => {
    const { performSupervised } = platform;
    const spy = vi
      .spyOn(platform, 'performSupervised')
      .mockImplementation((task, limits) =>
        setsLimits(limits) || isRewritten(task) ? performSupervised(task, limits) : perform(task),
      );
    return () => spy.mockRestore();
  });
}

/** Only another process can enforce a limit. */
function setsLimits({ timeout, memory }: Limits): boolean {
  return timeout !== DEFAULT_OPTIONS.timeout || memory !== DEFAULT_OPTIONS.memory;
}

const importedSources = new Map<string, string>();

/** Node imports a JavaScript file only once, so this process would not see its new contents. */
function isRewritten({ reference, directory }: Task): boolean {
  const file = resolve(directory, readReference(reference, directory).path);
  if (!/\.[cm]?js$/.test(file) || !existsSync(file)) return false;
  const source = readFileSync(file, 'utf8');
  if (!importedSources.has(file)) importedSources.set(file, source);
  return importedSources.get(file) !== source;
}

async function perform(task: Task): Promise<TaskResult> {
  const { job, python } = task;
  const size = { n: job.setting.n, f: job.setting.f };
  const options = { ...DEFAULT_OPTIONS, size, python, isSearch: job.kind !== 'replay' };
  const loaded = await loadTask(task, new Map(), options);
  // A result must still be able to cross to another process.
  return structuredClone(runJob(loaded, job, Recorder.sized(largestModel(job)), () => undefined));
}
