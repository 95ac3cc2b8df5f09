import { writeSync } from 'node:fs';
import { createRequire } from 'node:module';
import {
  BroadcastChannel,
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  Worker,
} from 'node:worker_threads';
import { describe } from '../../algorithm/describe.js';
import type { FileAccess, Limits } from '../../algorithm/limits.js';
import { type CurrentCall, Recorder } from '../../engine/runtime/recorder.js';
import { performConfirmed } from '../job/confirm.js';
import type { Task, TaskResult } from '../job/task.js';
import { largestModel, stoppedFault, withSearchProgress } from '../job/task.js';
import type { Translations } from '../load/modules.js';
import { Stopwatch } from '../stopwatch.js';
import {
  type HostInput,
  type HostReport,
  hostLine,
  REPORT_FD,
  readHostLine,
} from './host-report.js';
import { killGroup, killMarked, MARKER_VARIABLE } from './kill-processes.js';
import { FILE_CHANNEL, type ThreadMessage, type WorkerInput } from './worker-messages.js';

/*
 * The watchdog: the main thread of the child process that run-in-process.ts starts. The algorithm
 * runs in another thread, so it cannot block the watchdog.
 *
 * It reads one task from standard input, and writes reports to the parent on REPORT_FD. The thread
 * notes its progress in a `Recorder`, whose shared memory the watchdog polls.
 */

const WORKER = createRequire(import.meta.url).resolve('#refute-worker');

const POLL_INTERVAL_MS = 20;

/** A report holds a whole execution, so reports are throttled. */
const POLLS_PER_REPORT = 3;

/**
 * Size of the young generation in MiB. Young objects are mostly messages, and leaving room for a
 * whole execution avoids most collections.
 */
const YOUNG_GENERATION_MIB = 192;

/** Memory for the thread itself, in MiB. */
const THREAD_OVERHEAD_MIB = 64;

/** The errors from writing to a pipe whose other end is closed. */
const PARENT_GONE: readonly unknown[] = ['EPIPE', 'ECONNRESET', 'EOF'];

/** Transpiled sources, cached for the next thread because transpiling dominates start-up. */
const translations: Translations = new Map();

/** The most recent call to the algorithm that the watchdog has seen. */
let current: CurrentCall | undefined;

/** Identifies the processes that the algorithm starts, which inherit this environment variable. */
const mark = process.env[MARKER_VARIABLE];

let input = '';
process.stdin
  .setEncoding('latin1')
  .on('data', (text: string) => {
    input += text;
    if (text.endsWith('\n')) void serve(readHostLine<HostInput>(input)!);
  })
  // The parent has exited, so nothing else would stop this process.
  .on('close', killAll);

/** Kills this process and every process that the algorithm started. */
function killAll(): void {
  if (mark !== undefined) killMarked(mark);
  killGroup(process.pid);
}

async function serve({ task, timeout, memory }: HostInput): Promise<void> {
  const sendReport = (report: HostReport) => {
    try {
      writeSync(REPORT_FD, hostLine(report));
    } catch (error) {
      // A failed report can be the first sign that the parent has exited.
      if (PARENT_GONE.includes((error as NodeJS.ErrnoException).code)) killAll();
      // Otherwise the algorithm closed the pipe. The parent would take SIGKILL for lack of memory.
      else process.kill(process.pid, 'SIGTERM');
    }
  };
  const limits: Limits = {
    timeout,
    memory,
    log: (text) => sendReport({ kind: 'printed', text }),
    progress: (searched) => sendReport({ kind: 'progress', searched, current }),
  };
  const flushAccesses = forwardAccesses((access) => sendReport({ kind: 'file', access }));
  // This may start further threads, to check that a counterexample can be reproduced.
  const answer = await performConfirmed(task, limits, performInThread).catch(
    (error: Error): TaskResult => ({ kind: 'bug', error: String(error.stack) }),
  );
  flushAccesses();
  sendReport({ kind: 'answer', answer });
}

/** Forwards the reports of file-accesses.ts. The returned function flushes the queue. */
function forwardAccesses(send: (access: FileAccess) => void): () => void {
  const channel = new BroadcastChannel(FILE_CHANNEL);
  channel.onmessage = (event) => send(event.data);
  // Node's types lack this overload.
  const receive = () => receiveMessageOnPort(channel as unknown as MessagePort);
  return () => {
    for (let queued = receive(); queued; queued = receive()) send(queued.message);
  };
}

/** Runs a task in a new thread. If the thread exceeds a limit, it ends with this process. */
function performInThread(task: Task, limits: Limits): Promise<TaskResult> {
  const recorder = Recorder.sized(largestModel(task.job));
  const { timeout, memory } = limits;
  const { port1, port2: port } = new MessageChannel();
  const worker = new Worker(WORKER, {
    workerData: {
      task,
      limits: { timeout, memory },
      cells: recorder.cells,
      port,
      translations,
    } satisfies WorkerInput,
    transferList: [port],
    resourceLimits: {
      maxOldGenerationSizeMb: limits.memory,
      maxYoungGenerationSizeMb: YOUNG_GENERATION_MIB,
    },
    stdout: true,
    stderr: true,
    execArgv: [],
  });
  for (const output of [worker.stdout, worker.stderr])
    output.on('data', (text: Buffer) => limits.log?.(String(text)));
  const result = Promise.race([
    awaitResult(worker, port1, recorder),
    watchLimits(worker, recorder, limits),
  ]);
  return result.then((it) => withSearchProgress(it, recorder));
}

/** The first result wins. Messages that the module posts go to another port and are ignored. */
function awaitResult(worker: Worker, port: MessagePort, recorder: Recorder): Promise<TaskResult> {
  let answer: TaskResult | undefined;
  let failure: TaskResult | undefined;
  const onMessage = (message: ThreadMessage): void => {
    if (message.kind === 'answer') answer ??= message.answer;
    else if (message.kind === 'plan') recorder.notePlan(message.plan);
    else if (message.kind === 'translated')
      for (const [source, code] of message.translations) translations.set(source, code);
    // The only other message says that the thread has flushed its output.
    else void worker.terminate();
  };
  port.on('message', onMessage);
  worker.on('error', (error?: { readonly code?: string }) => {
    failure ??=
      error?.code === 'ERR_WORKER_OUT_OF_MEMORY'
        ? stoppedFault('algorithm.memory', recorder)
        : stoppedFault('algorithm.exited', recorder, describe(error));
  });
  return new Promise((resolve) =>
    worker.once('exit', () => {
      // A thread can end before its last messages arrive.
      for (let rest = receiveMessageOnPort(port); rest; rest = receiveMessageOnPort(port))
        onMessage(rest.message);
      // The thread's output has arrived by now, and is forwarded before the result.
      setImmediate(resolve, answer ?? failure ?? stoppedFault('algorithm.exited', recorder));
    }),
  );
}

/** Resolves when an execution exceeds the time limit or the process exceeds the memory limit. */
function watchLimits(worker: Worker, recorder: Recorder, limits: Limits): Promise<TaskResult> {
  const maxBytes =
    process.memoryUsage.rss() +
    (limits.memory + YOUNG_GENERATION_MIB + THREAD_OVERHEAD_MIB) * 2 ** 20;
  const idle = new Stopwatch();
  let [polls, activity] = [0, 0];
  return new Promise((resolve) => {
    const timer = setInterval(() => {
      if (recorder.activity !== activity) idle.restart();
      activity = recorder.activity;
      if (idle.read() > limits.timeout) resolve(stoppedFault('algorithm.time', recorder));
      if (process.memoryUsage.rss() > maxBytes)
        resolve(stoppedFault('algorithm.memory', recorder.current ?? {}));
      if (++polls % POLLS_PER_REPORT !== 0) return;
      current = recorder.current ?? current;
      limits.progress?.(recorder.begun);
    }, POLL_INTERVAL_MS);
    worker.once('exit', () => clearInterval(timer));
  });
}
