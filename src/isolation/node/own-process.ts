import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { StoppedFault } from '../../refute/algorithm/fault.js';
import type { Limits } from '../../refute/algorithm/limits.js';
import type { CurrentCall } from '../../refute/runtime/recorder.js';
import { stopped, type Task, type TaskResult } from '../job/task.js';
import { Stopwatch } from '../stopwatch.js';
import { endGroup, endMarked, MARK } from './end-processes.js';
import { type HostReport, hostLine, REPORTS, readHostLine } from './host-report.js';

/** The built host script, which is used even when this file runs from source. */
const HOST = createRequire(import.meta.url).resolve('#refute-host');

/** Grace period in milliseconds after the time limit, before a silent process is killed. */
const SILENCE = 10_000;

const LOOK_EVERY_MS = 100;

/** How a process exits when it runs out of memory, whether the system or V8 kills it. */
const OUT_OF_MEMORY: readonly unknown[] = ['SIGKILL', 'SIGABRT', 'SIGTRAP', 'SIGILL'];

/** The start of V8's fatal error output. */
const LAST_WORDS = /\s*(<--- Last few GCs|#\s+# Fatal|FATAL ERROR:)/;

/** Runs a task in a new process, then kills it and any processes that the algorithm started. */
export async function performInProcess(task: Task, limits: Limits): Promise<TaskResult> {
  limits.signal?.throwIfAborted();
  const mark = randomBytes(16).toString('hex');
  // The child leads its own process group, so that the whole group can be killed.
  const child = spawn(process.execPath, [HOST], {
    cwd: limits.workingDirectory,
    detached: true,
    env: { ...process.env, [MARK]: mark },
    stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
    windowsHide: true,
  });
  try {
    logRest(child, limits.log);
    return await answerOf(child, task, limits);
  } finally {
    if (child.pid !== undefined) endGroup(child.pid);
    endMarked(mark);
    for (const stream of child.stdio) stream?.destroy();
  }
}

/** The first result wins. */
function answerOf(child: ChildProcess, task: Task, limits: Limits): Promise<TaskResult> {
  const { timeout, memory, log, progress, signal } = limits;
  let last: CurrentCall | undefined;
  return new Promise((resolve, reject) => {
    const hear = (line: string): void => {
      const report = readHostLine<HostReport>(line);
      if (report === undefined) return;
      if (report.kind === 'answer') resolve(report.answer);
      else if (report.kind === 'printed') log?.(report.text);
      else {
        progress?.(report.begun);
        last = report.current;
      }
    };
    createInterface(reportsOf(child)).on('line', hear);
    endOf(child, timeout).then((code) => resolve(stopped(code, last ?? {})), reject);
    const abort = (): void => reject(signal?.reason);
    signal?.addEventListener('abort', abort, { once: true });
    child.once('close', () => signal?.removeEventListener('abort', abort));
    const line = hostLine({ task, timeout, memory });
    child.stdin?.on('error', () => undefined).write(line);
  });
}

function reportsOf(child: ChildProcess): Readable {
  return (child.stdio[REPORTS] as Readable).setEncoding('latin1');
}

/** Output that bypassed the thread, for example from the algorithm's child processes. */
function logRest({ stdout, stderr }: ChildProcess, log: Limits['log']): void {
  for (const output of [stdout, stderr]) {
    let isDying = false;
    output?.setEncoding('utf8').on('data', (text: string) => {
      const end = text.search(LAST_WORDS);
      if (!isDying && end !== 0) log?.(end < 0 ? text : text.slice(0, end));
      isDying ||= end >= 0;
    });
  }
}

/** Why no result will arrive: the process exited or stopped responding. */
async function endOf(child: ChildProcess, timeout: number): Promise<StoppedFault['code']> {
  const reports = reportsOf(child);
  const silent = new Promise<'algorithm.time'>((resolve) => {
    const silence = new Stopwatch();
    const look = () => silence.read() > timeout + SILENCE && resolve('algorithm.time');
    const timer = setInterval(look, LOOK_EVERY_MS);
    reports.on('data', () => silence.restart()).on('close', () => clearInterval(timer));
  });
  const exited = Promise.all([once(child, 'exit'), once(reports, 'close')]);
  return Promise.race([silent, exited.then(([[, signal]]) => codeOf(signal))]);
}

function codeOf(signal: unknown): StoppedFault['code'] {
  return OUT_OF_MEMORY.includes(signal) ? 'algorithm.memory' : 'algorithm.exited';
}
