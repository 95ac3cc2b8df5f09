import { parentPort } from 'node:worker_threads';
import { type CheckTask, TaskRunner } from '../../proof/check/parallel/task.js';

/* The entry point of the threads in `check-pool.ts`. */

const runner = new TaskRunner();
parentPort?.on('message', (task: CheckTask) => parentPort?.postMessage(runner.run(task)));
