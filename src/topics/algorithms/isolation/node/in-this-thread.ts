import { createContext, Script } from 'node:vm';
import { MessageChannel } from 'node:worker_threads';
import type { Execution } from '../../../../kernel/model/execution.js';
import type { Work } from '../../../../support/work.js';
import type { Algorithm } from '../../algorithm/algorithm.js';
import type { Limits } from '../../algorithm/limits.js';
import { moduleCodeOf } from '../../engine/runtime/language.js';
import { Recorder } from '../../engine/runtime/recorder.js';
import { jobSteps } from '../job/run-job.js';
import { type JobResult, largestModel, stoppedFault, type Task } from '../job/task.js';

/** Milliseconds of work before yielding to timers. */
const SLICE_MS = 20;

/** Uses uptime because a test may have mocked the other clocks and the timers. */
const now = () => process.uptime() * 1000;

/**
 * Runs a job in slices, so that the test runner's timers and the signal can fire. V8 interrupts a
 * slice that exceeds the time limit, even in an infinite loop.
 */
export async function performInThisThread(
  algorithm: Algorithm,
  job: Task['job'],
  limits: Limits,
  sliceTimeout = limits.timeout,
  mayBeSuspended = true,
): Promise<JobResult> {
  const recorder = new TimedRecorder(Recorder.sized(largestModel(job)).cells);
  const work = jobSteps(algorithm, job, recorder);
  const [script, context] = [new Script('slice()'), createContext({ slice: () => runSlice(work) })];
  const timeout = Math.min(Math.ceil(1.25 * sliceTimeout) + SLICE_MS, 2 ** 31);
  // A child process has its own time limit, and an interrupt would leave its reply unread.
  const options = moduleCodeOf(algorithm) ? { timeout } : {};
  let cpu = process.cpuUsage();
  try {
    for (;;) {
      await nextTurn();
      limits.signal?.throwIfAborted();
      cpu = process.cpuUsage();
      const result: JobResult | undefined = script.runInContext(context, options);
      if (result !== undefined) return result;
    }
  } catch (error) {
    if (Object(error).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    // A slice that used little processor time was either suspended or waiting, so try once more.
    const { user, system } = process.cpuUsage(cpu);
    if (mayBeSuspended && (user + system) / 1000 < timeout / 4)
      return performInThisThread(algorithm, job, limits, sliceTimeout, false);
    if (now() - recorder.lastActive >= limits.timeout)
      return stoppedFault('algorithm.time', recorder);
    // The slice ran long because of many executions. It cannot be resumed, so restart the job.
    return performInThisThread(algorithm, job, limits, 4 * timeout, mayBeSuspended);
  }
}

function runSlice<T>(work: Work<T>): T | undefined {
  for (const end = now() + SLICE_MS; now() < end; ) {
    const step = work.next();
    if (step.done) return step.value;
  }
  return undefined;
}

/** Waits for a message, not for a port to close: on Windows, closing would never let timers run. */
async function nextTurn(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  await new Promise((resolve) => {
    port1.once('message', resolve);
    port2.postMessage(undefined);
  });
  port1.close();
}

class TimedRecorder extends Recorder {
  lastActive = now();

  override begin(execution: Execution): void {
    super.begin(execution);
    this.lastActive = now();
  }

  override noteStep(): void {
    super.noteStep();
    if (this.activity % 16 === 0) this.lastActive = now();
  }

  override beginState(): void {
    super.beginState();
    this.lastActive = now();
  }
}
