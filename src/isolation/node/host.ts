import { writeSync } from 'node:fs';
import { createRequire } from 'node:module';
import {
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  Worker,
} from 'node:worker_threads';
import { describe } from '../../refute/algorithm/describe.js';
import type { Limits } from '../../refute/algorithm/limits.js';
import { type CurrentCall, Recorder } from '../../refute/runtime/recorder.js';
import { performConfirmed } from '../job/confirm.js';
import type { Task, TaskResult, ThreadMessage, WorkerInput } from '../job/task.js';
import { largestModel, stopped, withSearchBlamed } from '../job/task.js';
import type { Translations } from '../load/modules.js';
import { Stopwatch } from '../stopwatch.js';
import { endGroup, endMarked, MARK } from './end-processes.js';
import { type HostInput, type HostReport, hostLine, REPORTS, readHostLine } from './host-report.js';

/*
 * The watchdog: the main thread of the child process that own-process.ts starts. The algorithm runs
 * in another thread, so it cannot block the watchdog.
 */

const WORKER = createRequire(import.meta.url).resolve('#refute-worker');

const LOOK_EVERY_MS = 20;

/** A report holds a whole execution, so reports are throttled. */
const LOOKS_PER_REPORT = 3;

/**
 * Size of the young generation in MiB. Young objects are mostly messages, and leaving room for a
 * whole execution avoids most collections.
 */
const YOUNG = 192;

/** Memory for the thread itself, in MiB. */
const THREAD = 64;

/** Transpiled sources, cached for the next thread because transpiling dominates start-up. */
const translations: Translations = new Map();

/** The most recent call to the algorithm that the watchdog has seen. */
let current: CurrentCall | undefined;

const mark = process.env[MARK];

let input = '';
process.stdin
  .setEncoding('latin1')
  .on('data', (text: string) => {
    input += text;
    if (text.endsWith('\n')) void serve(readHostLine<HostInput>(input)!);
  })
  // The parent has exited, so nothing else would stop this process.
  .on('close', endAll);

/** Kills this process and every process that the algorithm started. */
function endAll(): void {
  if (mark !== undefined) endMarked(mark);
  endGroup(process.pid);
}

async function serve({ task, timeout, memory }: HostInput): Promise<void> {
  const tell = (report: HostReport) => {
    try {
      writeSync(REPORTS, hostLine(report));
    } catch {
      // The algorithm closed the pipe, so no report can be sent any more.
      process.kill(process.pid, 'SIGTERM');
    }
  };
  const limits: Limits = {
    timeout,
    memory,
    log: (text) => tell({ kind: 'printed', text }),
    progress: (begun) => tell({ kind: 'progress', begun, current }),
  };
  const answer = await performConfirmed(task, limits, performInThread).catch(
    (error: Error): TaskResult => ({ kind: 'bug', error: String(error.stack) }),
  );
  tell({ kind: 'answer', answer });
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
    resourceLimits: { maxOldGenerationSizeMb: limits.memory, maxYoungGenerationSizeMb: YOUNG },
    stdout: true,
    stderr: true,
    execArgv: [],
  });
  for (const output of [worker.stdout, worker.stderr])
    output.on('data', (text: Buffer) => limits.log?.(String(text)));
  const result = Promise.race([answerOf(worker, port1, recorder), watch(worker, recorder, limits)]);
  return result.then((it) => withSearchBlamed(it, recorder));
}

/** The first result wins. Messages that the module posts go to another port and are ignored. */
function answerOf(worker: Worker, port: MessagePort, recorder: Recorder): Promise<TaskResult> {
  let answer: TaskResult | undefined;
  let failure: TaskResult | undefined;
  const hear = (message: ThreadMessage): void => {
    if (message.kind === 'answer') answer ??= message.answer;
    else if (message.kind === 'translated')
      for (const [source, code] of message.translations) translations.set(source, code);
    else void worker.terminate();
  };
  port.on('message', hear);
  worker.on('error', (error?: { readonly code?: string }) => {
    failure ??=
      error?.code === 'ERR_WORKER_OUT_OF_MEMORY'
        ? stopped('algorithm.memory', recorder)
        : stopped('algorithm.exited', recorder, describe(error));
  });
  return new Promise((resolve) =>
    worker.once('exit', () => {
      // A thread can end before its last messages arrive.
      for (let rest = receiveMessageOnPort(port); rest; rest = receiveMessageOnPort(port))
        hear(rest.message);
      // The thread's output has arrived by now, and is forwarded before the result.
      setImmediate(resolve, answer ?? failure ?? stopped('algorithm.exited', recorder));
    }),
  );
}

/** Resolves when an execution exceeds the time limit or the process exceeds the memory limit. */
function watch(worker: Worker, recorder: Recorder, limits: Limits): Promise<TaskResult> {
  const mostBytes = process.memoryUsage.rss() + (limits.memory + YOUNG + THREAD) * 2 ** 20;
  const idle = new Stopwatch();
  let [looks, activity] = [0, 0];
  return new Promise((resolve) => {
    const timer = setInterval(() => {
      if (recorder.activity !== activity) idle.restart();
      activity = recorder.activity;
      if (idle.read() > limits.timeout) resolve(stopped('algorithm.time', recorder));
      if (process.memoryUsage.rss() > mostBytes)
        resolve(stopped('algorithm.memory', recorder.current ?? {}));
      if (++looks % LOOKS_PER_REPORT !== 0) return;
      current = recorder.current ?? current;
      limits.progress?.(recorder.begun);
    }, LOOK_EVERY_MS);
    worker.once('exit', () => clearInterval(timer));
  });
}
