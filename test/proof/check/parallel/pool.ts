import {
  type CheckPool,
  type CheckTask,
  TaskRunner,
} from '../../../../src/proof/check/parallel/task.js';

/** A pool without threads. Tasks and results are cloned, as they are between threads. */
export function localPool(size = 2): CheckPool & { readonly results: unknown[] } {
  const runner = new TaskRunner();
  const results: unknown[] = [];
  return {
    size,
    results,
    async run<Task extends CheckTask>(task: Task) {
      const result = structuredClone(runner.run(structuredClone(task)));
      results.push(result);
      return result;
    },
    close: async () => undefined,
  };
}
