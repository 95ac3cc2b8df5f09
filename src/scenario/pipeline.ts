import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Diagnostic } from '../input/diagnostic.js';
import type { Facts } from '../report/answer.js';
import { environmentOf, REPORT_VARIABLE, type ScenarioPermissions } from './permissions.js';

const PROGRAM = createRequire(import.meta.url).resolve('#program');

/** Maximum output of one command, in bytes. */
const MAX_BYTES = 64 * 1024 * 1024;

/** Milliseconds that a command has to clean up after SIGTERM. */
const GRACE_MS = 2000;

/** What a pipeline wrote, and the exit code of its last command. */
export interface PipelineResult {
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
  /** One for each command. It is empty if the command ended without an answer. */
  readonly reports: readonly CommandReport[];
}

/** What a command tells its scenario. It goes through a file, so it never mixes with the output. */
export interface CommandReport {
  /** The result that the command declares, if it has one. */
  readonly facts?: Facts | undefined;
  /** Facts that are no longer recorded, but that stored scenarios may expect. */
  readonly earlierFacts?: Facts;
  /** The number of the first process in each input, in the order of the facts about them. */
  readonly numberings?: readonly number[];
  /** Why the command could not run. */
  readonly failure?: Diagnostic | undefined;
  /** The first error with a position in an input. */
  readonly cause?: { readonly source: string; readonly diagnostic: Diagnostic } | undefined;
  /** The values of the arguments and options that are declared as paths. */
  readonly inputs?: readonly string[];
  readonly outputs?: readonly string[];
}

/** The pipeline was stopped or could not start; the message says why. */
export class PipelineStopped extends Error {}

/**
 * Runs the commands as a shell pipeline, one process each. They and their child processes are
 * killed after `seconds`, if one of them prints too much, or if the signal is aborted.
 * @throws PipelineStopped
 */
export async function runPipeline(
  commands: readonly (readonly string[])[],
  permissions: ScenarioPermissions,
  seconds: number,
  signal: AbortSignal,
): Promise<PipelineResult> {
  const end = new AbortController();
  const timeoutError = new PipelineStopped(`timed out after ${seconds} s`);
  const timer = setTimeout(() => end.abort(timeoutError), seconds * 1000);
  const combinedSignal = AbortSignal.any([signal, end.signal]);
  let scratch: string | undefined;
  try {
    if (!existsSync(permissions.directory ?? '.'))
      throw new Error(`no folder ${permissions.directory}`);
    scratch = mkdtempSync(join(tmpdir(), 'sameview-'));
    const files = commands.map((_, i) => join(scratch!, `${i}.json`));
    const stages = commands.map((words, i) => start(words, permissions, files[i]!, combinedSignal));
    for (const [i, stage] of stages.entries()) connect(stages[i - 1], stage);
    const [stdout, stderrs, exits] = await Promise.all([
      textOf(stages.at(-1)?.stdout, end),
      Promise.all(stages.map((stage) => textOf(stage.stderr, end))),
      Promise.all(stages.map(exitOf)),
    ]);
    if (end.signal.aborted) throw end.signal.reason;
    return {
      exit: exits.at(-1) ?? 0,
      stdout,
      stderr: stderrs.join(''),
      reports: files.map(reportIn),
    };
  } catch (error) {
    end.abort();
    throw error instanceof PipelineStopped ? error : notStarted(error);
  } finally {
    clearTimeout(timer);
    if (scratch) rmSync(scratch, { recursive: true, force: true });
  }
}

function reportIn(file: string): CommandReport {
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
}

function notStarted(error: unknown): PipelineStopped {
  const reason = error instanceof Error ? error.message : String(error);
  return new PipelineStopped(`could not start: ${reason}`, { cause: error });
}

/** Each command leads its own process group, so its children can be killed with it. */
function start(
  words: readonly string[],
  permissions: ScenarioPermissions,
  reportFile: string,
  signal: AbortSignal,
): ChildProcess {
  const env = {
    ...process.env,
    ...environmentOf(permissions),
    [REPORT_VARIABLE]: reportFile,
    NO_COLOR: '1',
  };
  const stage = spawn(process.execPath, [PROGRAM, ...words], {
    cwd: permissions.directory ?? permissions.folder,
    env,
    detached: true,
    stdio: ['pipe', 'pipe', 'pipe'],
    windowsHide: true,
  });
  const stop = (): void => {
    killGroup(stage, 'SIGTERM');
    const timer = setTimeout(() => killGroup(stage, 'SIGKILL'), GRACE_MS);
    stage.once('close', () => clearTimeout(timer));
  };
  signal.addEventListener('abort', stop, { once: true });
  stage.once('close', () => signal.removeEventListener('abort', stop));
  return stage;
}

function killGroup({ pid }: ChildProcess, signal: 'SIGTERM' | 'SIGKILL'): void {
  if (pid === undefined) return;
  try {
    process.kill(process.platform === 'win32' ? pid : -pid, signal);
  } catch {
    // They have all ended.
  }
}

/** The first command has an empty input. */
function connect(from: ChildProcess | undefined, to: ChildProcess): void {
  // A command may end before it has read all of its input.
  to.stdin?.on('error', () => undefined);
  if (from?.stdout && to.stdin) from.stdout.pipe(to.stdin);
  else to.stdin?.end();
}

async function textOf(
  stream: NodeJS.ReadableStream | null | undefined,
  end: AbortController,
): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream ?? []) {
    size += chunk.length;
    if (size <= MAX_BYTES) chunks.push(Buffer.from(chunk));
    else end.abort(new PipelineStopped(`output exceeded ${MAX_BYTES / 2 ** 20} MiB`));
  }
  return Buffer.concat(chunks).toString('utf8');
}

function exitOf(stage: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) =>
    stage.once('error', reject).once('close', (code) => resolve(code ?? -1)),
  );
}
