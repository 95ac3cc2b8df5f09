import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import { TextDecoder } from 'node:util';
import { parentPort } from 'node:worker_threads';
import {
  killProgram,
  type ProgramExit,
  type ProgramLaunch,
  type RelayCommand,
  type RelayInput,
  type RelayMessage,
  toCmdSyntax,
} from './program.js';
import { spawnGuarded } from './spawn-guarded.js';

/* The thread that owns the child processes on behalf of `Program`, whose own thread blocks. */

/** Maximum number of characters of standard error to forward. */
const MAX_FORWARDED = 1 << 20;
/** A program with this many unread characters has to wait, so endless output takes no memory. */
const MAX_UNREAD = 1 << 22;
/** How long to wait for the output of a process whose children keep its pipes open. */
const LINGER_MS = 200;

/** Waking up for every line of progress would cost more than the calls that those lines report. */
const BATCH_DELAY_MS = 1;
const sleepCell = new Int32Array(new SharedArrayBuffer(4));

parentPort!.on('message', (input: RelayInput) => {
  try {
    start(input);
  } catch (error) {
    // Node throws for some commands that cannot be started, and emits an error for others.
    post(input, { exit: { error: (error as Error).message } });
  }
});

function post({ port, posted }: RelayInput, message: RelayMessage): void {
  port.postMessage(message);
  Atomics.add(posted, 0, 1);
  Atomics.notify(posted, 0);
}

/** Windows has no process groups to guard. */
function spawnOnWindows(launch: ProgramLaunch): ChildProcessWithoutNullStreams {
  const { command, args, ...options } = launch;
  return spawn(options.shell ? toCmdSyntax(command) : command, args, {
    ...options,
    windowsHide: true,
  });
}

function forwardOutput(input: RelayInput, output: Readable): void {
  const { unread } = input;
  const { progress, isStrict = false } = input.launch;
  // Replacing invalid bytes would make different messages equal.
  const decoder = new TextDecoder('utf-8', { fatal: isStrict, ignoreBOM: true });
  const resume = (): void => {
    if (Atomics.load(unread, 0) < MAX_UNREAD) output.resume();
    else if (!output.destroyed) setTimeout(resume, BATCH_DELAY_MS);
  };
  output.on('data', (bytes: Buffer) => {
    const message = decodeChunk(decoder, bytes);
    const before = Atomics.add(unread, 0, message.stdout.length);
    post(input, message);
    if (progress?.test(message.stdout.slice(-2))) Atomics.wait(sleepCell, 0, 0, BATCH_DELAY_MS);
    if (before < MAX_UNREAD) return;
    output.pause();
    resume();
  });
}

function decodeChunk(
  decoder: TextDecoder,
  bytes: Buffer,
): RelayMessage & { readonly stdout: string } {
  try {
    return { stdout: decoder.decode(bytes, { stream: true }) };
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    return { stdout: bytes.toString().split('\uFFFD', 1)[0]!, isInvalid: true };
  }
}

function start(input: RelayInput): void {
  const { port, pid } = input;
  const { progress, isStrict, ...launch } = input.launch;
  let forwarded = 0;
  const postExit = (exit: ProgramExit): void => post(input, { exit });
  const child = process.platform === 'win32' ? spawnOnWindows(launch) : spawnGuarded(launch);
  Atomics.store(pid, 0, child.pid ?? 0);
  child.on('exit', () => Atomics.store(pid, 0, 0));
  child.on('error', (error) => postExit({ error: error.message }));
  child.on('close', (code, signal) => postExit({ code, signal }));
  child.on('exit', (code, signal) => setTimeout(postExit, LINGER_MS, { code, signal }));
  child.stdin.on('error', () => undefined);
  forwardOutput(input, child.stdout);
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    if (forwarded < MAX_FORWARDED) post(input, { stderr: text });
    forwarded += text.length;
  });
  port.on('message', (order: RelayCommand) => {
    if (typeof order === 'string') child.stdin.write(order);
    else if (order.stop === 'input') child.stdin.end();
    else {
      killProgram(pid);
      for (const stream of child.stdio) stream?.destroy();
      port.close();
    }
  });
}
