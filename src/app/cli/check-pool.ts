import { createRequire } from 'node:module';
import { availableParallelism } from 'node:os';
import { Worker, type WorkerOptions } from 'node:worker_threads';
import {
  type CheckPool,
  type CheckTask,
  type CheckTaskResult,
  TaskRunner,
} from '../../proof/check/parallel/task.js';

/** Each thread needs its own heap, and one reader cannot keep more of them busy. */
const MAX_DEFAULT_JOBS = 8;

const WORKER_OPTIONS: WorkerOptions = {
  // Options of the parent, such as --input-type, can keep a worker from starting.
  execArgv: [],
  // Every link makes short-lived objects. A small young generation keeps them in the CPU's cache.
  resourceLimits: { maxYoungGenerationSizeMb: 3 },
};

/** Worker threads for `check`, by default one per core. Undefined if there would be only one. */
export function checkPool(
  size = Math.min(availableParallelism(), MAX_DEFAULT_JOBS),
  script = createRequire(import.meta.url).resolve('#check-worker'),
): CheckPool | undefined {
  if (size < 2) return undefined;
  const threads: Thread[] = [];
  const fallback = new TaskRunner();
  return {
    size,
    run(task) {
      if (threads.length < size) threads.push(new Thread(script, fallback));
      const result = threads.reduce((a, b) => (b.load < a.load ? b : a)).run(task);
      // The caller awaits results in order. Until then, Node would treat a failure as unhandled.
      result.catch(() => undefined);
      return result;
    },
    async close() {
      await Promise.all(threads.map((thread) => thread.stop()));
    },
  };
}

/**
 * A worker that runs its tasks in order. If it cannot start or dies, as under a limit on threads,
 * its tasks run on the main thread.
 */
class Thread {
  readonly #pending: { readonly task: CheckTask; readonly resolve: (result: never) => void }[] = [];
  #worker: Worker | undefined;

  constructor(
    script: string,
    readonly fallback: TaskRunner,
  ) {
    try {
      this.#worker = new Worker(script, WORKER_OPTIONS)
        .on('message', (result) => this.#pending.shift()?.resolve(result as never))
        .on('error', () => this.#fallBack());
    } catch {
      this.#fallBack();
    }
  }

  get load(): number {
    return this.#pending.length;
  }

  async run<Task extends CheckTask>(task: Task): Promise<CheckTaskResult<Task>> {
    const worker = this.#worker;
    if (worker === undefined) return this.fallback.run(task);
    return new Promise((resolve) => {
      this.#pending.push({ task, resolve });
      worker.postMessage(task);
    });
  }

  async stop(): Promise<void> {
    this.#pending.length = 0;
    await this.#worker?.terminate();
  }

  #fallBack(): void {
    this.#worker = undefined;
    for (const { task, resolve } of this.#pending.splice(0)) resolve(this.run(task) as never);
  }
}
