import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { StoppedFault } from '../../algorithm/fault.js';
import type { Limits } from '../../algorithm/limits.js';
import type { CurrentCall } from '../../engine/runtime/recorder.js';
import { stoppedFault, type Task, type TaskResult } from '../job/task.js';
import { Stopwatch } from '../stopwatch.js';
import { type HostReport, hostLine, REPORT_FD, readHostLine } from './host-report.js';
import { killGroup, killMarked, MARKER_VARIABLE } from './kill-processes.js';

/** The built host script, which is used even when this file runs from source. */
const HOST = createRequire(import.meta.url).resolve('#refute-host');

/** Grace period in milliseconds after the time limit, before a silent process is killed. */
const SILENCE_GRACE_MS = 10_000;

const POLL_INTERVAL_MS = 100;

/** How a process exits when it runs out of memory, whether the system or V8 kills it. */
const OUT_OF_MEMORY: readonly unknown[] = ['SIGKILL', 'SIGABRT', 'SIGTRAP', 'SIGILL'];

/** The start of V8's fatal error output. */
const V8_FATAL_ERROR = /\s*(<--- Last few GCs|#\s+# Fatal|FATAL ERROR:)/;

/** Runs a task in a new process, then kills it and any processes that the algorithm started. */
export async function performInProcess(task: Task, limits: Limits): Promise<TaskResult> {
  limits.signal?.throwIfAborted();
  const mark = randomBytes(16).toString('hex');
  // The child leads its own process group, so that the whole group can be killed.
  const child = spawn(process.execPath, [HOST], {
    cwd: limits.workingDirectory,
    detached: true,
    // What the algorithm prints is shown with its control characters escaped, so colours garble it.
    env: { ...process.env, FORCE_COLOR: undefined, [MARKER_VARIABLE]: mark },
    stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
    windowsHide: true,
  });
  try {
    forwardOutput(child, limits.log);
    return await awaitResult(child, task, limits);
  } finally {
    if (child.pid !== undefined) killGroup(child.pid);
    killMarked(mark);
    for (const stream of child.stdio) stream?.destroy();
  }
}

/** The first result wins. */
function awaitResult(child: ChildProcess, task: Task, limits: Limits): Promise<TaskResult> {
  const { timeout, memory, log, progress, signal } = limits;
  let last: CurrentCall | undefined;
  return new Promise((resolve, reject) => {
    const onLine = (line: string): void => {
      const report = readHostLine<HostReport>(line);
      if (report === undefined) return;
      if (report.kind === 'answer') resolve(report.answer);
      else if (report.kind === 'printed') log?.(report.text);
      else if (report.kind === 'file') limits.onFileAccess?.(report.access);
      else {
        progress?.(report.searched);
        last = report.current;
      }
    };
    createInterface(reportsOf(child)).on('line', onLine);
    awaitFailure(child, timeout).then((code) => resolve(stoppedFault(code, last ?? {})), reject);
    const abort = (): void => reject(signal?.reason);
    signal?.addEventListener('abort', abort, { once: true });
    child.once('close', () => signal?.removeEventListener('abort', abort));
    const line = hostLine({ task, timeout, memory });
    child.stdin?.on('error', () => undefined).write(line);
  });
}

function reportsOf(child: ChildProcess): Readable {
  return (child.stdio[REPORT_FD] as Readable).setEncoding('latin1');
}

/** Output that bypassed the thread, for example from the algorithm's child processes. */
function forwardOutput({ stdout, stderr }: ChildProcess, log: Limits['log']): void {
  for (const output of [stdout, stderr]) {
    let hasFatalError = false;
    output?.setEncoding('utf8').on('data', (text: string) => {
      const end = text.search(V8_FATAL_ERROR);
      if (!hasFatalError && end !== 0) log?.(end < 0 ? text : text.slice(0, end));
      hasFatalError ||= end >= 0;
    });
  }
}

/** Why no result will arrive: the process exited or stopped responding. */
async function awaitFailure(child: ChildProcess, timeout: number): Promise<StoppedFault['code']> {
  const reports = reportsOf(child);
  const silent = new Promise<'algorithm.time'>((resolve) => {
    const silence = new Stopwatch();
    const poll = () => silence.read() > timeout + SILENCE_GRACE_MS && resolve('algorithm.time');
    const timer = setInterval(poll, POLL_INTERVAL_MS);
    reports.on('data', () => silence.restart()).on('close', () => clearInterval(timer));
  });
  const exited = Promise.all([once(child, 'exit'), once(reports, 'close')]);
  return Promise.race([silent, exited.then(([[, signal]]) => codeOf(signal))]);
}

function codeOf(signal: unknown): StoppedFault['code'] {
  return OUT_OF_MEMORY.includes(signal) ? 'algorithm.memory' : 'algorithm.exited';
}
