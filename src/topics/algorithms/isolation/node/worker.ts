import { workerData } from 'node:worker_threads';
import type { PlanProgress } from '../../algorithm/plan-progress.js';
import { Recorder } from '../../engine/runtime/recorder.js';
import { runJob, watchBuiltIns } from '../job/run-job.js';
import { loadTask } from '../load/load-task.js';
import type { ThreadMessage, WorkerInput } from './worker-messages.js';

/*
 * The worker thread that runs user code. It performs one task and replies once. See host.ts.
 *
 * The module shares this thread with the checker. Everything that the result depends on is
 * therefore hidden before the module loads, and nothing is awaited between checking and replying.
 * This stops mistakes and simple tricks, but not code that attaches a debugger to its own thread.
 */

const { task, limits, cells, port, translations } = workerData as WorkerInput;
for (const key of Object.keys(workerData)) Reflect.deleteProperty(workerData, key);
const post: (message: ThreadMessage) => void = port.postMessage.bind(port);
const changedBuiltIn = watchBuiltIns();

/** Tells the watchdog about each stage. */
class PostingRecorder extends Recorder {
  override notePlan(plan: PlanProgress): void {
    super.notePlan(plan);
    post({ kind: 'plan', plan });
  }
}

// With top-level await, Node would warn about this file if the user's module never finished
// loading.
void serve();

async function serve(): Promise<void> {
  const recorder = new PostingRecorder(cells);
  const watching = task.reportsFiles ? await import('./file-accesses.js') : undefined;
  const onFileAccess = await watching?.reportFileAccesses();
  const loaded = await loadTask(task, translations, {
    ...limits,
    size: { n: task.job.setting.n, f: task.job.setting.f },
    python: task.python,
    isSearch: task.job.kind !== 'replay',
    onFileAccess,
    keepAlive: () => recorder.noteStep(),
  });
  post({ kind: 'translated', translations });
  post({ kind: 'answer', answer: runJob(loaded, task.job, recorder, changedBuiltIn) });
  await Promise.all([outputFlushed(process.stdout), outputFlushed(process.stderr)]);
  post({ kind: 'written' });
}

/** Resolves once everything that the code printed has been read. */
function outputFlushed(output: NodeJS.WriteStream): Promise<void> {
  return new Promise((resolve) => output.write('', () => resolve()));
}
