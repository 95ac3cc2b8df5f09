import { format } from 'node:util';
import type { Execution } from '../../../../kernel/model/execution.js';
import type { Call } from '../../algorithm/fault.js';
import type { SearchProgress } from '../../algorithm/limits.js';
import { type CurrentCall, Recorder } from '../../engine/runtime/recorder.js';
import { DEFAULT_OPTIONS } from '../external/options.js';
import { runJob, watchBuiltIns } from '../job/run-job.js';
import { largestModel, type Task, type TaskResult } from '../job/task.js';
import { loadTask } from '../load/load-task.js';
import type { PythonAssets } from './python-assets.js';
import { postToSupervisor } from './supervisor.js';
import { workerContext } from './worker-context.js';

/** The worker's input, including every file that the module may import. */
export interface AlgorithmInput {
  readonly task: Task;
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** Time limit in milliseconds. */
  readonly timeout: number;
  readonly python: PythonAssets | undefined;
}

/** What the worker reports while it runs. */
export type AlgorithmReport =
  | { readonly searched: SearchProgress; readonly current: CurrentCall | undefined }
  | { readonly printed: string };

export const post = postToSupervisor<AlgorithmReport, TaskResult>();

/** A loop can post messages faster than the page reads them, until the memory is full. */
const MAX_PRINTED_CHARACTERS = 200_000;

let printedCharacters = 0;

export function reportPrinted(text: string): void {
  const room = MAX_PRINTED_CHARACTERS - printedCharacters;
  if (room < 0) return;
  printedCharacters += text.length;
  const printed =
    text.length > room ? `${text.slice(0, room)}\n(Further output is hidden.)\n` : text;
  post({ kind: 'output', report: { printed } });
}

/** Checks one algorithm in this worker and reports the result. */
export async function serveAlgorithm(input: AlgorithmInput): Promise<void> {
  workerContext.files = input.files;
  for (const name of ['log', 'info', 'warn', 'error', 'debug'] as const)
    console[name] = (...words) => reportPrinted(`${format(...words)}\n`);
  post({ kind: 'answer', answer: await performTask(input) });
}

/** Loads the algorithm and runs the job, while reporting progress. */
export async function performTask({ task, timeout }: AlgorithmInput): Promise<TaskResult> {
  const { job } = task;
  // Our own start-up time does not count towards the limit.
  post({ kind: 'alive' });
  const changedBuiltIn = watchBuiltIns();
  const recorder = new ReportingRecorder(Recorder.sized(largestModel(job)).cells);
  const loaded = await loadTask(task, new Map(), {
    ...DEFAULT_OPTIONS,
    timeout,
    size: job.setting,
    isSearch: job.kind !== 'replay',
    keepAlive: () => recorder.keepAlive(),
  });
  return runJob(loaded, job, recorder, changedBuiltIn);
}

/** Number of initial calls to report individually, since most infinite loops occur early. */
const FIRST_CALLS_REPORTED = 2000;

/** Milliseconds between later progress reports. */
const REPORT_INTERVAL_MS = 50;

/**
 * Reports the simulator's progress to another thread. A page has no shared memory and messages are
 * expensive, so later calls are not reported individually.
 */
class ReportingRecorder extends Recorder {
  #reportCount = 0;
  #lastReportTime = 0;

  override begin(execution: Execution): void {
    super.begin(execution);
    this.#reportIfDue();
  }

  override beginState(): void {
    super.beginState();
    this.#reportIfDue();
  }

  override enter(called: Call['function'], process: number, round: number): void {
    super.enter(called, process, round);
    if (this.#reportCount >= FIRST_CALLS_REPORTED) return;
    this.#reportCount++;
    post({ kind: 'report', report: { searched: this.begun, current: this.current } });
  }

  /** Restarts the supervisor's time limit, while the algorithm's loader enforces its own. */
  keepAlive(): void {
    const now = performance.now();
    if (now - this.#lastReportTime < REPORT_INTERVAL_MS) return;
    this.#lastReportTime = now;
    const current = this.#reportCount < FIRST_CALLS_REPORTED ? this.current : undefined;
    post({ kind: 'report', report: { searched: this.begun, current } });
  }

  #reportIfDue(): void {
    if (this.#reportCount >= FIRST_CALLS_REPORTED) this.keepAlive();
  }
}
