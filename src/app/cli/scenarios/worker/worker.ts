import { type ChildProcess, fork } from 'node:child_process';
import { createRequire } from 'node:module';
import type { Pipeline, PipelineReply } from '../../../../scenario/replay/pipeline.js';
import { killGroup } from '../../interrupts.js';

/** Milliseconds that a command has to clean up after SIGTERM. */
const GRACE_MS = 2000;

/**
 * Runs one pipeline after another in a child process, because starting the program takes longer
 * than most scenarios. Unlike a thread, a process has its own working directory and can be stopped
 * at any point. If it is stopped or lost, the next pipeline gets a new one.
 */
export class ScenarioWorker {
  #process: ChildProcess | undefined;

  /** There is no result after `seconds`, on an interrupt, or if the process is lost. */
  async run(pipeline: Pipeline, seconds: number, signal: AbortSignal): Promise<PipelineReply> {
    if (signal.aborted) {
      return 'interrupted';
    }
    if (!this.#process?.connected) {
      this.#process = start();
    }
    const reply = await ask(this.#process, pipeline, seconds, signal);
    if (typeof reply === 'string') {
      await this.stop();
    }
    return reply;
  }

  /** Ends the process and its children, and waits for that. */
  async stop(): Promise<void> {
    const child = this.#process;
    this.#process = undefined;
    if (child?.pid === undefined) {
      return;
    }
    killGroup(child.pid, 'SIGTERM');
    if ((child.exitCode ?? child.signalCode) !== null) {
      return;
    }
    const timer = setTimeout(killGroup, GRACE_MS, child.pid, 'SIGKILL');
    await new Promise((resolve) => child.once('exit', resolve));
    clearTimeout(timer);
  }
}

/** The process leads its own group, so that its children can be killed with it. */
function start(): ChildProcess {
  // The build imports this module before that script exists, so it is only looked up now.
  const script = createRequire(import.meta.url).resolve('#scenario-worker');
  const options = {
    env: { ...process.env, NO_COLOR: '1' },
    execArgv: [],
    detached: true,
    stdio: 'ignore' as const,
    serialization: 'advanced' as const,
    windowsHide: true,
  };
  // `ask` reports an error, and one between two pipelines needs no report.
  return fork(script, options).on('error', () => undefined);
}

function ask(
  child: ChildProcess,
  pipeline: Pipeline,
  seconds: number,
  signal: AbortSignal,
): Promise<PipelineReply> {
  return new Promise((resolve) => {
    const finish = (reply: PipelineReply): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', onAbort);
      child.off('message', finish).off('exit', onExit).off('error', onError);
      resolve(reply);
    };
    const onAbort = (): void => finish('interrupted');
    const onError = ({ message }: Error): void => finish(`could not start: ${message}`);
    const onExit = (code: number | null, killer: string | null): void =>
      finish(`the command's process ended unexpectedly (${killer ?? `exit code ${code}`})`);
    const timer = setTimeout(finish, seconds * 1000, `timed out after ${seconds} s`);
    signal.addEventListener('abort', onAbort);
    child.on('message', finish).on('exit', onExit).on('error', onError);
    if (child.connected) {
      child.send(pipeline);
    }
  });
}
